package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NoticeFactory;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import java.util.Optional;

/** Re-elects the current master: an election that confirms the same address in a newer epoch. */
final class MasterReelection {

  private static final long ELECTION_MILLIS = 5_000;

  private MasterReelection() {}

  static void start(EngineContext ctx, MonitoredMaster primary) {
    ctx.announce(NoticeFactory.master(Level.WARNING, "+affirm-master", primary));
    Optional<Endpoint> master = Optional.of(primary.node().address);
    Candidacy.start(
        ctx, primary, new SwitchoverRequest(0, master, ctx.now + ELECTION_MILLIS, ELECTION_MILLIS));
  }

  /** The attempt ends with a new configuration that names the same master. */
  static void won(EngineContext ctx, MonitoredMaster master, Failover.Abortable stage) {
    master.configEpoch = stage.epoch();
    master.scheduleSave();
    master.scheduleHellos();
    ctx.announce(NoticeFactory.master(Level.WARNING, "+master-affirmed", master));
    master.advance(stage.abort());
    master.observer.kept();
    FailoverAbort.switchoverFailed(
        ctx, master, stage.switchover(), "the replica could not take over");
    master.candidacy.reset();
  }
}
