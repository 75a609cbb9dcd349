package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** The leader's stage after the election and the drain: chooses the new master. */
record SelectionStage(EngineContext ctx, MonitoredMaster master) {

  void run(Selecting stage, ModeSteps mode) {
    if (!mode.isAgreed(stage)) {
      return;
    }
    if (stage.isReelection()) {
      if (!mode.alignMaster(stage)) {
        master.protocol().strategy().keep(stage);
      }
    } else if (stage.switchover().isPresent()) {
      switchOver(stage);
    } else if (stage.reason().keep().isPresent()) {
      new KeptNode(ctx, master).select(stage, stage.reason().keep().get());
    } else if (stage.forced() || master.isObjectivelyDown()) {
      master.protocol().strategy().replace(stage);
    } else {
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_NOT_ELECTED, "the quorum no longer agrees that the master is down");
    }
  }

  private void switchOver(Selecting stage) {
    if (master.protocol().mayInterruptMaster(stage, stage.began())) {
      new Assessor(ctx, master)
          .switchoverTarget()
          .ifPresentOrElse(
              target -> master.protocol().strategy().switchTo(stage, target),
              () -> new ReplicaPromotion(ctx, master).abortWithoutReplica(stage));
    }
  }
}
