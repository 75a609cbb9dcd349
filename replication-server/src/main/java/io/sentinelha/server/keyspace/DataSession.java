package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client of a data server has beside what all clients have: a database, a transaction. */
public final class DataSession implements Session {

  /** A command of a transaction. */
  public record Queued(Command command, Args args) {}

  /** A key that is watched. */
  record Watched(Database db, Bytes key, boolean wasExpired) {}

  private Database db;
  public @Nullable List<Queued> queue;
  public long queuedBytes;
  public boolean queueBroken;
  public boolean watchedChanged;
  final List<Watched> watched = new ArrayList<>();
  @Nullable Wait wait;

  /** Its part in the sum that {@link ClientEviction} keeps. */
  long countedBytes;

  boolean isEvicted;

  public DataSession(Database db) {
    this.db = db;
  }

  /** That of a client. */
  public static DataSession of(Client client) {
    return (DataSession) client.session();
  }

  public Database db() {
    return db;
  }

  public void select(Database other) {
    db = other;
  }

  @Override
  public int database() {
    return db.index();
  }

  @Override
  public int queued() {
    return queue == null ? -1 : queue.size();
  }

  @Override
  public long queuedBytes() {
    return queue == null ? 0 : queuedBytes;
  }

  @Override
  public boolean isWatchedChanged() {
    return watchedChanged;
  }

  public boolean isWatching() {
    return !watched.isEmpty();
  }

  /**
   * A watched key has changed, appeared or gone. One that had expired before it was watched and is
   * removed now was gone for the client already.
   */
  void noteChange(Database where, Bytes key, boolean isGone) {
    for (int i = 0; i < watched.size(); i++) {
      Watched each = watched.get(i);
      if (isGone && each.wasExpired() && each.db() == where && each.key().equals(key)) {
        watched.set(i, new Watched(where, key, false));
        return;
      }
    }
    watchedChanged = true;
  }

  /** A key that has expired has come under a watched name: for the client there is still none. */
  void noteExpired(Database where, Bytes key) {
    Collections.replaceAll(watched, new Watched(where, key, false), new Watched(where, key, true));
  }
}
