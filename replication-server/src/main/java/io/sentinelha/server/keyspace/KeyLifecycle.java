package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.observe.DataStats;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Keyspace;
import io.sentinelha.server.store.ReusedArrays;
import io.sentinelha.server.store.collection.HashValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up, stores and removes keys with the side effects that every command shares: hiding expired
 * keys and propagating their DEL, invalidating WATCH and tracking, and waking blocked clients. Also
 * runs active expiry.
 */
public final class KeyLifecycle {

  /** Table segments scanned for expired keys between two checks of the time budget. */
  private static final int SEGMENTS_PER_TIME_CHECK = 16;

  private static final int LOCAL_EXPIRIES_PER_CYCLE = 5_000;

  /** Limits of one HDEL of expired hash fields. The time budget is checked after each. */
  private static final int FIELDS_PER_BATCH = 128;

  private static final int NAME_BYTES_PER_BATCH = 64 << 10;

  private final CommandServer server;
  private final DataStats stats;
  private final CommandExecution executor;
  private final Databases databases;
  private final Propagator propagator;
  private final KeyspaceNotifications notifications;
  private final TrackingInvalidations invalidations;
  private final ReadyKeys ready;
  private final ReusedArrays readBuffers = new ReusedArrays();

  /** Scratch arrays for strings that are stored immediately. */
  public final ReusedArrays writeBuffers = new ReusedArrays();

  /** False when this server must not delete keys itself, as on a replica. */
  private boolean mayExpire = true;

  private boolean activeExpiry = true;

  /** Keys do not expire during loading, because later commands in the file may depend on them. */
  private boolean loading;

  /** Keys do not expire for the master's commands, which rely on every key it has not deleted. */
  private boolean applyingMasterStream;

  private boolean lazyExpiry;

  private int nextExpiryDb;

  public KeyLifecycle(
      CommandServer server,
      DataStats stats,
      CommandExecution executor,
      Databases databases,
      Propagator propagator,
      KeyspaceNotifications notifications,
      TrackingInvalidations invalidations,
      ReadyKeys ready) {
    this.server = server;
    this.stats = stats;
    this.executor = executor;
    this.databases = databases;
    this.propagator = propagator;
    this.notifications = notifications;
    this.invalidations = invalidations;
    this.ready = ready;
  }

  /** Sets whether expired keys are removed or only hidden. */
  public void mayExpire(boolean yes) {
    mayExpire = yes;
  }

  public boolean mayExpire() {
    return mayExpire;
  }

  public void loading(boolean on) {
    loading = on;
  }

  public boolean isLoading() {
    return loading;
  }

  public void applyingMasterStream(boolean on) {
    applyingMasterStream = on;
  }

  public void activeExpiry(boolean on) {
    activeExpiry = on;
  }

  /** Sets whether expiry is propagated as UNLINK instead of DEL. */
  public void lazyExpiry(boolean on) {
    lazyExpiry = on;
  }

  /** Returns null if the key is missing or has expired. */
  public @Nullable Object find(Database db, byte[] key, int from, int length) {
    return unlessExpired(db, db.find(key, from, length));
  }

  public @Nullable Object find(Database db, byte[] key) {
    return find(db, key, 0, key.length);
  }

  /** Like {@link #find} without allocation: a short string is valid only until the next call. */
  public @Nullable Object borrow(Database db, byte[] key, int from, int length) {
    return unlessExpired(db, db.keys().find(key, from, length, readBuffers));
  }

  private @Nullable Object unlessExpired(Database db, @Nullable Object item) {
    if (item == null || !isExpired(item)) {
      return item;
    }
    if (mayExpire && !server.pause().isActive()) {
      expire(db, Items.key(item));
    }
    return null;
  }

  public boolean isExpired(Object item) {
    long expireAt = Items.expireAt(item);
    return expireAt != Items.NEVER && expireAt <= server.now() && !loading && !applyingMasterStream;
  }

  /** Removes the expired item that {@link Database#find} just returned. */
  private void expire(Database db, byte[] key) {
    executor.beforeExpiry();
    db.keys().remove();
    stats.expired++;
    propagator.appendUnmuted(db.index(), lazyExpiry ? "UNLINK" : "DEL", key);
    invalidations.changed(key, null); // Not attributed to the client that happened to find it.
    noteChange(db, key, true);
    ready(db, key);
    notifications.send(NotificationClass.EXPIRED, "expired", key, db);
  }

