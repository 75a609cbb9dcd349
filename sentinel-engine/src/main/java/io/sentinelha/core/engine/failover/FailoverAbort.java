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
public record FailoverAbort(EngineContext ctx, MonitoredMaster master) {

  public void abort(EventName event, String why) {
    master.events.publish(event);
    end(why);
  }

  /** The operator may have had the reply already, so the event carries the reason. */
  void keepMaster(EventName event, String why) {
    master.events.publish(event, " reason=" + TextValidator.quoted(why));
    end(why);
    master.electionTimer.reset(); // No backoff if the master fails now.
  }

  private void end(String why) {
    FailoverReason reason = master.abortFailover();
    master.observer.aborted(why);
    master.electionTimer.failed(ctx, master.settings().failoverTimeoutMillis());
    report(reason, why);
  }

  public void abortAsUnsafe(String why) {
    abort(EventName.ABORT_UNSAFE, why);
    master.electionTimer.lackedReplica(ctx.now);
  }

  /** Aborts a failover whose pause has expired, and undoes the promotion. */
  void undo() {
    if (master.failover() instanceof AwaitingPromotion a && a.chosen().link.canSend(1)) {
      new RoleCommands(ctx, master).replicaOf(a.chosen(), master.node());
    }
    abort(
        EventName.ABORT_MASTER_TIMEOUT,
        "the pause of writes expired before the promotion was confirmed");
  }

  /** Resumes writes after an attempt has failed, and tells the client that waits for it. */
  public void report(FailoverReason reason, String why) {
    new WritePause(ctx, master).lift();
    if (reason.mustCatchUp()) {
      master.electionTimer.reset(); // No backoff if the master fails now.
    }
    if (reason.requestId() != FailoverReason.NO_CLIENT) {
      ctx.answer(
          reason.requestId(),
          reason instanceof SwitchoverRequest
              ? new EngineReply.Refused("ABORTED " + why + "; " + outlook())
              : cannotPause(why));
    }
    if (reason instanceof SwitchoverRequest) {
      announceSwitchoverAbort(why);
    }
  }

  private String outlook() {
    if (isUnreachable()) {
      return "the master does not answer";
    }
    return master.protocol().needsTerm() && !master.protocol().leadsTerm()
        ? "the master confirms no write until it is elected again"
        : "the master still accepts writes";
  }

  /** The reply to a coordinated failover that has failed. */
  static EngineReply cannotPause(String why) {
    return new EngineReply.Refused("NOGOODPRIMARY Primary cannot pause writes: " + why);
  }

  /** Reports an attempt that a newer configuration or a reset has ended, before anything starts. */
  public void reportInterruption() {
    if (master.failover() instanceof Failover.Idle idle && idle.interrupted().isPresent()) {
      master.advance(idle.reported());
      report(idle.interrupted().get(), "another failover or a reset interrupted it");
    }
  }

  /** The master is being removed. */
  public void cancel() {
    reportInterruption();
    master
        .activeFailover()
        .ifPresent(stage -> report(stage.reason(), "the master is no longer monitored"));
  }

  void announceSwitchoverAbort(String why) {
    master.events.publish(EventName.SWITCHOVER_ABORT, " reason=" + TextValidator.quoted(why));
  }

  public boolean isUnreachable() {
    return master.isDown() || !master.node().link.canSend(1);
  }
}
