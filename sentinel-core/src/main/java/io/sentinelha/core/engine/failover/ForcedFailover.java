package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Executes SENTINEL FAILOVER. No failover may be in progress. */
public final class ForcedFailover {

  private ForcedFailover() {}

  /**
   * A coordinated one is aborted unless the master can pause writes and a replica gets them all.
   */
  public static void begin(
      EngineContext ctx, MonitoredMaster master, long requestId, boolean isCoordinated) {
    boolean isRestorable =
        !Fencing.changesViews(master) && DemotedMaster.runsAsReplica(ctx, master);
    if (SelectionContextFactory.bestIfForced(ctx, master).isEmpty() && !isRestorable) {
      ctx.answer(requestId, new EngineReply.Refused("NOGOODSLAVE No suitable replica to promote"));
    } else if (!isCoordinated) {
      Candidacy.start(ctx, master, new FailoverReason.Forced());
      ctx.answer(requestId, EngineReply.OK);
    } else if (FailoverAbort.isUnreachable(master)) {
      ctx.answer(requestId, FailoverAbort.cannotPause("it cannot be reached"));
    } else {
      Candidacy.start(ctx, master, new FailoverReason.Coordinated(requestId));
    }
    master.scheduleEvaluation();
  }
}