  /** The time up to which hash fields count as expired; 0 while nothing does. */
  public long fieldExpiryTime() {
    return loading || applyingMasterStream ? 0 : server.now();
  }

  /**
   * Propagates and announces the removal of expired fields, and deletes the hash if it is empty.
   */
  public void fieldsExpired(Database db, byte[] key, HashValue hash, List<byte[]> names) {
    stats.expiredFields += names.size();
    propagator.appendUnmuted(db.index(), "HDEL", key, names);
    invalidations.changed(key, null);
    changed(db, key);
    notifications.send(NotificationClass.HASH, "hexpired", key, db);
    if (hash.size() == 0) {
      db.find(key);
      remove(db, key);
      notifications.send(NotificationClass.GENERIC, "del", key, db);
    }
  }

  /** Removes an item that {@link #find} just found. */
  public void remove(Database db, byte[] key) {
    executor.commit(0);
    db.keys().remove();
    noteChange(db, key, true);
    ready(db, key);
  }

  /** Overwrites a long string in place if possible; it must have just been looked up. */
  public static boolean overwrite(
      Database db, HeapEntry old, byte[] text, int from, int length, long expireAt) {
    if (!Items.isString(old) || old.expireAt() != expireAt) {
      return false;
    }
    db.keys().touch();
    return Items.overwriteLong(old, text, from, length);
  }

  /**
   * Stores an item under the key last passed to {@link Database#find}. {@code old} may be the same
   * object, modified in place.
   */
  @SuppressWarnings("ReferenceEquality") // An item that was changed in place is put again.
  public void put(Database db, @Nullable Object old, Object item) {
    boolean mayBeLarge = old != item && item instanceof HeapEntry;
    executor.commit(mayBeLarge ? Items.memory(item) - (old == null ? 0 : Items.memory(old)) : 0);
    if (old != item) {
      db.keys().put(item);
    }
    if (!mayExpire && !applyingMasterStream && !loading && Items.expireAt(item) != Items.NEVER) {
      if (old == null || Items.expireAt(old) != Items.expireAt(item)) { // Not for PFCOUNT's cache.
        db.locallyExpiring.add(Bytes.of(Items.key(item)));
      }
    } else if (!db.locallyExpiring.isEmpty()) {
      db.locallyExpiring.remove(Bytes.of(Items.key(item)));
    }
    if (old == null && notifications.isEnabled(NotificationClass.NEW)) {
      notifications.send(NotificationClass.NEW, "new", Items.key(item), db);
    }
    if (!db.waiters.isEmpty()) {
      ready(db, Items.key(item));
    }
    if (isWatched(db)) {
      changed(db, Items.key(item));
    }
  }

  /** Evicts the item that was just looked up. */
  void evict(Database db, byte[] key, boolean isLazy) {
    remove(db, key);
    stats.evicted++;
    notifications.send(NotificationClass.EVICTED, "evicted", key, db);
    propagator.append(db.index(), OutgoingCommand.of(isLazy ? "UNLINK" : "DEL", key));
    propagator.flush();
    invalidations.send(); // Before the reply to the command that triggered the eviction.
  }

  /** Whether any client uses WATCH in this database, or CLIENT TRACKING. */
  public boolean isWatched(Database db) {
    return !db.watchers.isEmpty() || invalidations.isActive();
  }

  /** Signals a modified key to WATCH and CLIENT TRACKING. */
  public void changed(Database db, byte[] key) {
    noteChange(db, key, false);
  }

  private void noteChange(Database db, byte[] key, boolean isGone) {
    invalidations.changed(key, executor.running());
    if (!db.watchers.isEmpty()) {
      Bytes name = Bytes.of(key);
      Set<ServerClient> watchers = db.watchers.get(name);
      if (watchers != null) {
        watchers.forEach(client -> DataSession.of(client).noteChange(db, name, isGone));
      }
    }
  }

  /** Marks a key as ready; clients blocked on it are retried after the command ends. */
  public void ready(Database db, byte[] key) {
    if (!db.waiters.isEmpty()) {
      ready.add(db, Bytes.of(key));
    }
  }

