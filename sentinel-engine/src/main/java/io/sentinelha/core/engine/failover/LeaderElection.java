package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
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

/**
 * The candidate's side of a leader election: counts the votes. The candidate's own vote is saved
 * before any peer is asked. Overlapping the two would save one sync, but a candidate whose disk has
 * failed would then collect votes, and its voters would wait failover-timeout for it.
 */
public record LeaderElection(EngineContext ctx, MonitoredMaster master) {

  private static final int MAX_DOUBLINGS = 4;

  public void run() {
    if (master.failover() instanceof Electing electing) {
      advance(electing);
      if (master.isIdle()) {
        ctx.wakeAt(ctx.now); // Evaluate again, to schedule the next election.
      }
    }
  }

  private void advance(Electing electing) {
    if (!ctx.durability.isSaved(electing.ownVote())) {
      giveUpAtDeadline(electing);
      return; // Evaluated again after the save.
    }
    if (electing.forced() && !new GroupMode(master).needsVotesWhenForced()) {
      // No vote request tells the peers that this epoch is taken, so a hello must.
      master.peerStates().forEach(peerState -> peerState.hello.sendNow());
      win(electing);
      return;
    }
    if (!electing.forced() && !master.isObjectivelyDown()) {
      notElected("the quorum no longer agrees that the master is down");
      return;
    }
    new FailoverDelay(ctx, master).startClock();
    Optional<Restraint> restraint = new FailoverInhibitors(ctx, master).restraint();
    if (!electing.forced() && restraint.isPresent()) {
      notElected("automatic failover became blocked: " + restraint.get().reason());
      return;
    }
    if (ctx.currentEpoch.isAfter(electing.epoch()) && hasRedisSentinelPeer()) {
      continueInNewEpoch(electing);
      return;
    }
    Electing asking =
        electing.asking() == EngineTime.NEVER
            ? master.advance(electing.askingSince(ctx.now))
            : electing;
    countVotes(asking);
  }

  /** Redis Sentinel votes only in the newest epoch that it knows. */
  private boolean hasRedisSentinelPeer() {
    return master.peerStates().stream().anyMatch(o -> !o.peer.isSentinelHa);
  }

  /** Continues the candidacy in a new epoch, because redis-sentinels reject the outdated one. */
  private void continueInNewEpoch(Electing electing) {
    List<Effect> effects = new ArrayList<>();
    Epoch epoch = new Candidacy(ctx, master).chooseEpoch(false, effects);
    Ballot ballot = new Candidacy(ctx, master).voteForSelf(epoch, effects);
    master.advance(electing.inEpoch(epoch, ballot, master.votedVersion));
    master.observer.electionMoved(epoch);
  }

  private void countVotes(Electing electing) {
    Ballot ballot = electing.ballot().among(master.voters());
    switch (ballot.outcomeFor(ctx.myId, expectedVotes(electing))) {
      case WON -> win(electing);
      case LOST -> {
        String winner = ballot.winner().orElseThrow();
        FailoverReason reason = giveUp();
        master.observer.lostTo(winner);
        new FailoverAbort(ctx, master).report(reason, "another supervisor leads a failover");
        master.electionTimer.deferTo(winner, ctx.now);
      }
      case SPLIT -> {
        notElected("the votes were split: " + count(ballot));
        master.electionTimer.split(electing.since(), ctx.now);
      }
      case TOO_FEW -> {
        notElected("too few votes arrived: " + count(ballot));
        master.electionTimer.failed(ctx, master.settings().failoverTimeoutMillis());
      }
      case OPEN -> giveUpAtDeadline(electing);
    }
  }

  private static String count(Ballot ballot) {
    return "%s of %s voted, %s for one candidate needed"
        .formatted(ballot.votes().size(), ballot.voters(), ballot.needed());
  }

