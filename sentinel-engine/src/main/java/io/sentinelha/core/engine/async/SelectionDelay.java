package io.sentinelha.core.engine.async;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.SelectionContext;
import java.util.Optional;

/** Decides whether the leader should wait for better information before it selects a replica. */
final class SelectionDelay {

  private SelectionDelay() {}

  /** Whether fresher INFO replies are expected soon. */
  static boolean awaitsFreshInfo(
      EngineContext ctx, Selecting selecting, SelectionContext selection, boolean isMasterGone) {
    boolean mayWait = !ctx.isDue(selecting.since() + Timings.DECISION_POLL);
    if (mayWait && isInfoMissing(selecting.began(), selection)) {
      return true;
    }
    boolean mayDrain = !ctx.isDue(selecting.since() + Timings.STREAM_END);
    return mayDrain && isMasterGone && isAnyReplicaDraining(selection);
  }

  /**
   * Whether a replica still shows its link to the dead master as up. It has not read the end of the
   * stream yet, so its offset is not final.
   */
  private static boolean isAnyReplicaDraining(SelectionContext selection) {
    Optional<Endpoint> gone = Optional.of(selection.master().address());
    return selection.replicas().stream()
        .filter(r -> ReplicaSelection.isEligible(r, selection))
        .anyMatch(r -> r.info().status().isUp() && r.info().replicatesFrom().equals(gone));
  }

  /** Whether a replica that answers has sent no INFO since the failover began. */
  private static boolean isInfoMissing(long since, SelectionContext selection) {
    // It need not be eligible: the INFO that it owes may be all that it lacks for that.
    return selection.replicas().stream()
        .filter(r -> !r.isDown() && r.link().connected() && r.info().priority() > 0)
        .anyMatch(r -> r.info().receivedAt() < since);
  }
}
