package io.sentinelha.proxy;

import io.sentinelha.proxy.session.SharedLogin;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SharedConnection} for each login on one I/O thread. Like a client's own connection, it
 * is opened after the barrier that confirms its writes, and so leads to the same process.
 */
final class SharedConnections {
  /** Each takes one of the server's {@code maxclients}. */
  private static final int MOST = 8;

  private static final long KEEPALIVE_MILLIS = 400;
  private static final long UNUSED_MILLIS = 10_000;

  /** Each refusal is an entry in the server's ACL log. */
  private static final long REFUSED_MILLIS = 60_000;

  private record Key(ReplicationBarrier barrier, SharedLogin login) {}

  private final SessionGroup group;
  private final Map<Key, SharedConnection> connections = new HashMap<>();
  private @Nullable ServerConnection lastWriter;
  private long keepaliveAt;

  SharedConnections(SessionGroup group) {
    this.group = group;
  }

  /** Null if the client must use its own connection. One that writes alone would gain nothing. */
  @Nullable SharedConnection find(
      ServerConnection writer, ReplicationBarrier barrier, SharedLogin login) {
    boolean isAlone = lastWriter == null || writer.equals(lastWriter);
    lastWriter = writer;
    if (isAlone || !barrier.isOpen() || !group.service.section.sharesWrites.value()) {
      return null;
    }
    Key key = new Key(barrier, login);
    SharedConnection shared = connections.get(key);
    if (shared == null && countOpen() < MOST) {
      connections.put(key, new SharedConnection(group, writer.backend, login));
    }
    if (shared == null || !shared.takesWrites()) {
      return null;
    }
    shared.usedAt = keepaliveAt;
    return shared;
  }

  private long countOpen() {
    return connections.values().stream().filter(shared -> !shared.hasEnded()).count();
  }

  void tick(long now) {
    // A client that gives up on a stalled master may write again on another connection.
    connections.values().forEach(SharedConnection::flush);
    if (now >= keepaliveAt) {
      keepaliveAt = now + KEEPALIVE_MILLIS;
      connections.entrySet().removeIf(entry -> closeIfSpent(entry.getKey(), entry.getValue(), now));
      connections.values().forEach(SharedConnection::keepAlive);
    }
  }

  private static boolean closeIfSpent(Key key, SharedConnection shared, long now) {
    long unused = now - shared.usedAt;
    boolean isSpent =
        key.barrier.isClosed()
            || (shared.wasRefused()
                ? unused > REFUSED_MILLIS
                : shared.hasEnded() || unused > UNUSED_MILLIS);
    if (isSpent && !shared.isAwaited()) {
      shared.close();
      return true;
    }
    return false;
  }

  void close() {
    connections.values().forEach(SharedConnection::close);
    connections.clear();
  }
}
