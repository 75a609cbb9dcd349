package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.keyspace.DataSession.Queued;
import io.sentinelha.server.keyspace.DataSession.Watched;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Implements MULTI, EXEC, DISCARD and WATCH on top of each client's {@link DataSession}. */
public record Transactions(CommandExecution executor, KeyLifecycle keys) {

  public void begin(CommandCall call) {
    DataSession session = DataSession.of(call.client());
    if (session.queue != null) {
      throw CommandError.of("ERR MULTI calls can not be nested");
    }
    session.queue = new ArrayList<>();
    session.queuedBytes = 0;
    session.multiSpelling = call.args().text(0);
  }

  /** Drops the queued commands and the watched keys. */
  public void discard(ServerClient client) {
    DataSession session = DataSession.of(client);
    session.queue = null;
    session.hasQueueError = false;
    session.hasRefusedWrite = false;
    unwatch(client);
  }

  /** Makes EXEC fail. */
  public void fail(ServerClient client) {
    DataSession session = DataSession.of(client);
    session.hasQueueError = session.queue != null;
  }

  /** Discards the transaction because EXEC itself was rejected; returns the error reply. */
  public CommandError abort(ServerClient client, CommandError reason) {
    discard(client);
    String text = reason.text();
    return CommandError.of(
        "EXECABORT Transaction discarded because of: "
            + (text.startsWith("ERR ") ? text.substring(4) : text));
  }

  public void watch(ServerClient client, Bytes key) {
    DataSession session = DataSession.of(client);
    Database db = session.db();
    if (db.watchers.getOrDefault(key, Set.of()).contains(client)) {
      return;
    }
    client.addNameMemory(key.length());
    session.watched.add(new Watched(db, key, isExpired(db, key)));
    db.watchers.computeIfAbsent(key, k -> new LinkedHashSet<>()).add(client);
  }

  public void unwatch(ServerClient client) {
    DataSession session = DataSession.of(client);
    for (Watched each : session.watched) {
      client.releaseNameMemory(each.key().length());
      var watchers = each.db().watchers.get(each.key());
      if (watchers != null && watchers.remove(client) && watchers.isEmpty()) {
        each.db().watchers.remove(each.key());
      }
    }
    session.watched.clear();
    session.watchedChanged = false;
  }

  public void exec(CommandCall call) {
    ServerClient client = call.client();
    DataSession session = DataSession.of(client);
    List<Queued> queue = session.queue;
    if (queue == null) {
      throw CommandError.of("ERR EXEC without MULTI");
    }
    boolean expired = session.watched.stream().anyMatch(this::hasExpired);
    boolean broken = session.hasQueueError;
    boolean changed = session.watchedChanged || expired;
    discard(client);
    if (broken) {
      throw CommandError.of("EXECABORT Transaction discarded because of previous errors.");
    }
    if (changed) {
      call.reply().nilArray();
      return;
    }
    call.reply().array(queue.size());
    executor.runAll(client, queue);
  }

  /** Whether a watched key has expired since WATCH without having been removed yet. */
  private boolean hasExpired(Watched watched) {
    return !watched.wasExpired() && isExpired(watched.db(), watched.key());
  }

  private boolean isExpired(Database db, Bytes key) {
    Object item = db.find(key.toArray());
    return item != null && keys.isExpired(item);
  }
}
