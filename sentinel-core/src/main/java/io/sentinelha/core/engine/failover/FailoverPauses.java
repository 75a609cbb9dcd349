package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.FailoverPause;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PauseRequest;
import io.sentinelha.core.engine.model.PeerState;
import java.util.Optional;

/**
 * Pauses and resumes automatic failover of a master. Each supervisor forwards the latest command to
 * its Sentinel HA peers once per connection, so that those that were down learn of it.
 */
public final class FailoverPauses {

  /** The limit also holds if the wall clock is wrong. */
  public static final long MAX_PAUSE_MILLIS = 86_400_000;

  /** How long the reply waits for the peers' confirmations. */
  private static final long ANSWER_MILLIS = 2_000;

  private FailoverPauses() {}

  /** Applies a pause or resume from an operator, a peer or the saved state. */
  public static void apply(
      EngineContext ctx, MonitoredMaster master, Event.PauseFailovers command) {
    FailoverPause before = master.pause;
    boolean isNew = command.stamp() == 0;
    long stamp = isNew ? Math.max(before.stamp() + 1, command.wall()) : command.stamp();
    if (stamp <= before.stamp()) {
      ctx.answer(command.requestId(), EngineReply.OK); // A later command has priority.
      return;
    }
    boolean lifted = command.millis() <= 0;
    long millis = lifted ? MAX_PAUSE_MILLIS : Math.min(command.millis(), MAX_PAUSE_MILLIS);
    boolean wasActive = before.isActive(ctx.now);
    master.pause =
        new FailoverPause(
            stamp, ctx.now + millis, command.wall() + millis, lifted, command.reason());
    if (!lifted) {
      String message =
          FailoverInhibitors.of(ctx, master)
              .map(r -> FailoverInhibitors.details(ctx, r))
              .orElse("");
      master.events.publish(EventName.FAILOVER_PAUSED, message);
    } else if (wasActive) {
      master.resumedAt = ctx.now;
      announceEnd(master, "resumed by an operator");
    }
    long version = master.scheduleSave();
    answer(ctx, master); // Replies to a previous command that is still waiting.
    if (isNew) {
      master.pauseRequest =
          Optional.of(new PauseRequest(command.requestId(), version, ctx.now + ANSWER_MILLIS));
    } else {
      ctx.answerWhenSaved(command.requestId());
    }
    master.scheduleEvaluation();
  }

  private static void announceEnd(MonitoredMaster master, String why) {
    master.node().scheduleInfo(); // A restart after this INFO is not the operator's.
    String message = " reason=\"" + why + "\"";
    master.events.publish(EventName.FAILOVER_RESUMED, message);
  }

  public static void answered(
      MonitoredMaster master, PeerState peerState, Event.FailoversPaused answer) {
    if (answer.accepted()) {
      peerState.pause.confirmed(answer.stamp());
      master.scheduleEvaluation();
    }
  }

  /** Ends an expired pause, forwards the latest command and replies to the operator. */
  public static void run(EngineContext ctx, MonitoredMaster master) {
    if (!master.pause.lifted() && ctx.isDue(master.pause.until())) {
      master.pause = master.pause.ended();
      master.scheduleSave();
      announceEnd(master, "the pause has expired");
    }
    // A lossless group has its own procedure for a restore, and never gives up confirmed writes.
    if (master.pause.isActive(ctx.now) && !Fencing.changesViews(master)) {
      master.node().restartTracker.expectRestart(true);
    } else if (master.node().link.isRefused()
        && !FailoverInhibitors.mayNotHaveReconnected(ctx, master)) {
      master.node().restartTracker.expectRestart(false);
    }
    FailoverInhibitors.of(ctx, master).ifPresent(restraint -> ctx.wakeAt(restraint.until()));
    if (ctx.now < master.pause.until()) {
      master.peerStates().forEach(peerState -> forward(ctx, master, peerState));
    }
    if (master.pauseRequest.isPresent()) {
      PauseRequest command = master.pauseRequest.get();
      boolean isKnown = master.peerStates().stream().noneMatch(o -> isAwaited(master, o));
      boolean isSafe = ctx.durability.isSaved(command.version());
      // The deadline is for the peers. A slow save is not a failed one.
      boolean isSettled = isSafe || ctx.durability.isFailing();
      if ((isSafe && isKnown) || (ctx.isDue(command.answerBy()) && isSettled)) {
        answer(ctx, master);
      }
    }
  }

  private static void forward(EngineContext ctx, MonitoredMaster master, PeerState peerState) {
    FailoverPause pause = master.pause;
    boolean wants = peerState.peer.isSentinelHa && !peerState.pause.hasConfirmed(pause.stamp());
    if (wants
        && peerState.peer.link.canSend(peerState.peer.references())
        && ctx.isDue(peerState.pause.dueAt(pause.stamp()))) {
      peerState.pause.sent(pause.stamp(), ctx.now);
      long left = pause.lifted() ? 0 : pause.until() - ctx.now;
      peerState.peer.link.send(
          new LinkRequest.PauseFailovers(
              master.id, master.name, left, pause.stamp(), pause.reason()),
          master.settings().renamedCommands());
      ctx.wakeAt(peerState.pause.dueAt(pause.stamp()));
    }
  }

  private static boolean isAwaited(MonitoredMaster master, PeerState peerState) {
    return peerState.peer.isSentinelHa
        && peerState.peer.link.isOpen()
        && !peerState.isDown()
        && !peerState.pause.hasConfirmed(master.pause.stamp());
  }

  /** Replies to the waiting operator, if any, with the number of confirmations. */
  public static void answer(EngineContext ctx, MonitoredMaster master) {
    if (master.pauseRequest.isEmpty()) {
      return;
    }
    PauseRequest command = master.pauseRequest.get();
    master.pauseRequest = Optional.empty();
    ctx.answer(
        command.requestId(),
        ctx.durability.isSaved(command.version())
            ? new EngineReply.OkWithMessage(message(master))
            : new EngineReply.Refused(EngineContext.NOT_SAVED));
  }

  private static String message(MonitoredMaster master) {
    long stamp = master.pause.stamp();
    long sentinelHa = 1 + master.peerStates().stream().filter(o -> o.peer.isSentinelHa).count();
    long confirmed =
        1
            + master.peerStates().stream()
                .filter(o -> o.peer.isSentinelHa && o.pause.hasConfirmed(stamp))
                .count();
    long others = master.peerStates().size() + 1 - sentinelHa;
    return (master.pause.lifted() ? "Resumed" : "Paused")
        + " at "
        + confirmed
        + " of "
        + sentinelHa
        + " supervisors"
        + (confirmed < sentinelHa ? "; the others follow when they are reachable" : "")
        + (others > 0
            ? "; "
                + others
                + " that cannot be paused, such as redis-sentinel, can still fail over if a"
                + " majority votes for them"
            : "");
  }
}
