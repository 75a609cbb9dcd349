package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** Decides whether the leader should wait for better information before it selects a replica. */
final class SelectionDelay {

  /** How long to wait for an INFO from each replica that is newer than the election. */
  private static final long FRESH_INFO_MILLIS = 100;

  /** How long a busy replica may need to apply the dead master's last writes. */
  private static final long DRAIN_MILLIS = 500;

  /**
   * If the best replica has only its data from disk, others that restart may have more. Servers
   * that failed together restart within seconds; loading may take longer.
   */
  private static final long OTHERS_RETURN_MILLIS = 5_000;

  private static final long LOADING_DOWN_AFTER_PERIODS = 10;

  private SelectionDelay() {}

  /** Whether fresher INFO replies are expected soon. */
  static boolean awaitsFreshInfo(
      Selecting selecting, SelectionContext selection, NextDeadline deadline) {
    long now = selection.now();
    boolean mayWait = !deadline.due(now, selecting.since() + FRESH_INFO_MILLIS);
    if (mayWait && isInfoMissing(selecting.began(), selection)) {
      return true;
    }
    boolean mayDrain = !deadline.due(now, selecting.since() + DRAIN_MILLIS);
    return mayDrain && selection.masterState().isGone() && isAnyReplicaDraining(selection);
  }

  /** Whether a replica that is restarting may have more data than the best available one. */
  static boolean othersMayHaveMore(
      EngineContext ctx,
      MonitoredMaster master,
      DataNode best,
      Selecting selecting,
      NextDeadline deadline) {
    if (!best.info().wasNeverSynced()) {
      return false;
    }
    long since =
        best.health().upSince() == EngineTime.NEVER ? selecting.since() : best.health().upSince();
    long loadingTimeout = LOADING_DOWN_AFTER_PERIODS * master.settings.downAfterMillis();
    for (DataNode other : master.replicas()) {
      if (other == best || other.info().priority() == 0) {
        continue;
      }
      boolean isBack =
          other.link.isOpen() && other.info().receivedAt() > other.health().lastDownAt();
      long wait = !isBack ? OTHERS_RETURN_MILLIS : other.info().isLoading() ? loadingTimeout : 0;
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
  private static boolean isAnyReplicaDraining(SelectionContext selection) {
    Optional<Endpoint> gone = Optional.of(selection.master().address());
    return selection.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(r, selection))
        .anyMatch(r -> r.info().replicationUp() && r.info().replicatesFrom().equals(gone));
  }

  /** Whether an eligible replica has sent no INFO since the failover began. */
  private static boolean isInfoMissing(long since, SelectionContext selection) {
    return selection.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(r, selection))
        .anyMatch(r -> r.info().receivedAt() < since);
  }
}
