package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Ends an attempt that has failed, resumes writes, and tells the client that waits for it. */
public final class FailoverAbort {

  private FailoverAbort() {}

  static void abort(EngineContext ctx, MonitoredMaster master, EventName event, String why) {
    master.events.publish(event);

    FailoverReason reason = master.abortFailover();
    master.observer.aborted(why);
    master.candidacy.failed(ctx, master.settings().failoverTimeoutMillis());
    report(ctx, master, reason, why);
  }

  static void abortAsUnsafe(EngineContext ctx, MonitoredMaster master, String why) {
    abort(ctx, master, EventName.ABORT_UNSAFE, why);
    master.candidacy.lackedReplica(ctx.now);
  }

  /** Aborts a failover whose pause has expired, and undoes the promotion. */
  static void undo(EngineContext ctx, MonitoredMaster master) {
    if (master.failover() instanceof AwaitingPromotion a && a.chosen().link.canSend(1)) {
      RoleCommands.replicaOf(ctx, master, a.chosen(), master.node());
    }
    abort(
        ctx,
        master,
        EventName.ABORT_MASTER_TIMEOUT,
        "the pause of writes expired before the promotion was confirmed");
  }

  /** Resumes writes after an attempt has failed, and tells the client that waits for it. */
  static void report(EngineContext ctx, MonitoredMaster master, FailoverReason reason, String why) {
    WritePause.lift(master);
    if (reason.mustCatchUp()) {
      master.candidacy.reset(); // No backoff if the master fails now.
    }
    if (reason.requestId() != FailoverReason.NO_CLIENT) {
      ctx.answer(
          reason.requestId(),
          reason instanceof SwitchoverRequest
              ? new EngineReply.Refused("ABORTED " + why + "; " + outlook(master))
              : cannotPause(why));
    }
    if (reason instanceof SwitchoverRequest) {
      announceSwitchoverAbort(master, why);
    }
  }

  private static String outlook(MonitoredMaster master) {
    if (isUnreachable(master)) {
      return "the master does not answer";
    }
    return ServerViews.awaitsTerm(master)
        ? "the master confirms no write until it is elected again"
        : "the master still accepts writes";
  }

  /** The reply to a coordinated failover that has failed. */
  static EngineReply cannotPause(String why) {
    return new EngineReply.Refused("NOGOODPRIMARY Primary cannot pause writes: " + why);
  }

  /** Reports an attempt that a newer configuration or a reset has ended, before anything starts. */
  public static void reportInterruption(EngineContext ctx, MonitoredMaster master) {
    if (master.failover() instanceof Failover.Idle idle && idle.interrupted().isPresent()) {
      master.advance(idle.reported());
      report(ctx, master, idle.interrupted().get(), "another failover or a reset interrupted it");
    }
  }

  /** The master is being removed. */
  public static void cancel(EngineContext ctx, MonitoredMaster master) {
    reportInterruption(ctx, master);
    master
        .activeFailover()
        .ifPresent(
            stage -> report(ctx, master, stage.reason(), "the master is no longer monitored"));
  }

  static void announceSwitchoverAbort(MonitoredMaster master, String why) {
    master.events.publish(EventName.SWITCHOVER_ABORT, " reason=" + TextValidator.quoted(why));
  }

  static boolean isUnreachable(MonitoredMaster master) {
    return master.isDown() || !master.node().link.canSend(1);
  }
}
