package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Electing;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The candidate's side of a leader election: decides when one is due, and counts the votes. The
 * candidate's own vote is saved before any peer is asked.
 */
public final class LeaderElection {

  private static final int MAX_DOUBLINGS = 4;

  private LeaderElection() {}

  public static void run(EngineContext ctx, MonitoredMaster master) {
    master.isBlockAnnounced &= master.isObjectivelyDown();
    if (master.isIdle()
        && master.isObjectivelyDown()
        && !FailoverInhibitors.blocksNow(ctx, master)) {
      long timeout = master.settings().failoverTimeoutMillis();
      boolean hopeless =
          master.candidacy.lacksReplica(ctx, timeout)
              && !SelectionStage.strategy(master).isPossible(ctx, master);
      if (hopeless && Fencing.changesViews(master)) {
        master.candidacy.blocked();
      } else if (!hopeless && ctx.mayLead() && Candidacy.isDue(ctx, master, 0)) {
        Candidacy.start(ctx, master, new FailoverReason.Outage());
      }
    }
    if (master.failover() instanceof Electing electing) {
      advance(ctx, master, electing);
      if (master.isIdle()) {
        ctx.wakeAt(ctx.now); // Evaluate again, to schedule the next election.
      }
    }
  }

  private static void advance(EngineContext ctx, MonitoredMaster master, Electing electing) {
    if (!ctx.durability.isSaved(electing.ownVote())) {
      giveUpAtDeadline(ctx, master, electing);
      return; // Evaluated again after the save.
    }
    if (electing.forced() && !master.needsVotesWhenForced()) {
      // No vote request tells the peers that this epoch is taken, so a hello must.
      master.peerStates().forEach(peerState -> peerState.hello.sendNow());
      win(ctx, master, electing);
      return;
    }
    if (!electing.forced() && !master.isObjectivelyDown()) {
      notElected(ctx, master, "the quorum no longer agrees that the master is down");
      return;
    }
    FailoverDelay.failoverIsDue(ctx, master);
    Optional<Restraint> restraint = FailoverInhibitors.of(ctx, master);
    if (!electing.forced() && restraint.isPresent()) {
      notElected(ctx, master, "automatic failover became blocked: " + restraint.get().reason());
      return;
    }
    if (ctx.currentEpoch.isAfter(electing.epoch()) && hasRedisSentinelPeer(master)) {
      continueInNewEpoch(ctx, master, electing);
      return;
    }
    Electing asking =
        electing.asking() == EngineTime.NEVER
            ? master.advance(electing.askingSince(ctx.now))
            : electing;
    countVotes(ctx, master, asking);
  }

  /** Redis Sentinel votes only in the newest epoch that it knows. */
  private static boolean hasRedisSentinelPeer(MonitoredMaster master) {
    return master.peerStates().stream().anyMatch(o -> !o.peer.isSentinelHa);
  }

  /** Continues the candidacy in a new epoch, because redis-sentinels reject the outdated one. */
  private static void continueInNewEpoch(
      EngineContext ctx, MonitoredMaster master, Electing electing) {
    List<Effect> effects = new ArrayList<>();
    Epoch epoch = Candidacy.chooseEpoch(ctx, master, false, effects);
    Ballot ballot = Candidacy.voteForSelf(ctx, master, epoch, effects);
    master.advance(electing.inEpoch(epoch, ballot, master.votedVersion));
    master.observer.electionMoved(epoch);
  }

  private static void countVotes(EngineContext ctx, MonitoredMaster master, Electing electing) {
    Ballot ballot = electing.ballot().among(master.voters());
    switch (ballot.outcomeFor(ctx.myId, expectedVotes(ctx, master, electing))) {
      case WON -> win(ctx, master, electing);
      case LOST -> {
        String winner = ballot.winner().orElseThrow();
        FailoverReason reason = giveUp(master);
        master.observer.lostTo(winner);
        FailoverAbort.report(ctx, master, reason, "another supervisor leads a failover");
        master.candidacy.deferTo(winner, ctx.now);
      }
      case SPLIT -> {
        notElected(ctx, master, "the votes were split: " + count(ballot));
        master.candidacy.split(ctx.now);
      }
      case TOO_FEW -> {
        notElected(ctx, master, "too few votes arrived: " + count(ballot));
        master.candidacy.failed(ctx, master.settings().failoverTimeoutMillis());
      }
      case OPEN -> giveUpAtDeadline(ctx, master, electing);
    }
  }

