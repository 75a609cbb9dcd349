package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Call;
import io.sentinelha.resp.server.Client;
import io.sentinelha.server.keyspace.DataSession.Queued;
import io.sentinelha.server.keyspace.DataSession.Watched;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** MULTI, EXEC, DISCARD, WATCH. */
public final class Transactions {

  private static final CommandError ABORTED =
      CommandError.of("EXECABORT Transaction discarded because of previous errors.");

  private final Execution executor;
  private final Keys keys;

  public Transactions(Execution executor, Keys keys) {
    this.executor = executor;
    this.keys = keys;
  }

  /** From here on the client's commands are queued. */
  public void begin(Client client) {
    DataSession session = DataSession.of(client);
    if (session.queue != null) {
      throw CommandError.of("ERR MULTI calls can not be nested");
    }
    session.queue = new ArrayList<>();
    session.queuedBytes = 0;
  }

  /** Forgets queue and watched keys. */
  public void discard(Client client) {
    DataSession session = DataSession.of(client);
    session.queue = null;
    session.queueBroken = false;
    unwatch(client);
  }

  /** Makes EXEC fail. */
  public void fail(Client client) {
    DataSession session = DataSession.of(client);
    session.queueBroken = session.queue != null;
  }

  /**
   * Forgets queue and watched keys because EXEC itself is refused.
   *
   * @return what the client is told
   */
  public CommandError abort(Client client, CommandError reason) {
    discard(client);
    String text = reason.text();
    return CommandError.of(
        "EXECABORT Transaction discarded because of: "
            + (text.startsWith("ERR ") ? text.substring(4) : text));
  }

  /** Watches a key. */
  public void watch(Client client, Bytes key) {
    DataSession session = DataSession.of(client);
    Database db = session.db();
    if (db.watchers.getOrDefault(key, Set.of()).contains(client)) {
      return;
    }
    client.remembered(key.length());
    Object item = db.find(key.toArray());
    boolean expired = item != null && keys.isExpired(item);
    session.watched.add(new Watched(db, key, expired));
    db.watchers.computeIfAbsent(key, k -> new LinkedHashSet<>()).add(client);
  }

  /** Forgets watched keys. */
  public void unwatch(Client client) {
    DataSession session = DataSession.of(client);
    for (Watched each : session.watched) {
      client.forgotten(each.key().length());
      var watchers = each.db().watchers.get(each.key());
      if (watchers != null && watchers.remove(client) && watchers.isEmpty()) {
        each.db().watchers.remove(each.key());
      }
    }
    session.watched.clear();
    session.watchedChanged = false;
  }

  /** Runs what was queued. */
  public void exec(Call call) {
    Client client = call.client();
    DataSession session = DataSession.of(client);
    List<Queued> queue = session.queue;
    if (queue == null) {
      throw CommandError.of("ERR EXEC without MULTI");
    }
    boolean expired = session.watched.stream().anyMatch(this::hasExpired);
    boolean broken = session.queueBroken;
    boolean changed = session.watchedChanged || expired;
    discard(client);
    if (broken) {
      throw ABORTED;
    }
    if (changed) {
      call.reply().nilArray();
      return;
    }
    call.reply().array(queue.size());
    executor.runAll(client, queue);
  }

  /** Whether a watched key that was there has expired since, though nobody has removed it yet. */
  private boolean hasExpired(Watched watched) {
    if (watched.wasExpired()) {
      return false;
    }
    Object item = watched.db().find(watched.key().toArray());
    return item != null && keys.isExpired(item);
  }
}
