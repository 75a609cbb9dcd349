package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PeerSupervisor;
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
public record VoteHandler(EngineContext ctx, MasterRegistry registry) {

  private static final String NO_VOTE = "*";

  public void asked(Event.IsDownAsked query) {
    List<MonitoredMaster> names = registry.mastersAt(query.ip(), query.port());
    Optional<MonitoredMaster> found = names.stream().findFirst();
    boolean down = found.map(MonitoredMaster::isDown).orElse(false) && !ctx.tilt.isActive();
    found.filter(master -> !master.isDown()).ifPresent(this::refreshInfo);
    if (found.isEmpty()) {
      ctx.resolveIfNeeded(query.ip(), "");
    }
    if (found.isEmpty() || query.candidate().equals(NO_VOTE)) {
      ctx.answer(query.requestId(), new EngineReply.DownState(down, NO_VOTE, 0));
      found.ifPresent(master -> new DownQueries(ctx, master).queryBack());
      return;
    }
    MonitoredMaster master = found.get();
    if (ctx.currentEpoch.believes(query.epoch())) {
      consider(names, query, new Epoch(query.epoch()));
    }
    answer(query.requestId(), master, down);
    master.scheduleEvaluation();
  }

  /** A peer sees the master as down though it answers here; its INFO may show why. */
  private void refreshInfo(MonitoredMaster master) {
    if (!master.node().hasInfoSince(Timings.WATCH_POLL)) {
      master.node().scheduleInfo();
      master.scheduleEvaluation();
    }
  }

  private boolean mayVote(MonitoredMaster master, Event.IsDownAsked query, Epoch asked) {
    new FailoverDelay(ctx, master).startClock();
    if (!query.ordered() && new FailoverInhibitors(ctx, master).restraint().isPresent()) {
      return false;
    }
    if (master.current() != master.node() && master.protocol().attemptsStopWrites()) {
      return false; // The candidate asks about the former master, so it would only cause an outage.
    }
    return ctx.electorate
        .map(e -> e.mayVote(ctx.myId, query.candidate(), query.electorate(), asked))
        .orElse(true);
  }

  /** A request does not say which of a server's names it is for, so all of them share one vote. */
  private void consider(List<MonitoredMaster> names, Event.IsDownAsked query, Epoch asked) {
    MonitoredMaster master = names.get(0);
    String candidate = query.candidate();
    List<Effect> effects = new ArrayList<>();
    if (asked.isAfter(ctx.currentEpoch)) {
      effects.add(master.adopt(asked));
    }
    ctx.electionEpoch = ctx.electionEpoch.max(asked);
    master.contestedEpoch = master.contestedEpoch.max(asked);
    // Between Sentinel HA peers, another master's newer epoch does not invalidate this election.
    boolean isSentinelHa = master.peerState(candidate).map(o -> o.peer.isSentinelHa).orElse(false);
    boolean counts = isSentinelHa && asked.isAfter(master.configEpoch);
    Votes after =
        mayVote(master, query, asked)
                && names.stream().skip(1).allMatch(other -> asked.isAfter(other.votes.epoch()))
            ? master.votes.request(candidate, asked, counts ? asked : ctx.currentEpoch)
            : master.votes;
    if (!after.equals(master.votes)) {
      names.forEach(name -> name.vote(after));
      effects.add(new Effect.Announce(master.events.vote(candidate, asked)));
      if (!candidate.equals(ctx.myId)) {
        new LeaderElection(ctx, master).supersededBy(candidate, asked);
      }
      if (isSentinelHa && !master.isDown()) {
        new SwitchoverRecovery(ctx, master).begin(candidate, asked);
      }
      master.observer.voted(candidate, asked);
    }
    if (!effects.isEmpty()) {
      ctx.durability.whenSaved(ctx.durability.change(), effects);
    }
  }

  private void answer(long requestId, MonitoredMaster master, boolean down) {
    Votes votes = master.votes;
    EngineReply withVote =
        new EngineReply.DownState(down, votes.candidate().orElse(NO_VOTE), votes.epoch().value());
    if (ctx.durability.isSaved(master.votedVersion)) {
      ctx.answer(requestId, withVote);
      return;
    }
    long savedEpoch =
        ctx.durability.savedMaster(master.name).map(p -> p.leaderEpoch().value()).orElse(0L);
    ctx.durability.whenSaved(
        master.votedVersion,
        new Effect.Answer(requestId, withVote),
        new Effect.Answer(requestId, new EngineReply.DownState(down, NO_VOTE, savedEpoch)));
  }

  /** Processes a peer's answer to this supervisor's query. */
  public void answered(MonitoredMaster master, PeerState peerState, Event.IsDownAnswered answer) {
    if (peerState.lastVoteReported(answer.leader(), answer.leaderEpoch())) {
      master.scheduleEvaluation();
      return;
    }
    PeerSupervisor peer = peerState.peer;
    boolean isAboutPresent = peerState.answered(ctx.now, answer.down());
    boolean named = !answer.leader().equals(NO_VOTE);
    if (isAboutPresent) {
      master.observer.peerReported(peer, answer.down());
    }
    master.observer.voteReceived(
        peer, named ? Optional.of(answer.leader()) : Optional.empty(), answer.leaderEpoch());
    if (named && ctx.isVoter(peer.runId) && ctx.currentEpoch.believes(answer.leaderEpoch())) {
      Epoch epoch = new Epoch(answer.leaderEpoch());
      peerState.voted(answer.leader(), epoch);
      new LeaderElection(ctx, master).voteReceived(peer.runId, answer.leader(), epoch);
    }
    master.scheduleEvaluation();
  }
}
