package io.sentinelha.proxy.routing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Converts a replica's offset into a time: the last moment at which the master had no more data.
 * Unlike a lag in bytes, the age of that moment keeps growing while the master is unreachable.
 */
final class ReplicaFreshness {
  private record Sample(long time, String replicationId, long offset) {}

  private final long windowMillis;
  private final Deque<Sample> newestFirst = new ArrayDeque<>();

  ReplicaFreshness(long windowMillis) {
    this.windowMillis = windowMillis;
  }

  void onMaster(ServerReport report, long now) {
    if (!report.replicationId().isEmpty()) {
      newestFirst.addFirst(new Sample(now, report.replicationId(), report.offset()));
      newestFirst.removeIf(sample -> now - sample.time > windowMillis);
    }
  }

  /** Empty if the replica is further behind than the window, or has another history. */
  OptionalLong freshAt(ServerReport replica) {
    return newestFirst.stream()
        .filter(s -> s.replicationId.equals(replica.replicationId()))
        .filter(s -> s.offset <= replica.offset())
        .mapToLong(Sample::time)
        .findFirst();
  }
}
