package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover.Draining;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.GroupProxies.Advance;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ProxyHold.Stage;
import java.util.List;

/**
 * Lets proxies connect subscribers to a switchover's target while clients are still served. That
 * only saves time in the hold, or a disconnect, so the switchover goes on if a proxy does not
 * finish.
 */
record ProxyPreparation(EngineContext ctx, MonitoredMaster master) {
  private static final long LONGEST_MILLIS = 5_000;

  /** The wait for a proxy that makes no progress. */
  private static final long STALL_MILLIS = 1_000;

  /** The part of a switchover's timeout that is never spent here. */
  private static final long RESERVED_MILLIS = 1_000;

  /** Whether the proxies may be asked to hold. The first call names the target to them. */
  boolean isOver(Draining stage) {
    if (master.proxies.progress.isEmpty()
        || master.isDown()
        || !new ProxyCoordinator(ctx, master).isOptional()) {
      return true;
    }
    SwitchoverRequest request = stage.switchover().orElseThrow();
    if (master.proxies.hold.isPresent()) {
      boolean isMoving = master.proxies.hold.get().stage() == Stage.MOVING;
      if (isMoving) {
        awaitLastMove(request);
      }
      return !isMoving;
    }
    long epoch = stage.epoch().value();
    // The drain may take the other half.
    long until =
        stage.since()
            + Math.min(LONGEST_MILLIS, (request.until() - stage.since() - RESERVED_MILLIS) / 2);
    List<Advance> pending =
        master.proxies.progress.values().stream()
            .filter(p -> p.progress().wantsToPrepare() && p.progress().preparedEpoch() != epoch)
            .toList();
    if (pending.isEmpty() || ctx.isDue(until)) {
      return true;
    }
    PreparedTarget prepared = new PreparedTarget(ctx, master);
    if (prepared.target().isEmpty()) {
      new Assessor(ctx, master).switchoverTarget().ifPresent(node -> prepared.begin(epoch, node));
    }
    long advancedAt =
        pending.stream().mapToLong(Advance::at).reduce(master.proxies.targetSince, Math::max);
    return prepared.target().isEmpty() || ctx.isDue(advancedAt + STALL_MILLIS);
  }

  /** A new hold would stop all clients until the last switchover's subscribers have moved. */
  private void awaitLastMove(SwitchoverRequest request) {
    if (ctx.isDue(request.until() - Math.min(RESERVED_MILLIS, request.millis() / 2))) {
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_MASTER_TIMEOUT,
              "the proxies are still moving the subscribers of the last switchover");
    } else {
      ctx.wakeAt(ctx.now + Timings.DECISION_POLL);
    }
  }
}
