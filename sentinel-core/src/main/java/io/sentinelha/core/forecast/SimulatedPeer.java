package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.whatif.Responsiveness;
import java.util.Optional;

/**
 * A simulated peer. If it is reachable, it agrees that the master is down, unless in tilt, and
 * votes for the first candidate, unless it has reported that it cannot vote.
 */
final class SimulatedPeer implements SimulatedParty {
  private static final String NO_VOTE = "*";

  private final boolean isAlive;
  private final boolean abstains;
  private final boolean isInTilt;
  private long votedIn;

  SimulatedPeer(boolean isAlive, boolean abstains, boolean isInTilt) {
    this.isAlive = isAlive;
    this.abstains = abstains;
    this.isInTilt = isInTilt;
  }

  @Override
  public boolean isAlive() {
    return isAlive;
  }

  static SimulatedPeer asSeen(PeerView peer, PrimarySettings settings, long liveNow) {
    return new SimulatedPeer(
        Responsiveness.answers(peer.link(), peer.isDown(), settings.downAfterMillis(), liveNow),
        !peer.votes(),
        peer.isInTilt());
  }

  @Override
  public Optional<Event> execute(Effect.Send send, long now) {
    if (send.request() instanceof LinkRequest.Info) {
      Optional<NodeInfo> info = Optional.of(NodeInfo.parse("sentinelha_version:"));
      return Optional.of(new Event.InfoAnswered(send.link(), send.attempt(), info));
    }
    if (send.request() instanceof LinkRequest.PauseFailovers pause) {
      return Optional.of(
          new Event.FailoversPaused(
              send.link(), send.attempt(), pause.masterId(), pause.stamp(), true));
    }
    if (send.request() instanceof LinkRequest.TellRole tell) {
      return Optional.of(
          new Event.RoleAnswered(
              send.link(), send.attempt(), tell.masterId(), Optional.empty(), true));
    }
    if (send.request() instanceof LinkRequest.SendSummary request) {
      return Optional.of(
          new Event.SummaryAnswered(
              send.link(), send.attempt(), request.masterId(), Optional.of(request.summary())));
    }
    if (send.request() instanceof LinkRequest.ReadCopies read) {
      return Optional.of(
          new Event.CopiesAnswered(send.link(), send.attempt(), read.masterId(), Optional.empty()));
    }
    if (send.request() instanceof LinkRequest.IsDown question) {
      boolean votes = question.candidate().isPresent() && !abstains;
      votedIn = votes ? Math.max(votedIn, question.epoch()) : votedIn;
      return Optional.of(
          new Event.IsDownAnswered(
              send.link(),
              send.attempt(),
              question.masterId(),
              !isInTilt,
              abstains ? NO_VOTE : question.candidate().orElse(NO_VOTE),
              votes ? votedIn : 0));
    }
    throw new AssertionError("unexpected request to a peer: " + send.request());
  }
}
