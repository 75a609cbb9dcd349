package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.SwitchoverVote;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the voters of a {@link Switchover} do when its leader is lost in the middle. The pause of
 * writes ends by itself, and what the old primary takes from then on must not be thrown away.
 *
 * <ul>
 *   <li>No new address was heard of: the leader may have one on its disk, and would tell it when it
 *       is back. The present primary is elected anew, which makes that address outdated.
 *   <li>The new address was heard of, but the old primary was not told: a voter tells it.
 * </ul>
 *
 * <p>A lossless group of bundled servers needs neither: there the old primary cannot confirm a
 * write.
 */
public final class Standby {

  private static final long LOOK_MILLIS = 100;

  /** A leader that works has told the old primary by then. */
  private static final long FINISH_MILLIS = 400;

  /** A switchover that nothing was heard of for so long was given up. */
  private static final long LONGEST_MILLIS = 30_000;

  private Standby() {}

  /** This supervisor voted for the failover of a primary that it finds well. */
  static void begin(WatchedPrimary primary, String leader, Epoch epoch) {
    if (ServerViews.mode(primary) == ServerViews.Mode.NONE) {
      primary.beginStandby(leader, epoch);
    }
  }

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (primary.standby().isEmpty()) {
      return;
    }
    SwitchoverVote vote = primary.standby().get();
    boolean isOutdated =
        !primary.votes.epoch().equals(vote.epoch())
            || primary.configEpoch.isAfter(vote.epoch())
            || ctx.now > primary.votedAt + LONGEST_MILLIS;
    if (isOutdated) {
      primary.endStandby();
      return;
    }
    deadline.at(ctx.now + LOOK_MILLIS);
    if (!primary.isIdle() || primary.isDown()) {
      return;
    }
    if (primary.configEpoch.equals(vote.epoch())) {
      finish(ctx, primary, vote);
    } else if (isLeaderLost(ctx, primary, vote)) {
      undo(ctx, primary);
    }
  }

  /**
   * For the leader: whether it was held up for so long that its voters may have kept the old
   * primary. That one is then left alone until a majority has taken the new address.
   */
  static boolean mayHaveUndone(Context ctx, WatchedPrimary primary, Failover.Reconfiguring stage) {
    boolean isInTime =
        primary.votes.epoch().equals(stage.epoch())
            && ctx.now <= primary.votedAt + PlannedFailover.pauseMillis(primary) / 2;
    if (primary.failover().switchover().isEmpty() || isInTime) {
      return false;
    }
    long knowing =
        primary.peerStates().stream()
            .filter(o -> !o.peer.isOurKind || o.configEpoch.equals(stage.epoch()))
            .count();
    return 1 + knowing < Ballot.majority(primary.voters());
  }

  /** Before the pause is over; the voters notice one after the other, so that one stands. */
  private static boolean isLeaderLost(Context ctx, WatchedPrimary primary, SwitchoverVote vote) {
    long before =
        primary.peerStates().stream()
            .map(peerState -> peerState.peer.runId)
            .filter(id -> !id.equals(vote.leader()) && id.compareTo(ctx.myId) < 0)
            .count();
    return primary
        .peerState(vote.leader())
        .map(peerState -> peerState.peer.link)
        .filter(link -> link.isSilent())
        .filter(
            link -> {
              long patience = PlannedFailover.pauseMillis(primary) / 2 + 2 * LOOK_MILLIS * before;
              return Math.min(link.silence(ctx.now), ctx.now - primary.votedAt) > patience;
            })
        .isPresent();
  }

  private static void undo(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    if (!node.hasInfoSince(ctx.now, LOOK_MILLIS)) {
      node.wantInfo(); // The leader may have come further than it could tell.
    } else if (node.role().reported() == Role.PRIMARY && ctx.mayLead()) {
      Affirmation.stand(ctx, primary);
    }
  }

  private static void finish(Context ctx, WatchedPrimary primary, SwitchoverVote vote) {
    Optional<DataNode> found = primary.replica(vote.from());
    if (found.isEmpty() || found.get().isDown() || hasFollowed(primary, found.get())) {
      primary.endStandby();
      return;
    }
    DataNode former = found.get();
    long due = primary.movedAt + FINISH_MILLIS;
    if (ctx.now < due) {
      return;
    }
    if (former.info().receivedAt() < due || primary.node().info().receivedAt() < due) {
      Stream.of(former, primary.node())
          .filter(n -> n.info().receivedAt() < due)
          .forEach(DataNode::wantInfo);
    } else if (primary.node().role().reported() == Role.PRIMARY && former.link.canSend(1)) {
      primary.endStandby();
      Repointing.point(ctx, primary, former, primary.node().address);
      ctx.announce(Notices.node(Level.NOTICE, "+convert-to-slave", primary, former));
    }
  }

  private static boolean hasFollowed(WatchedPrimary primary, DataNode former) {
    return former.info().receivedAt() > primary.movedAt && former.role().reported() == Role.REPLICA;
  }
}
