package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** The strategy for asynchronous replication, as with Redis Sentinel. */
class RedisPromotion implements PromotionStrategy {

  @Override
  public boolean isPossible(EngineContext ctx, MonitoredMaster master) {
    return DemotedMaster.canBeRestored(ctx, master)
        || SelectionContextFactory.bestReplica(ctx, master)
            .filter(best -> isSafe(master, best))
            .isPresent();
  }

  /** Whether promoting this replica would keep the guarantee of the group's write-safety. */
  boolean isSafe(MonitoredMaster master, DataNode best) {
    return true;
  }

  /** Whether to promote the best replica now. If not, the attempt waits or has been aborted. */
  boolean prepare(EngineContext ctx, MonitoredMaster master, Selecting stage, DataNode best) {
    return true;
  }

  @Override
  public void switchTo(
      EngineContext ctx, MonitoredMaster master, Selecting stage, DataNode target) {
    ReplicaPromotion.promote(ctx, master, stage, target);
  }

  @Override
  public void keep(EngineContext ctx, MonitoredMaster master, Selecting stage) {
    MasterReelection.won(ctx, master, stage);
  }

  /** Promotes the best replica, waits for fresher INFO, or aborts the attempt. */
  @Override
  public void replace(EngineContext ctx, MonitoredMaster master, Selecting selecting) {
    SelectionContext selection = SelectionContextFactory.of(ctx, master);
    if (SelectionDelay.awaitsFreshInfo(ctx, selecting, selection)) {
      return;
    }
    Optional<DataNode> best = SelectionContextFactory.bestReplica(ctx, master);
    if (prefersMaster(ctx, master, selecting, selection)) {
      ReplicaPromotion.restore(
          ctx, master, "the demoted master still has its data and is promoted again");
      return;
    }
    // A reason to wait can arise after the election, as when the first replica returns just now.
    FailoverDelay.failoverIsDue(ctx, master);
    Optional<Restraint> wait = FailoverDelay.of(ctx, master);
    if (!selecting.forced() && wait.isPresent()) {
      FailoverAbort.abort(ctx, master, EventName.ABORT_NO_GOOD_SLAVE, wait.get().reason());
      return;
    }
    master.observer.replicasRanked(ReplicaSelection.verdicts(selection.replicas(), selection));
    if (best.isEmpty()) {
      ReplicaPromotion.abortWithoutReplica(ctx, master, selecting.forced());
    } else if (prepare(ctx, master, selecting, best.get())) {
      announceRisk(ctx, master, selecting, best.get(), selection);
      ReplicaPromotion.promote(ctx, master, selecting, best.get());
    }
  }

  /** Whether the master was demoted by mistake, and has better data than any replica. */
  private static boolean prefersMaster(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, SelectionContext c) {
    if (!master.candidacy.isFirstAttempt() || !DemotedMaster.canBeRestored(ctx, master)) {
      return false;
    }
    return (!selecting.forced() && DemotedMaster.replicatesFromDownNode(master, master.node()))
        || ReplicaSelection.best(c.replicas(), c)
            .filter(
                best ->
                    ReplicaData.doubt(best, c) != ReplicaData.Doubt.NONE
                        || (best.isReplica()
                            && !selecting.forced()
                            && DataOrder.of(best.data(), c.master().data()).isLess()))
            .isPresent();
  }

  /** Publishes and records what the deadline or an operator gives up. */
  private static void announceRisk(
      EngineContext ctx,
      MonitoredMaster master,
      Selecting selecting,
      DataNode chosen,
      SelectionContext c) {
    NodeSnapshot replica = NodeSnapshot.of(master, chosen);
    Optional<String> doubt =
        ReplicaSelection.eligibility(replica, c)
            .doubt()
            .filter(any -> !master.topology.hasLostData());
    FailoverDelay.reason(ctx, master)
        .or(
            () ->
                ReplicaSelection.overridden(replica, c)
                    .or(() -> doubt)
                    .map(why -> ctx.announced(chosen.address) + ": " + why))
        .filter(any -> selecting.forced() || master.heldBackSince != EngineTime.NEVER)
        .ifPresent(
            why -> {
              String by = selecting.forced() ? "an operator" : "max-failover-delay";
              master.observer.assessed(
                  "writes may be lost, because " + by + " overrode this: " + why);
              master.events.publish(
                  EventName.FAILOVER_OVERRIDES,
                  " by=" + TextValidator.quoted(by) + " reason=" + TextValidator.quoted(why));
            });
  }
}
