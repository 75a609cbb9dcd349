package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.EventLoopLag;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.IsolatedMaster;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Link;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.DownCount;
import java.util.Optional;

/**
 * Failure detection: marks nodes and peers as subjectively down, and a master as objectively down
 * once the quorum agrees.
 */
public final class DownDetection {

  /** A peer's down report is valid for this many ask periods. */
  private static final int WORD_VALID_PERIODS = 5;

  private static final int INFOS_AS_REPLICA = 2;
  private static final int MOST_ASKED_EARLY = 100;

  /** A confirmed master must report the replica role twice, and this long, before it is down. */
  private static final long ROLE_CONFIRMED_MILLIS = 1_000;

  private DownDetection() {}

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    for (DataNode node : primary.nodes()) {
      judge(ctx, primary, node, deadline);
    }
    for (PeerState peerState : primary.peerStates()) {
      judge(ctx, primary, peerState, deadline);
    }
    count(ctx, primary, deadline);
  }

  private static void judge(
      Context ctx, WatchedPrimary primary, DataNode node, NextDeadline deadline) {
    Optional<Cause> cause = whyDown(ctx, primary, node, deadline);
    boolean down = cause.isPresent();
    if (down && !node.isDown()) {
      node.wentDown(ctx.now);
      if (cause.get() == Cause.ISOLATED) { // Explains +sdown for a master that answers pings.
        ctx.announce(Notices.primary(Level.WARNING, "+master-isolated", primary));
      }
      ctx.announce(Notices.node(Level.WARNING, "+sdown", primary, node));
      if (node == primary.node()) {
        cause.ifPresent(primary.observer::down);
        ctx.throttle.oneMore();
        onPrimaryDown(primary);
      }
    } else if (!down && node.isDown()) {
      node.cameBack(ctx.now);
      if (node == primary.node()) {
        primary.candidacy.crisisOver();
        primary.observer.up();
      }
      ctx.announce(Notices.node(Level.WARNING, "-sdown", primary, node));
    }
  }

  /**
   * Queries the peers at once and refreshes the replicas' INFO for the selection. With hundreds of
   * replicas only a candidate does that, or the traffic would delay the agreement.
   */
  private static void onPrimaryDown(WatchedPrimary primary) {
    primary.peerStates().forEach(PeerState::wantAsk);
    if (primary.replicas().size() <= MOST_ASKED_EARLY) {
      primary.replicas().forEach(DataNode::wantInfo);
    }
  }

  private static Optional<Cause> whyDown(
      Context ctx, WatchedPrimary primary, DataNode node, NextDeadline deadline) {
    PrimarySettings settings = primary.settings;
    long downAfter = settings.downAfterMillis();
    if (isSilent(ctx, node.link, downAfter, node.isDown(), deadline)) {
      return Optional.of(Cause.SILENCE);
    }
    if (node != primary.node()) {
      return Optional.empty();
    }
    if (isRefused(node, settings)) {
      return Optional.of(Cause.REFUSED);
    }
    boolean isReplaced = primary.failover() instanceof Failover.Reconfiguring;
    if (!isReplaced && actsAsReplica(ctx, node, downAfter, deadline)) {
      return Optional.of(Cause.ACTS_AS_REPLICA);
    }
    if (cameBackEmpty(primary) || node.restartTracker.lost(primary).isPresent()) {
      return Optional.of(Cause.CAME_BACK_EMPTY);
    }
    if (IsolatedMaster.needsFailover(ctx, primary)) {
      return Optional.of(Cause.ISOLATED);
    }
    return restartTakesTooLong(ctx, node, settings, deadline)
        ? Optional.of(Cause.RESTART_TOO_LONG)
        : Optional.empty();
  }

  /**
   * Whether a valid reply is overdue, not counting this supervisor's own lag. A node that is down
   * stays down until it replies, whatever the lag.
   */
  private static boolean isSilent(
      Context ctx, Link link, long downAfter, boolean wasDown, NextDeadline deadline) {
    if (!link.isSilent()) {
      return false;
    }
    long lag = wasDown ? 0 : ctx.loopLag.lag(ctx.now);
    if (link.silence(ctx.now - lag) > downAfter) {
      return true;
    }
    long due = ctx.now - link.silence(ctx.now) + downAfter + 1;
    deadline.at(lag > 0 ? Math.max(due, ctx.now + EventLoopLag.REPORT_MILLIS) : due);
    return false;
  }

  private static boolean isRefused(DataNode node, PrimarySettings settings) {
    long period = settings.refusedDownAfterMillis();
    return period > 0 && node.link.refusedMillis() >= period;
  }

  /**
   * Whether the master has been turned into a replica. If it was seen as a master, this is accepted
   * quickly, since writes fail meanwhile. Otherwise the configuration may be outdated, so there is
   * time for a newer one to arrive.
   */
  private static boolean actsAsReplica(
      Context ctx, DataNode node, long downAfter, NextDeadline deadline) {
    if (node.role().reported() != Role.REPLICA) {
      return false;
    }
    long infoPeriod = ctx.tuning.of(Period.INFO_PERIOD);
    long wait =
        node.role().hasLed()
            ? ROLE_CONFIRMED_MILLIS
            : downAfter + INFOS_AS_REPLICA * infoPeriod + 1;
    return deadline.due(ctx.now, node.role().since() + wait)
        && node.info().receivedAt() > node.role().since();
  }

  /**
   * Whether the master restarted without data that its replicas have: all reachable replicas refuse
   * to sync from an empty master, or one reports that the master lost writes. They report this
   * until they sync again or an operator sends REPLICAOF.
   */
  private static boolean cameBackEmpty(WatchedPrimary primary) {
    if (primary.replicas().stream()
        .anyMatch(r -> r.info().keepsMore() && !r.isDown() && r.followsPrimary())) {
      return true;
    }
    boolean refused = false;
    for (DataNode replica : primary.replicas()) {
      boolean reachable = !replica.isDown() && replica.link.view().connected();

      if (reachable && replica.isReplicaOfPrimary()) {
        if (!replica.info().refusesEmpty()) {
          return false;
        }
        refused = true;
      }
    }
    // A replica that was unreachable may still report an old refusal.
    return refused
        && !(primary.node().info().isLongUp() && primary.node().info().keys().orElse(0) > 0);
  }

  private static boolean restartTakesTooLong(
      Context ctx, DataNode node, PrimarySettings settings, NextDeadline deadline) {
    return settings.rebootDownAfterMillis() > 0
        && node.health().restartedAt() != Times.NEVER
        && deadline.due(
            ctx.now, node.health().restartedAt() + settings.rebootDownAfterMillis() + 1);
  }

  private static void judge(
      Context ctx, WatchedPrimary primary, PeerState peerState, NextDeadline deadline) {
    long downAfter = primary.settings.downAfterMillis();
    boolean down = isSilent(ctx, peerState.peer.link, downAfter, peerState.isDown(), deadline);
    if (down != peerState.isDown()) {
      peerState.downSince = down ? ctx.now : Times.NEVER;
      String event = down ? "+sdown" : "-sdown";
      ctx.announce(Notices.peer(Level.WARNING, event, primary, peerState.peer));
    }
  }

  private static void count(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    long valid = WORD_VALID_PERIODS * ctx.tuning.of(Period.ASK_PERIOD);
    int agreeing = 0;
    for (PeerState peerState : primary.peerStates()) {
      if (peerState.saysDown(ctx.now, valid, deadline) && ctx.isVoter(peerState.peer.runId)) {
        agreeing++;
      }
    }
    DownCount count = DownCount.of(primary.isDown(), agreeing, primary.settings.quorum());
    if (count.reached() && !primary.isObjectivelyDown()) {
      primary.objectivelyDownSince = ctx.now;
      primary.observer.agreed(count.agreeing(), count.quorum());
      String figures = " #quorum " + count.agreeing() + "/" + count.quorum();
      ctx.announce(Notices.primary(Level.WARNING, "+odown", primary, figures));
    } else if (!count.reached() && primary.isObjectivelyDown()) {
      primary.objectivelyDownSince = Times.NEVER;
      primary.candidacy.standDown();
      primary.observer.notAgreed();
      ctx.announce(Notices.primary(Level.WARNING, "-odown", primary));
    }
  }
}
