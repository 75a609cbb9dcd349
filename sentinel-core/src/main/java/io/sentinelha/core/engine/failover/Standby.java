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
 * Lets the voters of a {@link Switchover} recover if its leader fails midway. The pause of writes
 * then expires, and writes that the old master accepts afterwards must not be discarded.
 *
 * <ul>
 *   <li>If no new master was announced, the leader may have saved one and would announce it after a
 *       restart. A voter re-elects the current master, which supersedes that address.
 *   <li>If the new master was announced but the old one was not demoted, a voter demotes it.
 * </ul>
 *
 * <p>A lossless group of bundled servers needs neither, since the old master cannot confirm writes.
 */
public final class Standby {

  private static final long LOOK_MILLIS = 100;

  /** A working leader has demoted the old master by then. */
  private static final long FINISH_MILLIS = 400;

  /** A switchover without a result after this time was aborted. */
  private static final long LONGEST_MILLIS = 30_000;

  private Standby() {}

  /** This supervisor voted for the failover of a master that it sees as up. */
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
   * Whether the leader was stalled for so long that its voters may have re-elected the old master.
   * It then demotes that master only after a majority has adopted the new address.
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

  /**
   * Triggers before the pause expires, staggered by id so that only one voter starts an election.
   */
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
      node.wantInfo(); // The leader may have got further than it announced.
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
