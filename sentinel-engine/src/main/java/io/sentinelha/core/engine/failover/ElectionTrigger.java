package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Starts an election for a master that is objectively down, when it is this supervisor's turn. */
public record ElectionTrigger(EngineContext ctx, MonitoredMaster master) {
  public void run() {
    if (!master.isIdle()
        || !master.isObjectivelyDown()
        || new FailoverInhibitors(ctx, master).blocksNow()
        || master.protocol().awaitsCopy()) {
      return;
    }
    boolean isHopeless =
        master.electionTimer.lacksReplica(ctx, master.settings().failoverTimeoutMillis())
            && !master.protocol().strategy().isPossible();
    if (isHopeless && master.protocol().attemptsStopWrites()) {
      master.electionTimer.blocked();
    } else if (!isHopeless && new Candidacy(ctx, master).isDue(0)) {
      new Candidacy(ctx, master).start(new FailoverReason.Automatic());
    }
  }
}
