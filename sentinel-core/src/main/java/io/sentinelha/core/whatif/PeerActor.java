package io.sentinelha.core.whatif;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import java.util.Optional;

/**
 * A simulated peer. If it is reachable, it agrees that the master is down and votes for the first
 * candidate, unless it has reported that it cannot vote.
 */
record PeerActor(boolean isAlive, boolean abstains) implements Actor {

  private static final String NOBODY = "*";

  static PeerActor asSeen(PeerView peer, PrimarySettings settings, long liveNow) {
    return new PeerActor(
        Actor.answers(peer.link(), peer.isDown(), settings.downAfterMillis(), liveNow),
        peer.abstains());
  }

  @Override
  public Optional<Event> answer(Effect.Send send, long now) {
    if (!isAlive) {
      return Optional.empty();
    }
    if (send.request() instanceof Request.Ping) {
      return Optional.of(new Event.PingAnswered(send.link(), send.attempt(), Event.PingReply.PONG));
    }
    if (send.request() instanceof Request.Info) {
      Optional<NodeInfo> info = Optional.of(NodeInfo.parse("sentinelha_version:"));
      return Optional.of(new Event.InfoAnswered(send.link(), send.attempt(), info));
    }
    if (send.request() instanceof Request.Hello hello) {
      return Optional.of(
          new Event.HelloAnswered(send.link(), send.attempt(), hello.primaryId(), true));
    }
    if (send.request() instanceof Request.PauseFailovers pause) {
      return Optional.of(
          new Event.FailoversPaused(
              send.link(), send.attempt(), pause.primaryId(), pause.stamp(), true));
    }
    if (send.request() instanceof Request.IsDown question) {
      return Optional.of(
          new Event.IsDownAnswered(
              send.link(),
              send.attempt(),
              question.primaryId(),
              true,
              abstains ? NOBODY : question.candidate().orElse(NOBODY),
              question.candidate().isPresent() && !abstains ? question.epoch() : 0));
    }
    throw new AssertionError("unexpected request to a peer: " + send.request());
  }
}
