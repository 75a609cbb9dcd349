package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/** Decides whether the leader should wait for better information before it selects a replica. */
final class SelectionDelay {

  /** How long to wait for an INFO from each replica that is newer than the election. */
  private static final long FRESH_REPORT_MILLIS = 100;

  /** How long a busy replica may need to apply the dead master's last writes. */
  private static final long READ_ON_MILLIS = 500;

  /**
   * If the best replica has only its data from disk, others that restart may have more. Servers
   * that failed together restart within seconds; loading may take longer.
   */
  private static final long OTHERS_RETURN_MILLIS = 5_000;

  private static final long PATIENCES_WITH_LOADING_REPLICAS = 10;

  private SelectionDelay() {}

  /** Whether fresher INFO replies are expected soon. */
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

  /** Whether a replica that is restarting may have more data than the best available one. */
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
   * Whether a replica still shows its link to the dead master as up. It has not read the end of the
   * stream yet, so its offset is not final.
   */
  private static boolean someoneReadsOn(SelectionContext selection) {
    Optional<Endpoint> gone = Optional.of(selection.master().address());
    return selection.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(r, selection))
        .anyMatch(r -> r.info().replicationUp() && r.info().follows().equals(gone));
  }

  /** Whether an eligible replica has sent no INFO since the failover began. */
  private static boolean reportsAreMissing(long since, SelectionContext selection) {
    return selection.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(r, selection))
        .anyMatch(r -> r.info().receivedAt() < since);
  }
}
