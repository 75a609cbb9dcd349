package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Reply;
import io.sentinelha.resp.server.Call;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.loop.Scheduler;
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
public final class Blocking {

  private final CommandServer server;
  private final Execution executor;
  private final Keys keys;
  private final ReadyKeys ready;
  private final Set<Client> blocked = new LinkedHashSet<>();

  public Blocking(CommandServer server, Execution executor, Keys keys, ReadyKeys ready) {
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
      Call call,
      List<Bytes> keys,
      @Nullable ValueType type,
      boolean gone,
      long millis,
      Consumer<Reply> onTimeout) {
    Client client = call.client();
    DataSession session = DataSession.of(client);
    if (session.wait != null) {
      return; // A retry that blocks again keeps its place and its timeout.
    }
    Database db = session.db();
    Scheduler.Scheduled timer =
        millis == 0 ? null : server.scheduler().after(millis, () -> timeOut(client));
    client.blocked(true);
    session.wait =
        new Wait(
            call.command(),
            call.args().copy(),
            db,
            List.copyOf(keys),
            type,
            gone,
            onTimeout,
            timer);
    keys.forEach(key -> db.waiters.computeIfAbsent(key, k -> new LinkedHashSet<>()).add(client));
    blocked.add(client);
  }

  /** Retries the clients whose keys the last command made ready. */
  public void serve() {
    while (!ready.isEmpty()) {
      for (Ready each : ready.take()) {
        Set<Client> clients = each.db().waiters.get(each.key());
        if (clients != null) {
          new ArrayList<>(clients).forEach(client -> serve(client, each));
        }
      }
    }
  }

  private void serve(Client client, Ready what) {
    if (client.isClosing()) {
      return; // An element popped for a disconnected client would be lost.
    }
    Wait wait = DataSession.of(client).wait;
    if (wait == null || wait.db() != what.db() || !wait.keys().contains(what.key())) {
      return;
    }
    Object item = keys.find(what.db(), what.key().toArray());
    boolean there = item != null && (wait.type() == null || Items.type(item) == wait.type());
    if (there || wait.gone()) {
      retry(client, wait, what.key().toArray());
    }
  }

  private void retry(Client client, Wait wait, byte @Nullable [] readyKey) {
    long before = client.reply().errors();
    if (executor.rerun(client, wait.command(), wait.args(), readyKey)) {
      release(client);
      goOn(client);
    } else if (client.reply().errors() != before) {
      throw new IllegalStateException(
          wait.command() + " replied with an error but is still blocked");
    }
  }

  /** Retries the command of a client that is blocked on something other than keys. */
  public void wake(Client client) {
    Wait wait = DataSession.of(client).wait;
    if (wait != null) {
      retry(client, wait, null);
    }
  }

  private void timeOut(Client client) {
    Wait wait = DataSession.of(client).wait;
    if (wait != null) {
      server.updateTime();
      release(client);
      replyToTimeout(client, wait);
      goOn(client);
    }
  }

  /** A timeout on keys reveals that they are empty, so it counts as a read. WAIT's does not. */
  private void replyToTimeout(Client client, Wait wait) {
    if (wait.keys().isEmpty()) {
      wait.onTimeout().accept(client.reply());
    } else {
      executor.timedOut(client, () -> wait.onTimeout().accept(client.reply()));
    }
  }

  private static void goOn(Client client) {
    client.nextReply();
    client.transport().wake();
    client.transport().resume();
  }

  /**
   * Implements CLIENT UNBLOCK.
   *
   * @param error the error reply; null to send the timeout reply
   * @return whether the client was blocked
   */
  public boolean unblock(Client client, @Nullable String error) {
    Wait wait = DataSession.of(client).wait;
    if (wait == null) {
      return false;
    }
    release(client);
    if (error == null) {
      replyToTimeout(client, wait);
    } else {
      client.reply().error(error);
      wait.command().stats().ranOn(0, true);
      server.stats().error(client.reply().lastError());
    }
    goOn(client);
    return true;
  }

  /** Unblocks a client without a reply. */
  public void release(Client client) {
    Wait wait = DataSession.of(client).wait;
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
      LinkedHashSet<Client> waiters = wait.db().waiters.get(key);
      if (waiters != null && waiters.remove(client) && waiters.isEmpty()) {
        wait.db().waiters.remove(key);
      }
    }
  }

  public List<Client> all() {
    return List.copyOf(blocked);
  }
}
