package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NoticeFactory;
import io.sentinelha.quorum.Ballot;

/**
 * Pauses writes on a former master that comes back. Those writes would be lost when it becomes a
 * replica, and REPLICAOF must wait longer for a majority to confirm the configuration.
 */
final class StaleMasterPause {

  private static final long PAUSE_MILLIS = 3_000;

  private StaleMasterPause() {}

  /** Starts or renews the pause on a replica that reports the master role. */
  static void pause(EngineContext ctx, MonitoredMaster master, DataNode node) {
    boolean due = EngineTime.passed(ctx.now, node.pausedUntil() - PAUSE_MILLIS, PAUSE_MILLIS / 2);
    if (due && isOutdated(ctx, master, node) && node.link.canSend(1)) {
      boolean isFirst = node.pausedUntil() == EngineTime.NEVER;
      node.pauseUntil(ctx.now + PAUSE_MILLIS);
      boolean disconnectsClients =
          isFirst && master.peersAhead() == 0; // Disconnect its clients only once.
      node.link.send(
          ctx,
          new LinkRequest.PauseWrites(PAUSE_MILLIS, disconnectsClients),
          master.settings.renamedCommands());
      if (isFirst) {
        ctx.announce(NoticeFactory.node(Level.WARNING, "+fence", master, node));
      }
    }
  }

  /**
   * Whether the node came back as a stale master. This supervisor may itself have been partitioned,
   * so a majority must have confirmed the configuration since the node went down.
   */
  private static boolean isOutdated(EngineContext ctx, MonitoredMaster master, DataNode node) {
    if (!node.role().returnedInRole()
        || node.health().lastDownAt() == EngineTime.NEVER
        || node.task().beingPromoted()
        || master.isDown()
        || !master.isIdle()) {
      return false;
    }
    long confirming =
        1
            + master.peerStates().stream()
                .filter(o -> !o.isDown() && ctx.isVoter(o.peer.runId))
                .filter(o -> o.lastHelloAt > node.health().lastDownAt())
                .filter(o -> o.configEpoch.equals(master.configEpoch))
                .count();
    return master.voters() > 1 && confirming >= Ballot.majority(master.voters());
  }

  /** Ends the pause: the node is a replica now, or is the master after all. */
  static void resume(EngineContext ctx, MonitoredMaster master, DataNode node) {
    if (node.pausedUntil() != EngineTime.NEVER && node.link.canSend(1)) {
      node.pauseUntil(EngineTime.NEVER);
      node.link.send(ctx, new LinkRequest.PauseWrites(0, false), master.settings.renamedCommands());
    }
  }
}
