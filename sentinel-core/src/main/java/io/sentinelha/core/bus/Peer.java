package io.sentinelha.core.bus;

import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.Future;
import io.sentinelha.quorum.roster.NodeName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The send queue and connections for one other node. After the first message it stays connected,
 * reconnecting with exponential backoff.
 *
 * <p>If two nodes connect to each other at once, both connections stay. Messages use the newest,
 * because a node that reconnects has lost the older ones, perhaps unnoticed at this end.
 */
final class Peer implements Connection.Owner {

  private static final Logger log = LoggerFactory.getLogger(Peer.class);

  /** Two from a simultaneous connect, and a stale predecessor of each. */
  private static final int MOST_CONNECTIONS = 4;

  private final NodeName node;
  private final Terms terms;
  private final Routes routes;
  private final Bus.Owner owner;
  private final BiConsumer<NodeName, Peer> unused;
  private final Outbox outbox;
  private final Deque<Connection> connections = new ArrayDeque<>();
  private volatile boolean isWanted;
  private @Nullable Call call;
  private @Nullable Future<?> retry;
  private long delayNanos;
  private String told = "";
  private boolean isOver;

  /**
   * @param unused called when the last connection has ended and nothing was ever sent
   */
  Peer(
      NodeName node,
      Terms terms,
      Routes routes,
      Bus.Owner owner,
      BiConsumer<NodeName, Peer> unused) {
    this.node = node;
    this.terms = terms;
    this.routes = routes;
    this.owner = owner;
    this.unused = unused;
    this.outbox = new Outbox(terms.limits().mostQueued());
    this.delayNanos = terms.limits().firstRetry().toNanos();
  }

  // --- On any thread ---

  /** Keeps the node connected from now on. */
  void want() {
    isWanted = true;
  }

  boolean isWanted() {
    return isWanted;
  }

  /** Queues a message, and returns whether {@link #wake} must be called. */
  boolean add(byte[] message) {
    return outbox.add(message);
  }

  // --- On the bus thread ---

  /** Sends the queued messages, connecting first if necessary. */
  void wake() {
    if (isOver) {
      return;
    }
    if (connections.isEmpty()) {
      connect();
    } else {
      writable();
    }
  }

  private void connect() {
    if (!isTrying()) {
      call = new Call(terms, routes, node, this, this::failed);
      call.begin();
    }
  }

  private boolean isTrying() {
    return retry != null || (call != null && !call.isOver());
  }

  private void failed(String why) {
    if (isOver || !connections.isEmpty()) {
      return; // The node has connected to this one in the meantime.
    }
    retryLater();
    if (!why.equals(told)) {
      told = why;
      try {
        owner.unreachable(node, why);
      } catch (RuntimeException e) {
        log.error("failed to report an unreachable cluster node", e);
      }
    }
  }

  /** Adds up to 50% jitter, so that nodes do not all reconnect at once. */
  private void retryLater() {
    long jitter = terms.random().nextLong(delayNanos / 2 + 1);
    retry = terms.loop().schedule(this::again, delayNanos + jitter, TimeUnit.NANOSECONDS);
    delayNanos = Math.min(2 * delayNanos, terms.limits().longestRetry().toNanos());
  }

  private void again() {
    retry = null;
    if (!isOver && connections.isEmpty()) {
      connect();
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
  public void agreed(Connection connection) {
    if (isOver) {
      var unused = connection.leave();
      return;
    }
    told = "";
    connections.addFirst(connection);
    if (connections.size() > MOST_CONNECTIONS) {
      var unused = connections.removeLast().leave();
    }
    writable();
  }

  @Override
  public void heard(byte[] message) {
    if (isOver) {
      return;
    }
    try {
      owner.heard(node, message);
    } catch (RuntimeException e) {
      log.atError().addKeyValue("from", node).setCause(e).log("failed to handle a bus message");
    }
  }

  @Override
  public void writable() {
    Connection newest = connections.peekFirst();
    if (newest == null) {
      return;
    }
    while (newest.isWritable()) {
      byte[] message = outbox.poll();
      if (message == null) {
        break;
      }
      newest.write(message);
    }
    newest.flush();
  }

  @Override
  public void ended(Connection connection) {
    connections.remove(connection);
    if (isOver || !connections.isEmpty()) {
      return;
    }
    if (!isWanted) {
      unused.accept(node, this);
      return;
    }
    if (connection.hasHeard()) {
      delayNanos = terms.limits().firstRetry().toNanos();
    }
    if (!isTrying()) {
      retryLater();
    }
  }

  /** Flushes the queue and closes all connections; the futures complete when they are closed. */
  List<ChannelFuture> end() {
    isOver = true;
    if (call != null) {
      call.cancel();
    }
    if (retry != null) {
      retry.cancel(false);
    }
    Connection newest = connections.peekFirst();
    if (newest != null) {
      for (byte[] message = outbox.poll(); message != null; message = outbox.poll()) {
        newest.write(message);
      }
    }
    List<ChannelFuture> leaving = connections.stream().map(Connection::leave).toList();
    connections.clear();
    return leaving;
  }
}
