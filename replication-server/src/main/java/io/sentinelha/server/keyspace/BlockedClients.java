package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.TaskScheduler;
import io.sentinelha.server.keyspace.ReadyKeys.Ready;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks clients that are blocked in BLPOP, XREAD, WAIT and similar commands. After each command,
 * the clients waiting on the keys that became ready have their commands run again, in arrival
 * order. A client whose command still cannot reply keeps its place.
 */
public final class BlockedClients {

  private final CommandServer server;
  private final CommandExecution executor;
  private final KeyLifecycle keys;
  private final ReadyKeys ready;
  private final Set<ServerClient> blocked = new LinkedHashSet<>();

  public BlockedClients(
      CommandServer server, CommandExecution executor, KeyLifecycle keys, ReadyKeys ready) {
    this.server = server;
    this.executor = executor;
    this.keys = keys;
    this.ready = ready;
  }

  public int count() {
    return blocked.size();
  }

  /**
   * Blocks the calling client. The handler must not write a reply.
   *
   * @param keys the keys to wait on; empty if {@link #wake} will be called instead
   * @param type the type that a key must have to wake the client
   * @param millis the timeout; 0 for none
   */
  public void block(
      CommandCall call,
      List<Bytes> keys,
      @Nullable ValueType type,
      boolean wakeOnDelete,
      long millis,
      Consumer<ReplyBuffer> onTimeout) {
    ServerClient client = call.client();
    DataSession session = DataSession.of(client);
    if (session.wait != null) {
      return; // A retry that blocks again keeps its place and its timeout.
    }
    Database db = session.db();
    TaskScheduler.Scheduled timer =
        millis == 0 ? null : server.scheduler().after(millis, () -> timeOut(client));
    client.blocked(true);
    session.wait =
        new BlockedRequest(
            call.command(),
            call.args().copy(),
            db,
            List.copyOf(keys),
            type,
            wakeOnDelete,
            onTimeout,
            timer);
    keys.forEach(key -> db.waiters.computeIfAbsent(key, k -> new LinkedHashSet<>()).add(client));
    blocked.add(client);
  }

  /** Retries the clients whose keys the last command made ready. */
  public void serve() {
    while (!ready.isEmpty()) {
      for (Ready each : ready.take()) {
        Set<ServerClient> clients = each.db().waiters.get(each.key());
        if (clients != null) {
          new ArrayList<>(clients).forEach(client -> serve(client, each));
        }
      }
    }
  }

  private void serve(ServerClient client, Ready what) {
    if (client.isClosing()) {
      return; // An element popped for a disconnected client would be lost.
    }
    BlockedRequest wait = DataSession.of(client).wait;
    if (wait == null || wait.db() != what.db() || !wait.keys().contains(what.key())) {
      return;
    }
    Object item = keys.find(what.db(), what.key().toArray());
    boolean hasType = item != null && (wait.type() == null || Items.type(item) == wait.type());
    if (hasType || wait.wakeOnDelete()) {
      retry(client, wait, what.key().toArray());
    }
  }

  private void retry(ServerClient client, BlockedRequest wait, byte @Nullable [] readyKey) {
    long before = client.reply().errors();
    if (executor.rerun(client, wait.command(), wait.args(), readyKey)) {
      release(client);
      resumeClient(client);
    } else if (client.reply().errors() != before) {
      throw new IllegalStateException(
          wait.command() + " replied with an error but is still blocked");
    }
  }

  /** Retries the command of a client that is blocked on something other than keys. */
  public void wake(ServerClient client) {
    BlockedRequest wait = DataSession.of(client).wait;
    if (wait != null) {
      retry(client, wait, null);
    }
  }

  public boolean isBlockedIn(ServerClient client, String command) {
    BlockedRequest wait = DataSession.of(client).wait;
    return wait != null && wait.command().name().equals(command);
  }

  private void timeOut(ServerClient client) {
    server.updateTime();
    unblock(client, null);
  }

  /** A timeout on keys reveals that they are empty, so it counts as a read. WAIT's does not. */
  private void replyToTimeout(ServerClient client, BlockedRequest wait) {
    if (wait.keys().isEmpty()) {
      wait.onTimeout().accept(client.reply());
    } else {
      executor.timedOut(client, () -> wait.onTimeout().accept(client.reply()));
    }
  }

  private static void resumeClient(ServerClient client) {
    client.nextReply();
    client.transport().scheduleFlush();
    client.transport().resume();
  }

  /**
   * Implements CLIENT UNBLOCK.
   *
   * @param error the error reply; null to send the timeout reply
   * @return whether the client was blocked
   */
  public boolean unblock(ServerClient client, @Nullable String error) {
    BlockedRequest wait = DataSession.of(client).wait;
    if (wait == null) {
      return false;
    }
    release(client);
    if (error == null) {
      replyToTimeout(client, wait);
    } else {
      client.reply().error(error);
      wait.command().stats().recordResumed(0, true);
      server.stats().error(client.reply().lastError());
    }
    resumeClient(client);
    return true;
  }

  /** Unblocks a client without a reply. */
  public void release(ServerClient client) {
    BlockedRequest wait = DataSession.of(client).wait;
    if (wait == null) {
      return;
    }
    DataSession.of(client).wait = null;
    client.blocked(false);
    blocked.remove(client);
    if (wait.timer() != null) {
      wait.timer().cancel();
    }
    for (Bytes key : wait.keys()) {
      LinkedHashSet<ServerClient> waiters = wait.db().waiters.get(key);
      if (waiters != null && waiters.remove(client) && waiters.isEmpty()) {
        wait.db().waiters.remove(key);
      }
    }
  }

  public List<ServerClient> all() {
    return List.copyOf(blocked);
  }
}
