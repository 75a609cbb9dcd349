package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;

/**
 * A stream entry that was delivered to a consumer and not yet acknowledged.
 *
 * @param deliveredAt Unix milliseconds
 * @param count the number of deliveries
 */
public record PendingEntry(StreamId id, Slice consumer, long deliveredAt, long count) {

  /** The count after another delivery. XNACK FATAL sets the maximum, which must not overflow. */
  public static long nextCount(long count) {
    return count == Long.MAX_VALUE ? count : count + 1;
  }

  public PendingEntry delivered(long at, long times) {
    return new PendingEntry(id, consumer, at, times);
  }
}
