package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Votes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The voter's side of an election: answers SENTINEL IS-MASTER-DOWN-BY-ADDR, and processes the
 * peers' answers to it. A vote is saved before it is sent; if the save fails, the answer has no
 * vote.
 *
 * @see "Redis Sentinel's sentinelVoteLeader, which does not ignore implausible epochs"
 */
public final class Voting {

  private static final String NOBODY = "*";
  private static final long REPORT_RECENT_MILLIS = 500;

  private final Context ctx;
  private final Directory directory;

  public Voting(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.directory = directory;
  }

  public void asked(Event.IsDownAsked question) {
    Optional<WatchedPrimary> found = directory.primaryAt(question.ip(), question.port());
    boolean down = found.map(WatchedPrimary::isDown).orElse(false) && !ctx.tilt.isActive();
    found.filter(primary -> !primary.isDown()).ifPresent(this::lookAgain);
    if (found.isEmpty()) {
      ctx.isClear(question.ip(), "");
    }
    if (found.isEmpty() || question.candidate().equals(NOBODY)) {
      ctx.answer(question.requestId(), new Reply.DownState(down, NOBODY, 0));
      found.ifPresent(primary -> DownQueries.askBack(ctx, primary));
      return;
    }
    WatchedPrimary primary = found.get();
    if (ctx.currentEpoch.believes(question.epoch())) {
      consider(primary, question, new Epoch(question.epoch()));
    }
    answer(question.requestId(), primary, down);
    primary.touch();
  }

  /** A peer sees the master as down though it answers here; its INFO may show why. */
  private void lookAgain(WatchedPrimary primary) {
    if (!primary.node().hasInfoSince(ctx.now, REPORT_RECENT_MILLIS)) {
      primary.node().wantInfo();
      primary.touch();
    }
  }

  private boolean mayVote(WatchedPrimary primary, Event.IsDownAsked question, Epoch asked) {
    if (!question.ordered() && FailoverInhibitors.of(ctx, primary).isPresent()) {
      return false;
    }
    if (primary.failover() instanceof Failover.Reconfiguring
        && ServerViews.mode(primary) != ServerViews.Mode.NONE) {
      return false; // The candidate asks about the former master, so it would only cause an outage.
    }
    return ctx.electorate
        .map(e -> e.mayVote(ctx.myId, question.candidate(), question.electorate(), asked))
        .orElse(true);
  }

  private void consider(WatchedPrimary primary, Event.IsDownAsked question, Epoch asked) {
    String candidate = question.candidate();
    List<Effect> words = new ArrayList<>();
    if (asked.isAfter(ctx.currentEpoch)) {
      words.add(primary.adopt(asked));
    }
    if (asked.isAfter(ctx.electionEpoch)) {
      ctx.electionEpoch = asked;
    }
    // Between Sentinel HA peers, another master's newer epoch does not invalidate this election.
    boolean isOurs = primary.peerState(candidate).map(o -> o.peer.isOurKind).orElse(false);
    boolean counts = isOurs && asked.isAfter(primary.configEpoch);
    Votes after =
        mayVote(primary, question, asked)
            ? primary.votes.request(candidate, asked, counts ? asked : ctx.currentEpoch)
            : primary.votes;
    if (!after.equals(primary.votes)) {
      primary.vote(after);
      words.add(new Effect.Announce(Notices.vote(primary, candidate, asked)));
      if (!candidate.equals(ctx.myId)) {
        Election.supersededBy(ctx, primary, candidate, asked);
      }
      if (isOurs && !primary.isDown()) {
        Standby.begin(primary, candidate, asked);
      }
      primary.observer.voted(candidate, asked);
    }
    if (!words.isEmpty()) {
      ctx.durability.whenSafe(ctx.durability.change(), words);
    }
  }

  private void answer(long requestId, WatchedPrimary primary, boolean down) {
    Votes votes = primary.votes;
    Reply withVote =
        new Reply.DownState(down, votes.candidate().orElse(NOBODY), votes.epoch().value());
    if (ctx.durability.isSafe(primary.votedVersion)) {
      ctx.answer(requestId, withVote);
      return;
    }
    long savedEpoch =
        ctx.durability.savedPrimary(primary.name).map(p -> p.leaderEpoch().value()).orElse(0L);
    ctx.durability.whenSafe(
        primary.votedVersion,
        new Effect.Answer(requestId, withVote),
        new Effect.Answer(requestId, new Reply.DownState(down, NOBODY, savedEpoch)));
  }

  /** Processes a peer's answer to this supervisor's query. */
  public void answered(Peer peer, Event.IsDownAnswered answer) {
    Optional<PeerState> found = peer.stateOf(answer.primaryId());
    if (found.isEmpty()) {
      return; // The master was removed meanwhile.
    }
    PeerState peerState = found.get();
    WatchedPrimary primary = peerState.primary();
    boolean isAboutPresent = peerState.answered(ctx.now, answer.down());
    boolean named = !answer.leader().equals(NOBODY);
    if (isAboutPresent) {
      primary.observer.peerSays(peer, answer.down());
    }
    primary.observer.voteHeard(
        peer, named ? Optional.of(answer.leader()) : Optional.empty(), answer.leaderEpoch());
    if (named && ctx.isVoter(peer.runId) && ctx.currentEpoch.believes(answer.leaderEpoch())) {
      Epoch epoch = new Epoch(answer.leaderEpoch());
      peerState.voted(answer.leader(), epoch);
      Election.voteHeard(primary, peer.runId, answer.leader(), epoch);
    }
    primary.touch();
  }
}
