package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates a connected replica's offset at the master's failure. Healthy replicas are polled less
 * often than disconnected ones, so raw offsets would favor a broken replica. A connected replica is
 * therefore given the highest offset seen, unless it was behind an earlier sample of another node,
 * which shows that it lags.
 */
final class OffsetEstimator {

  /** Replication delay up to this time does not count as lag. */
  private static final long REPLICATION_DELAY_MILLIS = 1_000;

  private record Sighting(String stream, long moment, long offset) {}

  private final List<Sighting> sightings = new ArrayList<>();

  private OffsetEstimator() {}

  static OffsetEstimator among(PrimaryView master) {
    OffsetEstimator furthest = new OffsetEstimator();
    furthest.note(master.node());
    master.replicas().forEach(furthest::note);
    return furthest;
  }

  private void note(NodeView node) {
    node.history()
        .map(h -> new Sighting(h.id(), node.infoAt(), Math.max(h.offset(), node.offset())))
        .ifPresent(sightings::add);
  }

  /** The expected offset of a replica whose link is up. */
  long of(NodeView replica) {
    long own = replica.offset();
    long most = own;
    for (Sighting seen : sightings) {
      boolean same = replica.history().map(h -> h.id().equals(seen.stream)).orElse(false);
      if (same && seen.offset > own) {
        if (seen.moment <= replica.infoAt() - REPLICATION_DELAY_MILLIS) {
          return own;
        }
        most = Math.max(most, seen.offset);
      }
    }
    return most;
  }
}
