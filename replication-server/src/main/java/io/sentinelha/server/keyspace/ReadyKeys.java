package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Bytes;
import java.util.LinkedHashSet;
import java.util.Set;

/** The queue of modified keys on which clients are blocked. */
public final class ReadyKeys {
  record Ready(Database db, Bytes key) {}

  private Set<Ready> all = new LinkedHashSet<>();

  void add(Database db, Bytes key) {
    if (db.waiters.containsKey(key)) {
      all.add(new Ready(db, key));
    }
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  Set<Ready> take() {
    Set<Ready> taken = all;
    all = new LinkedHashSet<>();
    return taken;
  }
}
