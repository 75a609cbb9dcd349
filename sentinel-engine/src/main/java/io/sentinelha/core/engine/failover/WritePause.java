package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Keeps the master of a planned failover paused until it is demoted, or the attempt ends. */
public record WritePause(EngineContext ctx, MonitoredMaster master) {

  long millis() {
    return PrimarySettings.writePauseMillis(master.settings().downAfterMillis());
  }

  /** Lifts a pause that no attempt needs any more, and renews the one that an attempt does. */
  public void run() {
    if (master.isIdle() || (master.failover() instanceof Reconfiguring r && r.formerDemoted())) {
      lift();
    } else if (master.hasDrained()
        && !hasExpired()
        && ctx.isDue(master.node().drainedAt + millis() / 2)) {
      send(false);
    }
  }

  /** With {@code mustFollow}, the request fails if the master would reject REPLICAOF later. */
  void send(boolean mustFollow) {
    DataNode node = master.node();
    node.drainedAt = ctx.now;
    if (node.link.canSend(1)) {
      node.send(new LinkRequest.PauseWrites(millis(), false, mustFollow));
    }
  }

  /** Whether a pause that was sent at that moment is still in effect. */
  boolean holdsSince(long moment) {
    return master.node().link.isOpen() && ctx.now < moment + millis();
  }

  /**
   * Whether the pause expired while this supervisor was stalled, and the promotion can still be
   * undone. The master may have accepted writes that the replica lacks.
   */
  boolean hasExpired() {
    return master.failover() instanceof Failover.Abortable stage
        && (stage.reason().mustCatchUp() || protectsMaster(stage.reason()))
        && master.hasDrained()
        && master.protocol().reliesOnPause()
        && ctx.now >= master.node().drainedAt + millis();
  }

  /**
   * Whether a forced failover must keep a paused master rather than lose its writes. It need not if
   * an operator has named the copy to keep, or if it ends an outage. Without an offset nothing
   * shows a loss, and a view change has its own proof.
   */
  boolean protectsMaster(FailoverReason reason) {
    return reason instanceof FailoverReason.Forced
        && reason.keep().isEmpty()
        && !master.isUnusable()
        && master.node().info().hasOffset()
        && master.protocol().reliesOnPause();
  }

  /** Resumes writes, also on a node that a peer has replaced meanwhile. */
  void lift() {
    lift(master.node());
    master.replicas().forEach(this::lift);
  }

  private void lift(DataNode node) {
    if (node.isDrained() && node.link.canSend(1)) {
      node.send(new LinkRequest.PauseWrites(0, false));
    }
    node.drainedAt = EngineTime.NEVER;
  }
}
