package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** The leader's stage after the election and the drain: chooses the new master. */
final class SelectionStage {

  private SelectionStage() {}

  /** Not fixed at the election: a server's first INFO may show only then that it makes promises. */
  static PromotionStrategy strategy(MonitoredMaster master) {
    return switch (Fencing.of(master)) {
      case NONE -> new RedisPromotion();
      case REDIS -> new FencedRedisPromotion();
      case FENCE_COMMAND, PROMISES -> new ViewChangePromotion();
    };
  }

  static void run(EngineContext ctx, MonitoredMaster master, Selecting stage) {
    if (stage.isReelection()) {
      strategy(master).keep(ctx, master, stage);
    } else if (stage.switchover().isPresent()) {
      switchOver(ctx, master, stage);
    } else if (stage.forced() || master.isObjectivelyDown()) {
      strategy(master).replace(ctx, master, stage);
    } else {
      FailoverAbort.abort(
          ctx,
          master,
          EventName.ABORT_NOT_ELECTED,
          "the quorum no longer agrees that the master is down");
    }
  }

  private static void switchOver(EngineContext ctx, MonitoredMaster master, Selecting stage) {
    if (PromiseRound.mayInterruptMaster(ctx, master, stage, stage.began())) {
      SelectionContextFactory.switchoverTarget(ctx, master)
          .ifPresentOrElse(
              target -> strategy(master).switchTo(ctx, master, stage, target),
              () -> ReplicaPromotion.abortWithoutReplica(ctx, master, true));
    }
  }
}