  /** The number of votes that may still arrive from connected peers. */
  private int expectedVotes(Electing electing) {
    int doublings = Math.min(master.electionTimer.failures(), MAX_DOUBLINGS);
    long voteTimeout = ctx.throttle.stretchTimeout(Timings.VOTE_TIMEOUT << doublings);
    boolean isOverdue = ctx.isDue(electing.asking() + voteTimeout);

    int expected = 0;
    for (PeerState peerState : master.peerStates()) {
      boolean voted = electing.ballot().votes().containsKey(peerState.peer.runId);
      // A new epoch would only void a slow peer's vote. A switchover is not retried at all.
      boolean mayYetVote =
          !peerState.hasAnsweredIn(electing.epoch()) || electing.switchover().isPresent();
      boolean isAwaited = !isOverdue || (mayYetVote && !peerState.isDown());
      if (!voted
          && isAwaited
          && ctx.isVoter(peerState.peer.runId)
          && peerState.peer.link.isOpen()) {
        expected++;
      }
    }
    return expected;
  }

  private void giveUpAtDeadline(Electing electing) {
    long timeout =
        Math.min(
            ctx.tuning.of(TunablePeriod.ELECTION_TIMEOUT),
            master.settings().failoverTimeoutMillis());
    if (ctx.isDue(electing.since() + timeout)) {
      String votes = count(electing.ballot());
      boolean unsaved = !ctx.durability.isSaved(electing.ownVote());
      notElected(
          unsaved
              ? "this supervisor could not save its own vote within " + timeout + " ms"
              : "the election was not decided within " + timeout + " ms: " + votes);
      master.electionTimer.failed(ctx, master.settings().failoverTimeoutMillis());
    }
  }

  /** Aborts a running election, whose votes belong to the previous member list. */
  public void votersChanged() {
    if (master.failover() instanceof Electing) {
      notElected("the cluster's member list changed during the election");
    }
    master.scheduleEvaluation();
  }

  private void notElected(String why) {
    FailoverReason reason = giveUp();
    master.observer.aborted(why);
    new FailoverAbort(ctx, master).report(reason, why);
  }

  private FailoverReason giveUp() {
    master.events.publish(EventName.ABORT_NOT_ELECTED);
    return master.abortFailover();
  }

  private void win(Electing electing) {
    master.events.publish(EventName.ELECTED_LEADER);
    master.observer.elected();
    if (ctx.crashAfterElection) {
      ctx.emit(Effect.Exit.SIMULATED_CRASH);
      return;
    }
    master.events.publish(EventName.STATE_SELECT_SLAVE);
    if (electing.forced()) {
      master.advance(electing.toDraining(ctx.now));
    } else {
      master.advance(electing.toSelecting(ctx.now));
    }
  }

  /** Counts a peer's vote. */
  void voteReceived(String voter, String candidate, Epoch epoch) {
    if (master.failover() instanceof Electing electing && electing.epoch().equals(epoch)) {
      // A voter that joined during the election raises the majority before its vote counts.
      Ballot ballot = electing.ballot().among(master.voters());
      master.advance(electing.withBallot(ballot.with(voter, candidate)));
    }
  }

  /**
   * This supervisor voted for a peer in a later epoch, so its own attempt ends, unless the
   * promotion command was already sent. That cannot be undone, and finishing is safer than leaving
   * two partial configurations.
   */
  void supersededBy(String candidate, Epoch later) {
    // In a lossless group, the next view change repairs an unfinished one.
    boolean reversible =
        master.failover() instanceof Failover.AwaitingPromotion awaiting
            ? awaiting.lead().isPresent()
            : master.failover() instanceof Failover.Abortable;
    if (reversible) {
      // A server has only one pause, so lifting it would lift the peer's too. Let it expire.
      master.node().drainedAt = EngineTime.NEVER;
      notElected("this supervisor voted for another candidate in epoch " + later);
    }
    master.electionTimer.deferTo(candidate, ctx.now);
  }
}
