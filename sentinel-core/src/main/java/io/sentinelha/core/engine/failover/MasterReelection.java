package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Re-elects the current master: an election that confirms the same address in a newer epoch. */
final class MasterReelection {

  private MasterReelection() {}

  static void start(EngineContext ctx, MonitoredMaster master) {
    master.events.publish(EventName.AFFIRM_MASTER);
    Candidacy.start(
        ctx,
        master,
        new FailoverReason.Reelection(
            ctx.now + Timings.UNATTENDED_SWITCH, Timings.UNATTENDED_SWITCH));
  }

  /** The attempt ends with a new configuration that names the same master. */
  static void won(EngineContext ctx, MonitoredMaster master, Failover.Abortable stage) {
    master.configEpoch = stage.epoch();
    master.scheduleSave();
    master.scheduleHellos();
    master.events.publish(EventName.MASTER_AFFIRMED);
    master.advance(stage.abort());
    master.observer.kept();
    FailoverAbort.report(ctx, master, stage.reason(), "the replica could not take over");
    master.candidacy.reset();
  }
}
