package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** The leader's replica selection for Redis and Valkey, which lack the lossless protocol. */
final class RedisPromotion {

  private RedisPromotion() {}

  /** Promotes the best replica, waits for fresher INFO, or aborts the attempt. */
  static void select(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, NextDeadline deadline) {
    boolean mayRestore =
        !selecting.forced()
            && master.candidacy.isFirstAttempt()
            && !DemotedMaster.isBehindAReplica(ctx, master);
    if (mayRestore
        && DemotedMaster.replicatesFromDownNode(master, master.node())
        && DemotedMaster.runsAsReplica(ctx, master)) {
      ReplicaPromotion.restore(
          ctx, master, "the demoted master still has its data and is promoted again");
      return;
    }
    SelectionContext selection = SelectionContextFactory.of(ctx, master);
    if (SelectionDelay.awaitsFreshInfo(selecting, selection, deadline)) {
      return;
    }
    Optional<Restraint> awaited =
        LastMasterWait.awaitedByLeader(ctx, master)
            .or(() -> AuthRejectingMaster.restraint(ctx, master));
    if (!selecting.forced() && awaited.isPresent()) { // The first replica came back just now.
      ReplicaPromotion.abort(ctx, master, "-failover-abort-no-good-slave", awaited.get().reason());
      return;
    }
    Optional<DataNode> best = SelectionContextFactory.bestReplica(ctx, master);
    if (!selecting.forced()
        && best.isPresent()
        && SelectionDelay.othersMayHaveMore(ctx, master, best.get(), selecting, deadline)) {
      return;
    }
    Optional<String> risk = best.flatMap(replica -> RedisQuorum.risk(replica, any -> true));
    if (RedisFences.areUsed(master) && !selecting.forced() && best.isPresent() && risk.isEmpty()) {
      if (RedisFences.await(ctx, master, selecting, deadline)) {
        return;
      }
      risk = RedisQuorum.risk(best.get(), replica -> RedisFences.hasStopped(replica, selecting));
    }
    master.observer.replicasRanked(ReplicaSelection.verdicts(selection.replicas(), selection));
    if (risk.isPresent() && !selecting.forced()) {
      ReplicaPromotion.abortAsUnsafe(ctx, master, risk.get());
      return;
    }
    if (risk.isPresent()) {
      ReplicaPromotion.warnUnsafe(
          ctx,
          best.orElseThrow(),
          RedisQuorum.answering(master).size(),
          RedisQuorum.needed(master));
    }
    ReplicaPromotion.promote(ctx, master, selecting, best);
  }

  /** Whether a leader could restore the master or promote a replica now. */
  static boolean isPossible(EngineContext ctx, MonitoredMaster master) {
    return (DemotedMaster.runsAsReplica(ctx, master)
            && !DemotedMaster.replicatesFromOutside(master))
        || (!DemotedMaster.isNamedByMistake(ctx, master)
            && SelectionContextFactory.bestReplica(ctx, master)
                .filter(best -> RedisQuorum.risk(best, any -> true).isEmpty())
                .isPresent());
  }
}
