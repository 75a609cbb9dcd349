package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import java.util.List;
import java.util.Optional;

/**
 * Estimates a connected replica's offset at the master's failure. Healthy replicas are polled less
 * often than disconnected ones, so raw offsets would favor a broken replica. A connected replica is
 * therefore given the highest offset seen, unless it was behind an earlier sample of another node,
 * which shows that it lags.
 */
record OffsetEstimator(List<NodeView> nodes) {

  /** Replication delay up to this time does not count as lag. */
  private static final long REPLICATION_DELAY_MILLIS = 1_000;

  /** The expected offset of a replica whose link is up. */
  long of(NodeView replica) {
    long own = replica.info().offset();
    long most = own;
    for (NodeView other : nodes) {
      long seen =
          other
              .info()
              .history()
              .filter(h -> replica.info().history().map(History::id).equals(Optional.of(h.id())))
              .map(h -> Math.max(h.offset(), other.info().offset()))
              .orElse(own);
      if (seen > own) {
        if (other.info().receivedAt() <= replica.info().receivedAt() - REPLICATION_DELAY_MILLIS) {
          return own;
        }
        most = Math.max(most, seen);
      }
    }
    return most;
  }
}
