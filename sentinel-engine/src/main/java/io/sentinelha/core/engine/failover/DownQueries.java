package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Failover.Electing;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import java.util.Optional;

/** Sends SENTINEL IS-MASTER-DOWN-BY-ADDR to the peers, to collect down reports and votes. */
public record DownQueries(EngineContext ctx, MonitoredMaster master) {

  public void run() {
    boolean isCandidate =
        master.failover() instanceof Electing electing && electing.asking() != EngineTime.NEVER;
    if (!master.isDown() && !isCandidate) {
      return;
    }
    new CopyQueries(ctx, master).run(); // Before any request for a vote.
    long period = period();
    for (PeerState peerState : master.peerStates()) {
      LinkRequest.IsDown query = query(peerState);
      if (peerState.beginQuery(ctx, period, query)) {
        if (query.candidate().isPresent()) {
          master.observer.voteRequested(peerState.peer, query.epoch());
          master.protocol().beforeVoteRequest(peerState);
        }
        peerState.peer.link.send(query, master.settings().renamedCommands());
      }
    }
  }

  private long period() {
    long usual = ctx.tuning.of(TunablePeriod.ASK_PERIOD);
    boolean undecided = !master.isObjectivelyDown() || master.failover() instanceof Electing;
    long since = master.isDown() ? master.node().health.downSince : master.failover().since();
    return undecided && isUrgent(since)
        ? Math.min(usual, ctx.throttle.stretch(Timings.DECISION_POLL))
        : usual;
  }

  /** After an election's time without agreement, peers are asked at the usual period again. */
  private boolean isUrgent(long since) {
    return ctx.now - since < ctx.tuning.of(TunablePeriod.ELECTION_TIMEOUT);
  }

  private LinkRequest.IsDown query(PeerState peerState) {
    Endpoint address = master.addressFor(peerState, master.node().address);
    if (master.failover() instanceof Electing e
        && e.asking() != EngineTime.NEVER
        && !e.ballot().votes().containsKey(peerState.peer.runId)) {
      return new LinkRequest.IsDown(
          master.id,
          address,
          e.epoch().value(),
          Optional.of(ctx.myId),
          peerState.peer.hasNoMemberList ? 0 : Electorate.versionOf(ctx.electorate),
          e.forced() && peerState.peer.isSentinelHa && mayBeBlocked(peerState));
    }
    // Only a saved epoch may be sent.
    long epoch = ctx.durability.saved().currentEpoch().value();
    return new LinkRequest.IsDown(master.id, address, epoch, Optional.empty());
  }

  /**
   * Whether the voter may be blocking automatic failovers, and so must know that this is forced.
   */
  private boolean mayBeBlocked(PeerState voter) {
    boolean mayPostpone =
        voter.reportedDown() && (!master.settings().isLossless() || master.wasDelayed());
    return mayPostpone
        || master.pause.stamp() > 0
        || master.settings().failoverCooldownMillis() > 0;
  }

  /**
   * A peer that asks has marked the master as down, so query again now if the quorum is missing.
   */
  void queryBack() {
    boolean useful =
        master.isDown() && !master.isObjectivelyDown() && isUrgent(master.node().health.downSince);
    if (useful) {
      master.peerStates().stream().filter(o -> !o.reportedDown()).forEach(PeerState::scheduleQuery);
      master.scheduleEvaluation();
    }
  }
}