  /** Runs one cycle of active expiry within a time budget. */
  public void runActiveExpiry(long budgetNanos) {
    if (!activeExpiry || loading || server.pause().isActive()) {
      return;
    }
    long end = server.clock().nanos() + budgetNanos;
    int count = databases.size();
    for (int i = 0; mayExpire && i < count; i++) {
      expireFields(databases.get(i), end - budgetNanos / 2); // Leaves time for keys.
    }
    for (int i = 0; i < count; i++) {
      Database db = databases.get(nextExpiryDb);
      if (!runActiveExpiry(db, end)) {
        stats.expiryTimeCapReached++;
        return; // The next cycle resumes in this database.
      }
      nextExpiryDb = (nextExpiryDb + 1) % count;
    }
  }

  /** Returns whether the end of the table was reached in time. */
  private boolean runActiveExpiry(Database db, long end) {
    expireLocalKeys(db);
    if (!mayExpire || db.keys().expiring() == 0) {
      return true;
    }
    Keyspace keys = db.keys();
    Consumer<Object> remove = item -> expireFound(db, item);
    do {
      db.expiryPosition =
          keys.expired(db.expiryPosition, server.now(), SEGMENTS_PER_TIME_CHECK, remove);
    } while (db.expiryPosition != 0 && server.clock().nanos() < end);
    return db.expiryPosition == 0;
  }

  /** Removes at least one batch, so that a busy database cannot starve the others. */
  private void expireFields(Database db, long end) {
    do {
      HeapEntry entry = db.keys().hashWithExpiredField(server.now());
      if (entry == null) {
        return;
      }
      if (find(db, entry.key()) != null) {
        expireFieldBatch(db, entry);
      }
      propagator.flush();
    } while (server.clock().nanos() < end);
  }

  private void expireFieldBatch(Database db, HeapEntry found) {
    db.keys().touch();
    long before = Items.memory(found);
    HashValue hash = (HashValue) found.value();
    List<byte[]> names = new ArrayList<>();
    long bytes = 0;
    while (hash.nextFieldExpiry() <= server.now()
        && names.size() < FIELDS_PER_BATCH
        && bytes < NAME_BYTES_PER_BATCH) {
      byte[] name = hash.removeNextToExpire();
      names.add(name);
      bytes += name.length;
    }
    db.keys().modified(found, before);
    fieldsExpired(db, found.key(), hash, names);
    db.keys().packOldest();
  }

  private void expireLocalKeys(Database db) {
    for (int left = Math.min(db.locallyExpiring.size(), LOCAL_EXPIRIES_PER_CYCLE);
        left > 0;
        left--) {
      Bytes key = db.locallyExpiring.iterator().next();
      db.locallyExpiring.remove(key);
      Object item = db.find(key.toArray());
      if (item != null && isExpired(item)) {
        expireFound(db, item);
      } else if (item != null && !mayExpire) {
        db.locallyExpiring.add(key);
      }
    }
  }

  private void expireFound(Database db, Object item) {
    byte[] key = Items.key(item);
    if (db.find(key) != null) {
      expire(db, key);
      propagator.flush();
    }
  }

  /** Removes all keys of some databases; returns how many there were. */
  public long clear(List<Database> which) {
    executor.commit(0);
    long count = 0;
    for (Database db : which) {
      invalidations.allChanged();
      db.watchers.forEach((key, clients) -> {
        if (db.find(key.toArray()) != null) {
          clients.forEach(client -> DataSession.of(client).noteChange(db, key, true));
        }
      });
      count += db.clear();
      allReady(db);
    }
    return count;
  }

  public void swap(Database one, Database other) {
    executor.commit(0);
    touchWatched(one, other);
    touchWatched(other, one);
    one.swap(other);
    allReady(one);
    allReady(other);
  }

  private void allReady(Database db) {
    db.waiters.keySet().forEach(key -> ready.add(db, key));
  }

  private void touchWatched(Database db, Database other) {
    invalidations.allChanged();
    db.watchers.forEach((key, clients) -> {
      byte[] name = key.toArray();
      Object coming = other.find(name);
      boolean isLive = coming != null && !isExpired(coming);
      for (ServerClient client : clients) {
        DataSession session = DataSession.of(client);
        if (isLive || db.find(name) != null) {
          session.noteChange(db, key, !isLive);
        }
        if (coming != null && !isLive) {
          session.noteExpired(db, key);
        }
      }
    });
  }
}
