package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Keeps the master of a planned failover paused until it is demoted, or the attempt ends. */
public final class WritePause {

  private WritePause() {}

  static long millis(MonitoredMaster master) {
    return PrimarySettings.writePauseMillis(master.settings().downAfterMillis());
  }

  /** Lifts a pause that no attempt needs any more, and renews the one that an attempt does. */
  public static void run(EngineContext ctx, MonitoredMaster master) {
    if (master.isIdle() || (master.failover() instanceof Reconfiguring r && r.formerDemoted())) {
      lift(master);
    } else if (master.hasDrained()
        && !hasExpired(ctx, master)
        && ctx.isDue(master.node().drainedAt + millis(master) / 2)) {
      send(ctx, master, false);
    }
  }

  /** With {@code mustFollow}, the request fails if the master would reject REPLICAOF later. */
  static void send(EngineContext ctx, MonitoredMaster master, boolean mustFollow) {
    DataNode node = master.node();
    node.drainedAt = ctx.now;
    if (node.link.canSend(1)) {
      node.send(new LinkRequest.PauseWrites(millis(master), false, mustFollow));
    }
  }

  /**
   * Whether the pause expired while this supervisor was stalled, and the promotion can still be
   * undone. The master may have accepted writes that the replica lacks.
   */
  static boolean hasExpired(EngineContext ctx, MonitoredMaster master) {
    return master.failover() instanceof Failover.Abortable stage
        && stage.reason().mustCatchUp()
        && master.hasDrained()
        && !Fencing.changesViews(master)
        && ctx.now >= master.node().drainedAt + millis(master);
  }

  /** Resumes writes, also on a node that a peer has replaced meanwhile. */
  static void lift(MonitoredMaster master) {
    lift(master, master.node());
    master.replicas().forEach(replica -> lift(master, replica));
  }

  private static void lift(MonitoredMaster master, DataNode node) {
    if (node.isDrained() && node.link.canSend(1)) {
      node.send(new LinkRequest.PauseWrites(0, false));
    }
    node.drainedAt = EngineTime.NEVER;
  }
}
