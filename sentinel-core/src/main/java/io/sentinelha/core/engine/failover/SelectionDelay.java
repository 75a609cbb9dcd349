package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/** What a leader waits for before it chooses a replica, and for how long. */
final class SelectionDelay {

  /** How long a report of each replica, newer than the election, is waited for. */
  private static final long FRESH_REPORT_MILLIS = 100;

  /** How long replicas on a busy machine may need for what the primary wrote before its end. */
  private static final long READ_ON_MILLIS = 500;

  /**
   * Where a replica is chosen by what it has on disk, others that come back may have more. Servers
   * that died together are started again within some seconds; reading the data may take longer.
   */
  private static final long OTHERS_RETURN_MILLIS = 5_000;

  private static final long PATIENCES_WITH_LOADING_REPLICAS = 10;

  private SelectionDelay() {}

  /** Whether the replicas that are there will soon tell more. */
  static boolean isWorthwhile(
      Selecting selecting, SelectionContext selection, NextDeadline deadline) {
    long now = selection.now();
    boolean mayWait = !deadline.due(now, selecting.since() + FRESH_REPORT_MILLIS);
    if (mayWait && reportsAreMissing(selecting.began(), selection)) {
      return true;
    }
    boolean mayReadOn = !deadline.due(now, selecting.since() + READ_ON_MILLIS);
    return mayReadOn && selection.masterState().isGone() && someoneReadsOn(selection);
  }

  /** Whether others that come back may have more than the best of those that are there. */
  static boolean othersMayHaveMore(
      Context ctx,
      WatchedPrimary primary,
      DataNode best,
      Selecting selecting,
      NextDeadline deadline) {
    if (!best.info().wasNeverSynced()) {
      return false;
    }
    long since =
        best.health().upSince() == Times.NEVER ? selecting.since() : best.health().upSince();
    long patience = PATIENCES_WITH_LOADING_REPLICAS * primary.settings.downAfterMillis();
    for (DataNode other : primary.replicas()) {
      if (other == best || other.info().priority() == 0) {
        continue;
      }
      boolean isBack =
          other.link.isOpen() && other.info().receivedAt() > other.health().lastDownAt();
      long wait = !isBack ? OTHERS_RETURN_MILLIS : other.info().isLoading() ? patience : 0;
      if (wait > 0 && !deadline.due(ctx.now, since + wait)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a replica takes a primary that is gone for connected: it has yet to read the last of
   * what that wrote, and who has most of it is not known.
   */
  private static boolean someoneReadsOn(SelectionContext selection) {
    Optional<Endpoint> gone = Optional.of(selection.master().address());
    return selection.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(r, selection))
        .anyMatch(r -> r.info().replicationUp() && r.info().follows().equals(gone));
  }

  /** Whether a replica that could be chosen has not reported since the failover began. */
  private static boolean reportsAreMissing(long since, SelectionContext selection) {
    return selection.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(r, selection))
        .anyMatch(r -> r.info().receivedAt() < since);
  }
}
