package io.sentinelha.server.store;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The hashes of one keyspace that have expiring fields, ordered by their next expiry. */
final class ExpiringHashIndex {

  /** Approximate bytes of a position with its nodes in both collections. */
  private static final int POSITION_BYTES = 128;

  private record Position(long at, long sequence, HeapEntry entry) {}

  /** Entries are equal only to themselves. */
  private final Map<HeapEntry, Position> positions = new HashMap<>();

  private final TreeSet<Position> byTime =
      new TreeSet<>(Comparator.comparingLong(Position::at).thenComparingLong(Position::sequence));
  private long sequence;

  /** Adds, moves or removes an entry, as its value requires. */
  void update(HeapEntry entry) {
    long at = entry.value().nextFieldExpiry();
    if (at == Value.NO_FIELD_EXPIRY) {
      remove(entry);
      return;
    }
    Position old = positions.get(entry);
    if (old == null || old.at() != at) {
      remove(entry);
      Position position = new Position(at, sequence++, entry);
      positions.put(entry, position);
      byTime.add(position);
    }
  }

  void remove(HeapEntry entry) {
    Position old = positions.isEmpty() ? null : positions.remove(entry);
    if (old != null) {
      byTime.remove(old);
    }
  }

  @Nullable HeapEntry firstDue(long now) {
    return byTime.isEmpty() || byTime.first().at() > now ? null : byTime.first().entry();
  }

  int size() {
    return positions.size();
  }

  long memory() {
    return (long) POSITION_BYTES * size();
  }
}
