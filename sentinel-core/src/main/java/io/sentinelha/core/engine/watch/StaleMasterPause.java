package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Ballot;

/**
 * Pauses writes on a former master that comes back. Those writes would be lost when it becomes a
 * replica, and REPLICAOF must wait longer for a majority to confirm the configuration.
 */
final class StaleMasterPause {

  private static final long PAUSE_MILLIS = 3_000;

  private StaleMasterPause() {}

  /** Starts or renews the pause on a replica that reports the master role. */
  static void raise(Context ctx, WatchedPrimary primary, DataNode node) {
    boolean due = Times.passed(ctx.now, node.pausedUntil() - PAUSE_MILLIS, PAUSE_MILLIS / 2);
    if (due && isOutdated(ctx, primary, node) && node.link.canSend(1)) {
      boolean isFirst = node.pausedUntil() == Times.NEVER;
      node.pauseUntil(ctx.now + PAUSE_MILLIS);
      boolean cuts = isFirst && primary.peersAhead() == 0; // Disconnect its clients only once.
      node.link.send(
          ctx, new Request.PauseWrites(PAUSE_MILLIS, cuts), primary.settings.renamedCommands());
      if (isFirst) {
        ctx.announce(Notices.node(Level.WARNING, "+fence", primary, node));
      }
    }
  }

  /**
   * Whether the node came back as a stale master. This supervisor may itself have been partitioned,
   * so a majority must have confirmed the configuration since the node went down.
   */
  private static boolean isOutdated(Context ctx, WatchedPrimary primary, DataNode node) {
    if (!node.role().returnedInRole()
        || node.health().lastDownAt() == Times.NEVER
        || node.task().beingPromoted()
        || primary.isDown()
        || !primary.isIdle()) {
      return false;
    }
    long confirming =
        1
            + primary.peerStates().stream()
                .filter(o -> !o.isDown() && ctx.isVoter(o.peer.runId))
                .filter(o -> o.heardAt > node.health().lastDownAt())
                .filter(o -> o.configEpoch.equals(primary.configEpoch))
                .count();
    return primary.voters() > 1 && confirming >= Ballot.majority(primary.voters());
  }

  /** Ends the pause: the node is a replica now, or is the master after all. */
  static void lower(Context ctx, WatchedPrimary primary, DataNode node) {
    if (node.pausedUntil() != Times.NEVER && node.link.canSend(1)) {
      node.pauseUntil(Times.NEVER);
      node.link.send(ctx, new Request.PauseWrites(0, false), primary.settings.renamedCommands());
    }
  }
}
