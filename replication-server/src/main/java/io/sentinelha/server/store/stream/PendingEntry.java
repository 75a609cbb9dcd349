package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import java.util.ArrayList;
import java.util.List;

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

  /** Copies the first entries, so that the caller may change the list that they are from. */
  public static List<PendingEntry> first(long limit, Iterable<PendingEntry> entries) {
    List<PendingEntry> found = new ArrayList<>();
    for (var all = entries.iterator(); all.hasNext() && found.size() < limit; ) {
      Allocations.count(0);
      found.add(all.next());
    }
    return found;
  }
}
