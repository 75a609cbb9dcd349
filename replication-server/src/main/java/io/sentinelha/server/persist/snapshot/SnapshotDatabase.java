package io.sentinelha.server.persist.snapshot;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.store.Keyspace;
import java.util.List;

/**
 * One database at the start of a snapshot. It refers to the key table itself, so a later FLUSHALL
 * or SWAPDB does not affect it.
 */
public record SnapshotDatabase(int index, Keyspace keys, long size, long expiring) {

  /** Captures all non-empty databases. */
  public static List<SnapshotDatabase> of(DataEngine engine) {
    return engine.databases().stream()
        .filter(db -> db.keys().size() > 0)
        .map(SnapshotDatabase::of)
        .toList();
  }

  private static SnapshotDatabase of(Database db) {
    return new SnapshotDatabase(db.index(), db.keys(), db.keys().size(), db.keys().expiring());
  }
}
