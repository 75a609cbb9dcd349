package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.ClientSession;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.ServerClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The per-client state of the data server: selected database, transaction and blocked request. */
public final class DataSession implements ClientSession {

  /** A command queued by MULTI. */
  public record Queued(Command command, Args args) {}

  record Watched(Database db, Bytes key, boolean wasExpired) {}

  private Database db;
  public @Nullable List<Queued> queue;
  public long queuedBytes;
  public boolean hasQueueError;

  /** Whether the open transaction had a write that the server could not take at the time. */
  public boolean hasRefusedWrite;

  /** The last MULTI as the client has spelled it, which is a hint at its library. */
  public String multiSpelling = "";

  public boolean watchedChanged;

  /** The sequence number of this client's last write to the AOF, for WAITAOF. */
  public long aofSequence;

  final List<Watched> watched = new ArrayList<>();
  @Nullable BlockedRequest wait;

  /** This client's share of the total in {@link ClientEviction}. */
  long countedBytes;

  boolean isEvicted;

  public DataSession(Database db) {
    this.db = db;
  }

  public static DataSession of(ServerClient client) {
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
   * Records that a watched key was modified, created or deleted. Removing a key that had already
   * expired at the time of WATCH does not count as a change.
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

  /** SWAPDB put an expired key under a watched name, which the client still sees as missing. */
  void noteExpired(Database where, Bytes key) {
    Collections.replaceAll(watched, new Watched(where, key, false), new Watched(where, key, true));
  }
}
