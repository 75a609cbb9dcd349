package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.failover.ServerViews.Mode;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** The leader's stage after the election: chooses the new master, by the rules of its regime. */
final class ReplicaChoice {

  private ReplicaChoice() {}

  static void switchOver(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, NextDeadline deadline) {
    if (!PromiseRound.mayInterruptMaster(ctx, master, selecting, selecting.began(), deadline)) {
      return;
    }
    boolean keepsMaster = selecting.isReelection();
    Optional<DataNode> target =
        keepsMaster
            ? Optional.of(master.node()).filter(node -> node.role().reported() == Role.PRIMARY)
            : SelectionContextFactory.switchoverTarget(ctx, master);
    if (ServerViews.mode(master) != Mode.NONE && (keepsMaster || target.isPresent())) {
      askForPromises(ctx, master, selecting, target);
    } else if (keepsMaster) {
      MasterReelection.won(ctx, master, selecting);
      RedisFences.lift(ctx, master);
    } else {
      ReplicaPromotion.promote(ctx, master, selecting, target);
    }
  }

  private static void askForPromises(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, Optional<DataNode> wanted) {
    long nonce = 1 + (ctx.random.nextLong() >>> 33);
    master.nodes().forEach(node -> node.asked(EngineTime.NEVER));
    master.advance(selecting.toPromising(nonce, ServerViews.members(master), wanted, ctx.now));
  }

  static void select(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, NextDeadline deadline) {
    if (!selecting.forced() && !master.isObjectivelyDown()) {
      // The master recovered after the election.
      FailoverAbort.abort(
          ctx,
          master,
          EventName.ABORT_NOT_ELECTED,
          "the quorum no longer agrees that the master is down");
      return;
    }

    if (ServerViews.mode(master) != Mode.NONE) {
      askForPromises(ctx, master, selecting, Optional.empty());
    } else {
      RedisPromotion.select(ctx, master, selecting, deadline);
    }
  }

  /** Whether a leader could promote a replica or restore the master now. */
  static boolean isPossible(EngineContext ctx, MonitoredMaster master) {
    if (ServerViews.mode(master) != Mode.NONE) {
      return ServerViews.hasQuorum(master)
          && (SelectionContextFactory.bestReplica(ctx, master).isPresent()
              || DemotedMaster.runsAsReplica(ctx, master));
    }
    return RedisPromotion.isPossible(ctx, master);
  }
}
