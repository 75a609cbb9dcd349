package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.Link;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Comparator;

/**
 * Whose turn it is to stand for election. Candidates start some milliseconds apart, so that the
 * first has most votes before the third begins. Where many primaries are down, or votes were split,
 * a vote is given the time that it takes there.
 */
final class ElectionStagger {

  private static final long TURN_MILLIS = 15;
  private static final long TURN_AFTER_SPLIT_MILLIS = 40;
  private static final long SAVES_IN_TURN = 3;
  private static final long RESTS_IN_TURN = 6;
  private static final long LONGEST_TURNS_MILLIS = 4_000;

  private ElectionStagger() {}

  /**
   * For how long others are let go first. Everybody knows whose turn it is, which is another one's
   * for each primary. The next does not wait for long in a plain case: the first may find the
   * primary down later, or not at all.
   */
  static long othersFirst(Context ctx, WatchedPrimary primary) {
    Comparator<String> order = order(primary.name);
    long before =
        primary.peerStates().stream()
            .filter(o -> o.peer.isOurKind && mayStand(o))
            .filter(o -> order.compare(o.peer.runId, ctx.myId) < 0)
            .count();
    long turn = Math.max(turnMillis(ctx, primary), RESTS_IN_TURN * primary.restMillis());
    return Math.min(LONGEST_TURNS_MILLIS, before * turn);
  }

  /** A connection that is being made anew, as in a storm, does not mean that nobody is there. */
  private static boolean mayStand(PeerState peerState) {
    Link link = peerState.peer.link;
    return link.isOpen() || (!peerState.isDown() && !link.isRefused());
  }

  private static long turnMillis(Context ctx, WatchedPrimary primary) {
    long many = ctx.throttle.voteMillis();
    int splits = primary.candidacy.splits();
    if (splits == 0) {
      return Math.max(TURN_MILLIS, many);
    }
    long saves = SAVES_IN_TURN * ctx.durability.saveMillis();
    long vote = Math.max(TURN_AFTER_SPLIT_MILLIS, Math.max(saves, many));
    return vote << Math.min(splits - 1, 3);
  }

  private static Comparator<String> order(String primaryName) {
    int seed = 31 * primaryName.hashCode();
    return Comparator.<String>comparingInt(id -> (seed + id.hashCode()) * 0x9E3779B9)
        .thenComparing(Comparator.naturalOrder());
  }
}
