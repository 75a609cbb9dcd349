package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Ballot;

/**
 * Keeps writes from a former primary that comes back. It will follow the present one, and throw
 * away what it took meanwhile; that order waits until a majority has confirmed the configuration,
 * but the writes do not.
 */
final class StaleMasterPause {

  private static final long PAUSE_MILLIS = 3_000;

  private StaleMasterPause() {}

  /** A node that is to be a replica says that it is a primary. */
  static void raise(Context ctx, WatchedPrimary primary, DataNode node) {
    boolean due = Times.passed(ctx.now, node.pausedUntil() - PAUSE_MILLIS, PAUSE_MILLIS / 2);
    if (due && isOutdated(ctx, primary, node) && node.link.canSend(1)) {
      boolean isFirst = node.pausedUntil() == Times.NEVER;
      node.pauseUntil(ctx.now + PAUSE_MILLIS);
      boolean cuts = isFirst && comesFirst(ctx, primary); // Once, not by everybody.
      node.link.send(
          ctx, new Request.PauseWrites(PAUSE_MILLIS, cuts), primary.settings.renamedCommands());
      if (isFirst) {
        ctx.announce(Notices.node(Level.WARNING, "+fence", primary, node));
      }
    }
  }

  /**
   * Whether it came back as what it was before others took its place. Who was cut off itself may be
   * the one who is outdated: so a majority must have said since the node was lost that the present
   * configuration is the newest.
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

  private static boolean comesFirst(Context ctx, WatchedPrimary primary) {
    return primary.peerStates().stream()
        .filter(o -> !o.isDown())
        .map((PeerState o) -> o.peer.runId)
        .noneMatch(id -> id.compareTo(ctx.myId) < 0);
  }

  /** It follows, or is the primary after all. */
  static void lower(Context ctx, WatchedPrimary primary, DataNode node) {
    if (node.pausedUntil() != Times.NEVER && node.link.canSend(1)) {
      node.pauseUntil(Times.NEVER);
      node.link.send(ctx, new Request.PauseWrites(0, false), primary.settings.renamedCommands());
    }
  }
}
