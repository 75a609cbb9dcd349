package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.FailoverPause;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.Pace;
import io.sentinelha.core.engine.model.PauseRequest;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/**
 * Pauses and resumes automatic failover of a master. Each supervisor forwards the latest command to
 * its Sentinel HA peers once per connection, so that those that were down learn of it.
 */
public final class Pauses {

  /** The limit also holds if the wall clock is wrong. */
  public static final long LONGEST_MILLIS = 86_400_000;

  /** How long the reply waits for the peers' confirmations. */
  private static final long ANSWER_MILLIS = 2_000;

  private Pauses() {}

  /** Applies a pause or resume from an operator, a peer or the saved state. */
  public static void take(Context ctx, WatchedPrimary primary, Event.PauseFailovers order) {
    FailoverPause before = primary.pause;
    boolean isNew = order.stamp() == 0;
    long stamp = isNew ? Math.max(before.stamp() + 1, order.wall()) : order.stamp();
    if (stamp <= before.stamp()) {
      ctx.answer(order.requestId(), Reply.OK); // A later command has priority.
      return;
    }
    boolean lifted = order.millis() <= 0;
    long millis = lifted ? LONGEST_MILLIS : Math.min(order.millis(), LONGEST_MILLIS);
    boolean wasActive = before.isActive(ctx.now);
    primary.pause =
        new FailoverPause(stamp, ctx.now + millis, order.wall() + millis, lifted, order.reason());
    if (!lifted) {
      String words =
          FailoverInhibitors.of(ctx, primary).map(r -> FailoverInhibitors.words(ctx, r)).orElse("");
      ctx.announce(Notices.primary(Level.WARNING, "+failover-paused", primary, words));
    } else if (wasActive) {
      primary.resumedAt = ctx.now;
      tellOfEnd(ctx, primary, "resumed by an operator");
    }
    long version = primary.touchDurable();
    answer(ctx, primary); // Replies to a previous command that is still waiting.
    if (isNew) {
      primary.pauseRequest =
          Optional.of(new PauseRequest(order.requestId(), version, ctx.now + ANSWER_MILLIS));
    } else {
      ctx.answerWhenSafe(order.requestId());
    }
    primary.touch();
  }

  private static void tellOfEnd(Context ctx, WatchedPrimary primary, String why) {
    primary.node().wantInfo(); // A restart after this INFO is not the operator's.
    String words = " reason=\"" + why + "\"";
    ctx.announce(Notices.primary(Level.WARNING, "-failover-paused", primary, words));
  }

  /**
   * An operator may resume right after starting the master, before this supervisor has reconnected
   * to it. So the failover waits for one more attempt to connect.
   */
  static Optional<Restraint> afterResume(Context ctx, WatchedPrimary primary) {
    return primary.isDown() && mayNotHaveReconnected(ctx, primary)
        ? Optional.of(
            new Restraint(
                reconnectedBy(ctx, primary),
                "the pause has just ended, and the master may be back"))
        : Optional.empty();
  }

  private static boolean mayNotHaveReconnected(Context ctx, WatchedPrimary primary) {
    return primary.resumedAt != Times.NEVER && ctx.now < reconnectedBy(ctx, primary);
  }

  private static long reconnectedBy(Context ctx, WatchedPrimary primary) {
    return primary.resumedAt + 2 * Pace.reconnect(ctx, primary.settings.downAfterMillis(), 0);
  }

  public static void answered(PeerState peerState, Event.FailoversPaused answer) {
    if (answer.accepted()) {
      peerState.pause.taken(answer.stamp());
      peerState.primary().touch();
    }
  }

  /** Ends an expired pause, forwards the latest command and replies to the operator. */
  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (!primary.pause.lifted() && deadline.due(ctx.now, primary.pause.until())) {
      primary.pause = primary.pause.ended();
      primary.touchDurable();
      tellOfEnd(ctx, primary, "the pause has expired");
    }
    // A lossless group has its own procedure for a restore, and never gives up confirmed writes.
    if (primary.pause.isActive(ctx.now) && ServerViews.mode(primary) == ServerViews.Mode.NONE) {
      primary.node().restartTracker.expectRestart(true);
    } else if (primary.node().link.isRefused() && !mayNotHaveReconnected(ctx, primary)) {
      primary.node().restartTracker.expectRestart(false);
    }
    FailoverInhibitors.of(ctx, primary).ifPresent(restraint -> deadline.at(restraint.until()));
    if (ctx.now < primary.pause.until()) {
      primary.peerStates().forEach(peerState -> tell(ctx, peerState, deadline));
    }
    if (primary.pauseRequest.isPresent()) {
      PauseRequest order = primary.pauseRequest.get();
      boolean isKnown = primary.peerStates().stream().noneMatch(o -> isAwaited(primary, o));
      boolean isSafe = ctx.durability.isSafe(order.version());
      // The deadline is for the peers. A slow save is not a failed one.
      boolean isSettled = isSafe || ctx.durability.isFailing();
      if ((isSafe && isKnown) || (deadline.due(ctx.now, order.answerBy()) && isSettled)) {
        answer(ctx, primary);
      }
    }
  }

  private static void tell(Context ctx, PeerState peerState, NextDeadline deadline) {
    FailoverPause pause = peerState.primary().pause;
    boolean wants = peerState.peer.isOurKind && !peerState.pause.hasTaken(pause.stamp());
    if (wants
        && peerState.peer.link.canSend(peerState.peer.references())
        && deadline.due(ctx.now, peerState.pause.dueAt(pause.stamp()))) {
      peerState.pause.told(pause.stamp(), ctx.now);
      long left = pause.lifted() ? 0 : pause.until() - ctx.now;
      peerState.peer.link.send(
          ctx,
          new Request.PauseFailovers(
              peerState.primary().id,
              peerState.primary().name,
              left,
              pause.stamp(),
              pause.reason()),
          peerState.primary().settings.renamedCommands());
      deadline.at(peerState.pause.dueAt(pause.stamp()));
    }
  }

  private static boolean isAwaited(WatchedPrimary primary, PeerState peerState) {
    return peerState.peer.isOurKind
        && peerState.peer.link.isOpen()
        && !peerState.isDown()
        && !peerState.pause.hasTaken(primary.pause.stamp());
  }

  /** Replies to the waiting operator, if any, with the number of confirmations. */
  public static void answer(Context ctx, WatchedPrimary primary) {
    if (primary.pauseRequest.isEmpty()) {
      return;
    }
    PauseRequest order = primary.pauseRequest.get();
    primary.pauseRequest = Optional.empty();
    ctx.answer(
        order.requestId(),
        ctx.durability.isSafe(order.version())
            ? new Reply.Told(words(primary))
            : new Reply.Refused(Context.NOT_SAVED));
  }

  private static String words(WatchedPrimary primary) {
    long stamp = primary.pause.stamp();
    long ours = 1 + primary.peerStates().stream().filter(o -> o.peer.isOurKind).count();
    long taken =
        1
            + primary.peerStates().stream()
                .filter(o -> o.peer.isOurKind && o.pause.hasTaken(stamp))
                .count();
    long others = primary.peerStates().size() + 1 - ours;
    return (primary.pause.lifted() ? "Resumed" : "Paused")
        + " at "
        + taken
        + " of "
        + ours
        + " supervisors"
        + (taken < ours ? "; the others follow when they are reachable" : "")
        + (others > 0
            ? "; "
                + others
                + " that cannot be paused, such as redis-sentinel, can still fail over if a"
                + " majority votes for them"
            : "");
  }
}
