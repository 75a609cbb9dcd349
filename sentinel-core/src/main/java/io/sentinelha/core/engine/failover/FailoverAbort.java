package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** Ends an attempt that has failed, resumes writes, and tells the client that waits for it. */
final class FailoverAbort {

  private FailoverAbort() {}

  static void abort(EngineContext ctx, MonitoredMaster master, EventName event, String why) {
    master.events.publish(event);
    master.nodes().forEach(node -> node.beingPromoted(false));
    Optional<SwitchoverRequest> switchover = master.abortFailover();
    master.observer.aborted(why);
    master.candidacy.failed(ctx, master.settings.failoverTimeoutMillis());
    switchoverFailed(ctx, master, switchover, why);
  }

  static void abortAsUnsafe(EngineContext ctx, MonitoredMaster master, String why) {
    abort(ctx, master, EventName.ABORT_UNSAFE, why);
    master.candidacy.lackedReplica(ctx.now);
  }

  /** Aborts a switchover whose pause has expired, and undoes the promotion. */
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

  /** If the failover that has ended was a switchover, resumes writes and reports the failure. */
  static void switchoverFailed(
      EngineContext ctx, MonitoredMaster master, Optional<SwitchoverRequest> ended, String why) {
    if (ended.isPresent()) {
      long requestId = ended.get().requestId();
      WritePause.stop(ctx, master);
      master.candidacy.reset(); // No backoff if the master fails now.
      if (requestId != 0) {
        String since =
            isUnreachable(master)
                ? "the master does not answer"
                : ServerViews.awaitsTerm(master)
                    ? "the master confirms no write until it is elected again"
                    : "the master still accepts writes";
        ctx.answer(requestId, new EngineReply.Refused("ABORTED " + why + "; " + since));
      }
      announceSwitchoverAbort(ctx, master, why);
    }
  }

  static void announceSwitchoverAbort(EngineContext ctx, MonitoredMaster master, String why) {
    master.events.publish(EventName.SWITCHOVER_ABORT, " reason=" + TextValidator.quoted(why));
  }

  static boolean isUnreachable(MonitoredMaster master) {
    return master.isDown() || !master.node().link.canSend(1);
  }
}
