package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Electing;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The candidate's side of a leader election: starts it, votes for itself and counts the votes. The
 * candidate's own vote is saved before any peer is asked.
 */
public final class Election {

  /**
   * How long to wait for a connected peer's vote. It doubles with each failed attempt, because
   * peers save a vote before they give it and their disks may be slow.
   */
  private static final long PATIENCE_MILLIS = 1_000;

  private static final int MOST_DOUBLINGS = 4;

  private Election() {}

  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    primary.isHeldBack &= primary.isObjectivelyDown();
    if (primary.isIdle()
        && primary.isObjectivelyDown()
        && !FailoverInhibitors.holdBack(ctx, primary, deadline)) {
      long timeout = primary.settings.failoverTimeoutMillis();
      boolean hopeless =
          primary.candidacy.lacksReplica(ctx.now, timeout, deadline)
              && !Promotion.isPossible(ctx, primary);
      if (hopeless && ServerViews.mode(primary) != ServerViews.Mode.NONE) {
        primary.candidacy.blocked();
      } else if (!hopeless && ctx.mayLead() && isTime(ctx, primary, 0, deadline)) {
        stand(ctx, primary, false);
      }
    }
    if (primary.failover() instanceof Electing electing) {
      advance(ctx, primary, electing, deadline);
      if (primary.isIdle()) {
        deadline.at(ctx.now); // Evaluate again, to schedule the next election.
      }
    }
  }

  static boolean isTime(Context ctx, WatchedPrimary primary, long delay, NextDeadline deadline) {
    return primary.candidacy.isTime(
        ctx,
        leaderTimeout(primary),
        isLeaderDown(primary),
        delay + ElectionStagger.othersFirst(ctx, primary),
        deadline);
  }

  /** How long a leader may take for one stage. */
  static long leaderTimeout(WatchedPrimary primary) {
    long timeout = primary.settings.failoverTimeoutMillis();
    return ServerViews.mode(primary) == ServerViews.Mode.NONE
        ? timeout
        : primary.candidacy.viewChangeMillis(timeout);
  }

  private static boolean isLeaderDown(WatchedPrimary primary) {
    Optional<String> leader = primary.candidacy.votedFor();
    return leader.flatMap(primary::peerState).map(PeerState::isDown).orElse(false);
  }

  /** Starts a failover's election. A forced one needs other votes only in a lossless group. */
  static void stand(Context ctx, WatchedPrimary primary, boolean forced) {
    stand(ctx, primary, forced, primary.failover().switchover());
  }

  /** Starts the election of a switchover, which always needs a majority. */
  static void stand(Context ctx, WatchedPrimary primary, SwitchoverRequest switchover) {
    stand(ctx, primary, true, Optional.of(switchover));
  }

  private static void stand(
      Context ctx, WatchedPrimary primary, boolean forced, Optional<SwitchoverRequest> switchover) {
    if (!(primary.failover() instanceof Failover.Idle idle)) {
      throw new AssertionError("cannot start an election in " + primary.failover());
    }
    List<Effect> words = new ArrayList<>();
    boolean alone = forced && switchover.isEmpty() && !primary.needsVotesWhenOrdered();
    Epoch epoch = epochToStandIn(ctx, primary, alone, words);
    words.add(new Effect.Announce(Notices.primary(Level.WARNING, "+try-failover", primary)));
    primary.candidacy.started();
    primary.replicas().forEach(DataNode::wantInfo);
    Ballot ballot = voteForSelf(ctx, primary, epoch, words);
    Failover.Attempt attempt = new Failover.Attempt(epoch, forced, switchover);
    primary.advance(idle.toElecting(attempt, ctx.now, ballot, primary.votedVersion));
    primary.observer.stood(epoch, forced);
  }

  /**
   * Chooses an epoch in which this supervisor has not voted for this master. Votes are counted per
   * master, so an epoch that was started for another master's election can be reused; otherwise
   * hundreds of simultaneous elections would invalidate each other. A forced failover without votes
   * always takes a new epoch, since nothing else would keep a peer from using the same one.
   */
  private static Epoch epochToStandIn(
      Context ctx, WatchedPrimary primary, boolean forced, List<Effect> words) {
    boolean unusedHere =
        ctx.currentEpoch.isAfter(primary.votes.epoch())
            && ctx.currentEpoch.isAfter(primary.configEpoch);
    boolean isOver = ctx.electorate.filter(e -> !ctx.currentEpoch.isAfter(e.floor())).isPresent();
    if (!forced && !isOver && unusedHere && ctx.currentEpoch.equals(ctx.electionEpoch)) {
      return ctx.currentEpoch;
    }
    words.add(primary.adopt(ctx.currentEpoch.next()));
    ctx.electionEpoch = forced ? ctx.electionEpoch : ctx.currentEpoch;
    return ctx.currentEpoch;
  }

  private static Ballot voteForSelf(
      Context ctx, WatchedPrimary primary, Epoch epoch, List<Effect> words) {
    long version = primary.vote(primary.votes.request(ctx.myId, epoch, ctx.currentEpoch));
    words.add(new Effect.Announce(Notices.vote(primary, ctx.myId, epoch)));
    ctx.durability.whenSafe(version, words);
    return Ballot.open(epoch, primary.voters(), primary.settings.quorum()).with(ctx.myId, ctx.myId);
  }

  private static void advance(
      Context ctx, WatchedPrimary primary, Electing electing, NextDeadline deadline) {
    if (!ctx.durability.isSafe(electing.ownVote())) {
      giveUpAtDeadline(ctx, primary, electing, deadline);
      return; // Evaluated again after the save.
    }
    if (electing.forced() && !primary.needsVotesWhenOrdered()) {
      win(ctx, primary, electing);
      return;
    }
    if (!electing.forced() && !primary.isObjectivelyDown()) {
      notElected(ctx, primary, "the quorum no longer agrees that the master is down");
      return;
    }
    Optional<Restraint> restraint = FailoverInhibitors.of(ctx, primary);
    if (!electing.forced() && restraint.isPresent()) {
      notElected(ctx, primary, "automatic failover became blocked: " + restraint.get().reason());
      return;
    }
    if (ctx.currentEpoch.isAfter(electing.epoch()) && somebodyRefuses(primary)) {
      standAgain(ctx, primary, electing);
      return;
    }
    Electing asking =
        electing.asking() == Times.NEVER
            ? primary.advance(electing.askingSince(ctx.now))
            : electing;
    settle(ctx, primary, asking, deadline);
  }

  /** Redis Sentinel votes only in the newest epoch that it knows. */
  private static boolean somebodyRefuses(WatchedPrimary primary) {
    return primary.peerStates().stream().anyMatch(o -> !o.peer.isOurKind);
  }

  /** Continues the candidacy in a new epoch, because redis-sentinels reject the outdated one. */
  private static void standAgain(Context ctx, WatchedPrimary primary, Electing electing) {
    List<Effect> words = new ArrayList<>();
    Epoch epoch = epochToStandIn(ctx, primary, false, words);
    Ballot ballot = voteForSelf(ctx, primary, epoch, words);
    primary.advance(electing.inEpoch(epoch, ballot, primary.votedVersion));
    primary.observer.stoodAgain(epoch);
  }

  private static void settle(
      Context ctx, WatchedPrimary primary, Electing electing, NextDeadline deadline) {
    Ballot ballot = electing.ballot().among(primary.voters());
    switch (ballot.outcomeFor(ctx.myId, expectedVotes(ctx, primary, electing, deadline))) {
      case WON -> win(ctx, primary, electing);
      case LOST -> {
        String winner = ballot.winner().orElseThrow();
        Optional<SwitchoverRequest> switchover = giveUp(ctx, primary);
        primary.observer.lostTo(winner);
        Switchover.failed(ctx, primary, switchover, "another supervisor leads a failover");
        primary.candidacy.leaveTo(winner, ctx.now);
      }
      case SPLIT -> {
        notElected(ctx, primary, "the votes were split: " + count(ballot));
        primary.candidacy.split(ctx.now);
      }
      case TOO_FEW -> {
        notElected(ctx, primary, "too few votes arrived: " + count(ballot));
        primary.candidacy.failed(ctx, primary.settings.failoverTimeoutMillis());
      }
      case OPEN -> giveUpAtDeadline(ctx, primary, electing, deadline);
    }
  }

  private static String count(Ballot ballot) {
    return "%s of %s voted, %s for one candidate needed"
        .formatted(ballot.votes().size(), ballot.voters(), ballot.needed());
  }

  /** The number of votes that may still arrive from connected peers. */
  private static int expectedVotes(
      Context ctx, WatchedPrimary primary, Electing electing, NextDeadline deadline) {
    int doublings = Math.min(primary.candidacy.failures(), MOST_DOUBLINGS);
    long patience = ctx.throttle.patience(PATIENCE_MILLIS << doublings);
    if (deadline.due(ctx.now, electing.asking() + patience)) {
      return 0;
    }
    int expected = 0;
    for (PeerState peerState : primary.peerStates()) {
      boolean voted = electing.ballot().votes().containsKey(peerState.peer.runId);
      if (!voted && ctx.isVoter(peerState.peer.runId) && peerState.peer.link.isOpen()) {
        expected++;
      }
    }
    return expected;
  }

  private static void giveUpAtDeadline(
      Context ctx, WatchedPrimary primary, Electing electing, NextDeadline deadline) {
    long timeout =
        Math.min(ctx.tuning.of(Period.ELECTION_TIMEOUT), primary.settings.failoverTimeoutMillis());
    if (deadline.due(ctx.now, electing.since() + timeout)) {
      boolean unsaved = !ctx.durability.isSafe(electing.ownVote());
      notElected(
          ctx,
          primary,
          unsaved
              ? "this supervisor could not save its own vote within " + timeout + " ms"
              : "the election was not decided within "
                  + timeout
                  + " ms: "
                  + count(electing.ballot()));
      primary.candidacy.failed(ctx, primary.settings.failoverTimeoutMillis());
    }
  }

  /** Aborts a running election, whose votes belong to the previous member list. */
  public static void votersChanged(Context ctx, WatchedPrimary primary) {
    if (primary.failover() instanceof Electing) {
      notElected(ctx, primary, "the cluster's member list changed during the election");
    }
    primary.touch();
  }

  private static void notElected(Context ctx, WatchedPrimary primary, String why) {
    Optional<SwitchoverRequest> switchover = giveUp(ctx, primary);
    primary.observer.aborted(why);
    Switchover.failed(ctx, primary, switchover, why);
  }

  private static Optional<SwitchoverRequest> giveUp(Context ctx, WatchedPrimary primary) {
    ctx.announce(Notices.primary(Level.WARNING, "-failover-abort-not-elected", primary));
    return primary.abortFailover();
  }

  private static void win(Context ctx, WatchedPrimary primary, Electing electing) {
    ctx.announce(Notices.primary(Level.WARNING, "+elected-leader", primary));
    primary.observer.elected();
    if (ctx.crashAfterElection) {
      ctx.emit(Effect.Exit.SIMULATED_CRASH);
      return;
    }
    ctx.announce(Notices.primary(Level.WARNING, "+failover-state-select-slave", primary));
    primary.advance(electing.toSelecting(ctx.now));
  }

  /** Counts a peer's vote. */
  static void voteHeard(WatchedPrimary primary, String voter, String candidate, Epoch epoch) {
    if (primary.failover() instanceof Electing electing && electing.epoch().equals(epoch)) {
      // A voter that joined during the election raises the majority before its vote counts.
      Ballot ballot = electing.ballot().among(primary.voters());
      primary.advance(electing.withBallot(ballot.with(voter, candidate)));
    }
  }

  /**
   * This supervisor voted for a peer in a later epoch, so its own attempt ends, unless the
   * promotion command was already sent. That cannot be undone, and finishing is safer than leaving
   * two partial configurations.
   */
  static void supersededBy(Context ctx, WatchedPrimary primary, String candidate, Epoch later) {
    // In a lossless group, the next view change repairs an unfinished one.
    boolean reversible =
        primary.failover() instanceof Failover.AwaitingPromotion awaiting
            ? awaiting.lead().isPresent()
            : primary.failover() instanceof Failover.Abortable;
    if (reversible) {
      if (primary.failover().switchover().isPresent()) {
        // A server has only one pause, so lifting it would lift the peer's too. Let it expire.
        primary.endDrain();
      }
      notElected(ctx, primary, "this supervisor voted for another candidate in epoch " + later);
    }
    primary.candidacy.leaveTo(candidate, ctx.now);
  }
}
