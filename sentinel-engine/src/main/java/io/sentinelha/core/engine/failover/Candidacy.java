package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Electing;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts an election: chooses its epoch and votes for this supervisor, which is saved first. */
public record Candidacy(EngineContext ctx, MonitoredMaster master) {

  public boolean isDue(long delay) {
    return ctx.mayLead()
        && master.electionTimer.isDue(
            ctx,
            master.protocol().voterTimeout(),
            isLeaderDown(),
            delay + new ElectionStagger(ctx, master).delayMillis());
  }

  private boolean isLeaderDown() {
    Optional<String> leader = master.electionTimer.votedFor();
    return leader.flatMap(master::peerState).map(PeerState::isDown).orElse(false);
  }

  void start(FailoverReason reason) {
    if (!(master.failover() instanceof Failover.Idle idle)) {
      throw new AssertionError("cannot start an election in " + master.failover());
    }
    List<Effect> effects = new ArrayList<>();
    boolean isOrdered =
        reason instanceof FailoverReason.Forced || reason instanceof FailoverReason.Coordinated;
    boolean alone = isOrdered && !new GroupMode(master).needsVotesWhenForced();
    Epoch epoch = chooseEpoch(alone, effects);
    effects.add(new Effect.Announce(master.events.notice(EventName.TRY_FAILOVER, "")));
    master.electionTimer.started();
    master.replicas().forEach(DataNode::scheduleInfo);
    Ballot ballot = voteForSelf(epoch, effects);
    Electing stage =
        master.advance(
            idle.toElecting(
                new Failover.Attempt(epoch, reason), ctx.now, ballot, master.votedVersion));
    master.observer.electionStarted(epoch, stage.forced());
  }

  /**
   * Chooses an epoch in which no election for this master is known. Votes are counted per master,
   * so an epoch that was started for another master's election can be reused; otherwise hundreds of
   * simultaneous elections would invalidate each other. A forced failover without votes always
   * takes a new epoch, since nothing else would keep a peer from using the same one.
   */
  Epoch chooseEpoch(boolean forced, List<Effect> effects) {
    Epoch used = master.votes.epoch().max(master.configEpoch).max(master.contestedEpoch);
    boolean isOver = ctx.electorate.filter(e -> !ctx.currentEpoch.isAfter(e.floor())).isPresent();
    if (!forced
        && !isOver
        && ctx.currentEpoch.isAfter(used)
        && ctx.currentEpoch.equals(ctx.electionEpoch)) {
      return ctx.currentEpoch;
    }
    effects.add(master.adopt(ctx.currentEpoch.next()));
    ctx.electionEpoch = forced ? ctx.electionEpoch : ctx.currentEpoch;
    return ctx.currentEpoch;
  }

  Ballot voteForSelf(Epoch epoch, List<Effect> effects) {
    long version = master.vote(master.votes.request(ctx.myId, epoch, ctx.currentEpoch));
    effects.add(new Effect.Announce(master.events.vote(ctx.myId, epoch)));
    ctx.durability.whenSaved(version, effects);
    return Ballot.open(epoch, master.voters(), master.settings().quorum()).with(ctx.myId, ctx.myId);
  }
}
