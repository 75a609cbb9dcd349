package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;

/**
 * A stream entry that was delivered to a consumer and not yet acknowledged.
 *
 * @param deliveredAt Unix milliseconds
 * @param count the number of deliveries
 */
public record PendingEntry(StreamId id, Slice consumer, long deliveredAt, long count) {

  public PendingEntry delivered(long at, long times) {
    return new PendingEntry(id, consumer, at, times);
  }
}
