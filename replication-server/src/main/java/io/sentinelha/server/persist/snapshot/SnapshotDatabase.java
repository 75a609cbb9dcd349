package io.sentinelha.server.persist.snapshot;

import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.store.Keyspace;
import java.util.List;

/**
 * One database at the start of a snapshot. It refers to the key table itself, so a later FLUSHALL
 * or SWAPDB does not affect it.
 */
public record SnapshotDatabase(int index, Keyspace keys, long size, long expiring) {

  /** Captures all non-empty databases. */
  public static List<SnapshotDatabase> of(Databases databases) {
    return databases.stream()
        .filter(db -> db.keys().size() > 0)
        .map(db ->
            new SnapshotDatabase(db.index(), db.keys(), db.keys().size(), db.keys().expiring()))
        .toList();
  }
}