  private static String count(Ballot ballot) {
    return "%s of %s voted, %s for one candidate needed"
        .formatted(ballot.votes().size(), ballot.voters(), ballot.needed());
  }

  /** The number of votes that may still arrive from connected peers. */
  private static int expectedVotes(EngineContext ctx, MonitoredMaster master, Electing electing) {
    int doublings = Math.min(master.candidacy.failures(), MAX_DOUBLINGS);
    long voteTimeout = ctx.throttle.stretchTimeout(Timings.VOTE_TIMEOUT << doublings);
    boolean isOverdue = ctx.isDue(electing.asking() + voteTimeout);
    // A switchover is not retried, and has a timeout of its own.
    boolean isSwitchover = electing.switchover().isPresent();
    int expected = 0;
    for (PeerState peerState : master.peerStates()) {
      boolean voted = electing.ballot().votes().containsKey(peerState.peer.runId);
      boolean isAwaited = !isOverdue || (isSwitchover && !peerState.isDown());
      if (!voted
          && isAwaited
          && ctx.isVoter(peerState.peer.runId)
          && peerState.peer.link.isOpen()) {
        expected++;
      }
    }
    return expected;
  }

  private static void giveUpAtDeadline(
      EngineContext ctx, MonitoredMaster master, Electing electing) {
    long timeout =
        Math.min(
            ctx.tuning.of(TunablePeriod.ELECTION_TIMEOUT),
            master.settings().failoverTimeoutMillis());
    if (ctx.isDue(electing.since() + timeout)) {
      boolean unsaved = !ctx.durability.isSaved(electing.ownVote());
      notElected(
          ctx,
          master,
          unsaved
              ? "this supervisor could not save its own vote within " + timeout + " ms"
              : "the election was not decided within "
                  + timeout
                  + " ms: "
                  + count(electing.ballot()));
      master.candidacy.failed(ctx, master.settings().failoverTimeoutMillis());
    }
  }

  /** Aborts a running election, whose votes belong to the previous member list. */
  public static void votersChanged(EngineContext ctx, MonitoredMaster master) {
    if (master.failover() instanceof Electing) {
      notElected(ctx, master, "the cluster's member list changed during the election");
    }
    master.scheduleEvaluation();
  }

  private static void notElected(EngineContext ctx, MonitoredMaster master, String why) {
    FailoverReason reason = giveUp(master);
    master.observer.aborted(why);
    FailoverAbort.report(ctx, master, reason, why);
  }

  private static FailoverReason giveUp(MonitoredMaster master) {
    master.events.publish(EventName.ABORT_NOT_ELECTED);
    return master.abortFailover();
  }

  private static void win(EngineContext ctx, MonitoredMaster master, Electing electing) {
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
  static void voteReceived(MonitoredMaster master, String voter, String candidate, Epoch epoch) {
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
  static void supersededBy(
      EngineContext ctx, MonitoredMaster master, String candidate, Epoch later) {
    // In a lossless group, the next view change repairs an unfinished one.
    boolean reversible =
        master.failover() instanceof Failover.AwaitingPromotion awaiting
            ? awaiting.lead().isPresent()
            : master.failover() instanceof Failover.Abortable;
    if (reversible) {
      // A server has only one pause, so lifting it would lift the peer's too. Let it expire.
      master.node().drainedAt = EngineTime.NEVER;
      notElected(ctx, master, "this supervisor voted for another candidate in epoch " + later);
    }
    master.candidacy.deferTo(candidate, ctx.now);
  }
}
