package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** Re-elects the current master: an election that confirms the same address in a newer epoch. */
public record MasterReelection(EngineContext ctx, MonitoredMaster master) {

  public void start() {
    start(Optional.empty());
  }

  public void start(Optional<FailoverReason.ModeRequest> mode) {
    master.events.publish(EventName.AFFIRM_MASTER);
    long millis = master.electionTimer.reelectionMillis();
    new Candidacy(ctx, master).start(new FailoverReason.Reelection(ctx.now + millis, millis, mode));
  }

  /** The attempt ends with a new configuration that names the same master. */
  public void won(Failover.Abortable stage) {
    new Takeover(ctx, master).byOwnAttempt(stage, master.node());
    master.configEpoch = stage.epoch();
    master.scheduleSave();
    master.scheduleHellos();
    master.advance(stage.abort());
    announce(stage);
  }

  /** Tells whoever waits for that attempt. */
  public void announce(Failover.Active stage) {
    master.events.publish(EventName.MASTER_AFFIRMED);
    master.observer.kept();
    new FailoverAbort(ctx, master).report(stage.reason(), "the replica could not take over");
    master.electionTimer.reset();
  }
}
