package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.WriteDrain.CatchingUp;
import io.sentinelha.core.engine.model.WriteDrain.Pausing;
import io.sentinelha.core.engine.model.WriteDrain.Promoting;

/** Sends and lifts the pause of the master's writes in a planned failover. */
final class WritePause {

  private WritePause() {}

  static long millis(MonitoredMaster master) {
    return PrimarySettings.writePauseMillis(master.settings.downAfterMillis());
  }

  static void pause(EngineContext ctx, MonitoredMaster master, DataNode node, long millis) {
    if (node.link.canSend(1)) {
      boolean mustFollow =
          master.drain() instanceof Pausing pausing && mustLoseNothing(master, pausing);
      master.send(node, new LinkRequest.PauseWrites(millis, false, mustFollow));
    }
  }

  static boolean mustLoseNothing(MonitoredMaster master, Pausing pausing) {
    return pausing.requestId() != 0 || master.failover().planned().isPresent();
  }

  /**
   * Whether a switchover's pause expired while this supervisor was stalled, and the promotion can
   * still be undone. The master may have accepted writes that the replica lacks.
   */
  static boolean hasExpired(EngineContext ctx, MonitoredMaster master) {
    return master.failover().planned().isPresent()
        && ServerViews.mode(master) == ServerViews.Mode.NONE
        && !(master.failover() instanceof Reconfiguring)
        && master.drain() instanceof Promoting promoting
        && ctx.now >= promoting.pausedAt() + millis(master);
  }

  /** Resumes writes, in any stage. */
  static void stop(EngineContext ctx, MonitoredMaster master) {
    if (master.drain() instanceof Pausing pausing) {
      end(ctx, master, pausing.from());
    } else if (master.drain() instanceof CatchingUp waiting) {
      end(ctx, master, waiting.from());
    } else if (master.drain() instanceof Promoting promoting) {
      end(ctx, master, promoting.from());
    } else {
      master.endDrain();
    }
  }

  static void end(EngineContext ctx, MonitoredMaster master, DataNode from) {
    master.endDrain();
    pause(ctx, master, from, 0);
  }
}
