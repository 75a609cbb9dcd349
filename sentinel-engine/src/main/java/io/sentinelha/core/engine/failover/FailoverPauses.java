package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.FailoverPause;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PendingReply;
import java.util.Optional;

/**
 * Pauses and resumes automatic failover of a master. Each supervisor forwards the latest command to
 * its Sentinel HA peers once per connection, so that those that were down learn of it.
 */
public record FailoverPauses(EngineContext ctx, MonitoredMaster master) {

  /** The limit also holds if the wall clock is wrong. */
  public static final long MAX_PAUSE_MILLIS = 86_400_000;

  /** How long the reply waits for the peers' confirmations. */
  private static final long ANSWER_MILLIS = 2_000;

  /** Applies a pause or resume from an operator, a peer or the saved state. */
  public void apply(Event.PauseFailovers command) {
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
      FailoverInhibitors inhibitors = new FailoverInhibitors(ctx, master);
      String message = inhibitors.restraint().map(inhibitors::details).orElse("");
      master.events.publish(EventName.FAILOVER_PAUSED, message);
    } else if (wasActive) {
      master.resumedAt = ctx.now;
      announceEnd("resumed by an operator");
    }
    long version = master.scheduleSave();
    answer(); // Replies to a previous command that is still waiting.
    if (isNew) {
      master.requests.pauseReply =
          Optional.of(new PendingReply(command.requestId(), version, ctx.now + ANSWER_MILLIS));
    } else {
      ctx.answerWhenSaved(command.requestId());
    }
    master.scheduleEvaluation();
  }

  private void announceEnd(String why) {
    master.node().scheduleInfo(); // A failover may follow, and must not rest on an old reply.
    String message = " reason=\"" + why + "\"";
    master.events.publish(EventName.FAILOVER_RESUMED, message);
  }

  /** Ends an expired pause, forwards the latest command and replies to the operator. */
  public void run() {
    if (!master.pause.lifted() && ctx.isDue(master.pause.until())) {
      master.pause = master.pause.ended();
      master.scheduleSave();
      announceEnd("the pause has expired");
    }
    new FailoverInhibitors(ctx, master)
        .restraint()
        .ifPresent(restraint -> ctx.wakeAt(restraint.until()));
    if (ctx.now < master.pause.until()) {
      master.peerStates().forEach(this::forward);
    }
    if (master
        .requests
        .pauseReply
        .filter(r -> r.isDue(ctx, master.awaitsPeer(this::hasConfirmed)))
        .isPresent()) {
      answer();
    }
  }

  private void forward(PeerState peerState) {
    FailoverPause pause = master.pause;
    if (peerState.pause.begin(ctx, peerState.peer, pause.stamp())) {
      long left = pause.lifted() ? 0 : pause.until() - ctx.now;
      peerState.peer.link.send(
          new LinkRequest.PauseFailovers(
              master.id, master.name, left, pause.stamp(), pause.reason()),
          master.settings().renamedCommands());
    }
  }

  private boolean hasConfirmed(PeerState peerState) {
    return peerState.pause.hasConfirmed(master.pause.stamp());
  }

  /** Replies to the waiting operator, if any, with the number of confirmations. */
  public void answer() {
    master.requests.pauseReply.ifPresent(reply -> reply.send(ctx, message()));
    master.requests.pauseReply = Optional.empty();
  }

  private String message() {
    long sentinelHa = 1 + master.peerStates().stream().filter(o -> o.peer.isSentinelHa).count();
    long confirmed = 1 + master.peerStates().stream().filter(this::hasConfirmed).count();
    long others = master.peerStates().size() + 1 - sentinelHa;
    String done = master.pause.lifted() ? "Resumed" : "Paused";
    return "%s at %s of %s supervisors".formatted(done, confirmed, sentinelHa)
        + (confirmed < sentinelHa ? "; the others follow when they are reachable" : "")
        + (others > 0
            ? "; "
                + others
                + " that cannot be paused, such as redis-sentinel, can still fail over if a"
                + " majority votes for them"
            : "");
  }
}
