package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;

/** The expiry times of the fields of one hash, ordered by time. Copies are copy-on-write. */
final class FieldExpiries {

  private static final int OVERHEAD = 64;

  /** A score holds a time exactly, because {@link HashValue#MAX_EXPIRY} is below 2^53. */
  private final ZsetValue times;

  private long earliest;

  FieldExpiries(EncodingLimits limits) {
    this(new ZsetValue(limits), Value.NO_FIELD_EXPIRY);
  }

  private FieldExpiries(ZsetValue times, long earliest) {
    this.times = times;
    this.earliest = earliest;
  }

  FieldExpiries copy() {
    return new FieldExpiries(times.copy(), earliest);
  }

  long get(Slice name) {
    double at = times.score(name);
    return Double.isNaN(at) ? Items.NEVER : (long) at;
  }

  void put(Slice name, long at) {
    boolean wasEarliest = get(name) == earliest;
    times.put((double) at, name);
    earliest = wasEarliest ? findEarliest() : Math.min(earliest, at);
  }

  boolean remove(Slice name) {
    long at = get(name);
    if (at == Items.NEVER) {
      return false;
    }
    times.remove(name.array(), name.start(), name.length());
    if (at == earliest) {
      earliest = findEarliest();
    }
    return true;
  }

  private long findEarliest() {
    ZsetValue.Cursor cursor = times.cursor(0, false);
    return cursor.next() ? (long) cursor.score() : Value.NO_FIELD_EXPIRY;
  }

  long earliest() {
    return earliest;
  }

  byte[] earliestName() {
    ZsetValue.Cursor cursor = times.cursor(0, false);
    if (!cursor.next()) {
      throw new IllegalStateException("no field expires");
    }
    return cursor.member().toArray();
  }

  long countUpTo(long time) {
    return times.below((double) time, true);
  }

  boolean isEmpty() {
    return times.size() == 0;
  }

  long memory() {
    return OVERHEAD + times.memory();
  }
}
