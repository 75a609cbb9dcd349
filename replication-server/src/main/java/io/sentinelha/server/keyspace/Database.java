package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.store.Keyspace;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One numbered database: its keys and the clients that watch or wait on them. SWAPDB exchanges only
 * the keys; the index and the clients stay.
 */
public final class Database {

  private final int index;
  private final Supplier<Keyspace> empty;
  private Keyspace keys;

  /** The clients that WATCH each key. */
  final Map<Bytes, Set<ServerClient>> watchers = new HashMap<>();

  /** The clients blocked on each key, in arrival order. */
  final Map<Bytes, LinkedHashSet<ServerClient>> waiters = new HashMap<>();

  /** On a replica: keys given a TTL by local clients. The master will not delete these. */
  final Set<Bytes> locallyExpiring = new LinkedHashSet<>();

  /** The cursor of active expiry. */
  long expiryPosition;

  public Database(int index, Supplier<Keyspace> empty) {
    this.index = index;
    this.empty = empty;
    this.keys = empty.get();
  }

  public int index() {
    return index;
  }

  /** Includes expired keys that have not been removed yet. */
  public Keyspace keys() {
    return keys;
  }

  /** Approximate bytes of all keys and values, excluding the hash table. */
  public long bytes() {
    return keys.bytes();
  }

  /** Looks a key up, whether it has expired or not. */
  public @Nullable Object find(byte[] key, int from, int length) {
    return keys.find(key, from, length);
  }

  /** Looks a key up, whether it has expired or not. */
  public @Nullable Object find(byte[] key) {
    return keys.find(key, 0, key.length);
  }

  /** Drops all keys and returns how many there were. A snapshot in progress still gets them. */
  public long clear() {
    long count = keys.size();
    keys.discard();
    locallyExpiring.clear();
    keys = empty.get();
    expiryPosition = 0;
    return count;
  }

  void swap(Database other) {
    Keyspace previous = keys;
    keys = other.keys;
    other.keys = previous;
    locallyExpiring.clear();
    other.locallyExpiring.clear();
    expiryPosition = 0;
    other.expiryPosition = 0;
  }
}
