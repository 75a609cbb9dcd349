package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Moment;
import io.sentinelha.core.engine.Account.Outcome;
import io.sentinelha.core.engine.Account.Standing;
import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.FailoverObserver;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the failover records of one master. No decision depends on it.
 *
 * <p>The timeline of an outage is shared by all attempts during it; the rest starts again with each
 * epoch. A record is emitted at each milestone, when the attempt ends, and again if later INFO
 * replies refine the loss estimate.
 */
public final class FailoverRecorder implements FailoverObserver {

  private static final int MAX_ENTRIES = 200;
  private static final int MAX_VERDICTS = 100;

  private final EngineContext ctx;

  private final MonitoredMaster master;

  private final OutageLog outageLog = new OutageLog();

  /** When the master last reported the master role. */
  private long lastAsMaster = EngineTime.NEVER;

  // The current attempt.
  private Epoch epoch = Epoch.ZERO;
  private boolean open;

  /** Why this supervisor started the election, if not because the master is down. */
  private Optional<Cause> trigger = Optional.empty();

  private Standing standing = Standing.OBSERVER;
  private Outcome outcome = Outcome.UNDER_WAY;
  private String reason = "";
  private Optional<Endpoint> from = Optional.empty();
  private Optional<Endpoint> to = Optional.empty();
  private Optional<String> leader = Optional.empty();
  private int omitted;
  private final List<Moment> moments = new ArrayList<>();
  private final VoteLog votes = new VoteLog();
  private List<Verdict> verdicts = List.of();

  // Data loss.
  private final MasterProgressTracker progress = new MasterProgressTracker();
  private final LossPublisher lossPublisher;

  private final LossTracker lossTracker;

  private final RestartDataLoss restartLoss;

  public FailoverRecorder(EngineContext ctx, MonitoredMaster master) {
    this.ctx = ctx;
    this.master = master;
    this.lossPublisher = new LossPublisher(master);
    this.lossTracker = new LossTracker(ctx, lossPublisher);
    this.restartLoss = new RestartDataLoss(ctx, master, lossPublisher);
  }

  // The outage.

  @Override
  public void down(Cause why) {
    DataNode node = master.node();
    // Before the first INFO, lastValidReply is only the link's creation time.
    boolean wasHeard = node.info().receivedAt() != EngineTime.NEVER;
    long lastHeard = wasHeard ? node.link.view().lastValidReply() : EngineTime.NEVER;
    // A demoted master still replies, but accepts no writes.
    boolean isDemoted = why == Cause.ACTS_AS_REPLICA;
    long lastServed = why == Cause.ISOLATED ? master.guard().refusal.since() : lastHeard;
    outageLog.begin(why, isDemoted ? lastAsMaster : lastServed);
    noteOutage(What.DOWN, ctx.myId, TimelineDetails.of(why, master, ctx.now));
  }

  @Override
  public void up() {
    if (!outageLog.isEmpty()) {
      noteOutage(What.UP_AGAIN, ctx.myId, "");
      if (master.isIdle()) {
        close("the master answers again");
      }
    }
  }

  @Override
  public void peerReported(PeerSupervisor peer, boolean down) {
    boolean watched = open || !outageLog.isEmpty();
    if (watched && outageLog.peerReportChanged(peer.runId, down)) {
      noteOutage(down ? What.PEER_SAYS_DOWN : What.PEER_SAYS_UP, peer.runId, "");
    }
  }

  @Override
  public void agreed(int agreeing, int quorum) {
    noteOutage(What.AGREED, "", agreeing + " of " + master.voters() + " agree, quorum " + quorum);
  }

  @Override
  public void notAgreed() {
    if (outageLog.isEmpty()) {
      return; // The master's recovery was already recorded.
    }
    noteOutage(What.NOT_AGREED, "", "the quorum no longer agrees that it is down");
  }

  @Override
  public void blocked(String why) {
    noteOutage(What.HELD_BACK, "", why);
  }

  @Override
  public void noteDuringOutage(What what, String subject, String details) {
    if ((open || !outageLog.isEmpty()) && !outageLog.has(what, subject, details)) {
      noteOutage(what, subject, details);
      master.viewChanged();
      if (open) {
        emitRecord();
      }
    }
  }

  @Override
  public List<Moment> outage() {
    return master.isDown() ? List.copyOf(outageLog.moments()) : List.of();
  }

  private void noteOutage(What what, String subject, String details) {
    if (!outageLog.note(ctx.now, what, subject, details)) {
      omitted++;
    }
  }

  // The election.

  @Override
  public void electionStarted(Epoch in, boolean forced) {
    begin(in);
    Optional<Cause> ordered = forced ? Optional.of(Cause.ORDERED) : Optional.empty();
    trigger =
        master
            .activeFailover()
            .filter(Failover.Active::isReelection)
            .map(active -> active.changesRole() ? Cause.ORDERED : Cause.NO_TERM)
            .or(() -> ordered);
    standing = Standing.CANDIDATE;
    note(
        What.CANDIDATE, ctx.myId, "epoch " + in + trigger.map(why -> ", " + why.text()).orElse(""));
    ownVote(ctx.myId);
  }

  @Override
  public void electionMoved(Epoch in) {
    epoch = in;
    votes.clear();
    note(
        What.NEW_EPOCH, ctx.myId, "a newer epoch has begun: the election continues in epoch " + in);
    ownVote(ctx.myId);
  }

  @Override
  public void voted(String candidate, Epoch in) {
    if (!master.isIdle()) {
      note(What.VOTED, candidate, "epoch " + in + ", while this failover continues");
      return;
    }
    begin(in);
    if (!candidate.equals(ctx.myId)) {
      standing = Standing.VOTER;
      note(What.VOTED, candidate, "epoch " + in);
    }
    ownVote(candidate);
    emitRecord();
  }

  private void ownVote(String candidate) {
    votes.own(ctx.myId, candidate, ctx.now);
  }

  @Override
  public void voteRequested(PeerSupervisor peer, long in) {
    if (open && in == epoch.value()) {
      votes.asked(peer.runId, ctx.now);
    }
  }

  @Override
  public void voteReceived(PeerSupervisor peer, Optional<String> candidate, long in) {
    if (open) {
      votes.received(peer.runId, candidate.filter(c -> in == epoch.value()), ctx.now);
    }
  }

  @Override
  public void elected() {
    standing = Standing.LEADER;
    leader = Optional.of(ctx.myId);
    boolean isAlone = trigger.isPresent() && !new GroupMode(master).needsVotesWhenForced();
    note(What.ELECTED, ctx.myId, isAlone ? "forced: no votes needed" : tally(ctx.myId));
    emitRecord();
  }

  @Override
  public void lostTo(String winner) {
    leader = Optional.of(winner);
    note(What.LOST, winner, tally(winner));
  }

  private String tally(String candidate) {
    long count = votes.count(candidate);
    return count + " of " + master.voters() + " votes, " + needed() + " needed";
  }

  private int needed() {
    return Math.max(Ballot.majority(master.voters()), master.settings().quorum());
  }

  // The promotion.

  @Override
  public void selected(DataNode chosen) {
    note(What.SELECTED, chosen.address, "");
    emitRecord();
  }

  @Override
  public void assessed(String verdict) {
    reason = verdict;
  }

  @Override
  public void replicasRanked(List<Verdict> all) {
    verdicts = all.size() <= MAX_VERDICTS ? all : all.subList(0, MAX_VERDICTS);
    omitted += all.size() - verdicts.size();
  }

  @Override
  public void promotionSent(DataNode chosen) {
    String details = TimelineDetails.of(master.settings().enforcedGuard());
    note(What.PROMOTION_SENT, chosen.address, details);
  }

  @Override
  public void promoted(DataNode chosen) {
    to = Optional.of(chosen.address);
    note(What.PROMOTED, chosen.address, "reports that it is a master");
    track(countLoss(chosen.address));
  }

  /** A standby's stream is the source's: it goes on, and the next head fetches what it lacks. */
  private void track(LossEstimate estimate) {
    if (!master.mode.followsSource()) {
      lossTracker.count(estimate);
    }
  }

  private LossEstimate countLoss(Endpoint successor) {
    restartLoss.replacedBy(successor);
    return LossEstimate.begin(master, successor, progress, ctx.now);
  }

  @Override
  public void saved() {
    note(What.SAVED, "", "the new configuration is saved and is being announced");
    emitRecord();
  }

  @Override
  public void noteNode(What what, DataNode node) {
    note(what, node.address, "");
  }

  @Override
  public void switched(Endpoint where) {
    to = Optional.of(where);
    note(What.SWITCHED, where, "");
    finish(Outcome.SWITCHED, reason);
  }

  @Override
  public void movedBy(PeerSupervisor announcer, Endpoint where, Epoch in) {
    Optional<DataNode> replaced = announcedHere().filter(own -> !own.address.equals(where));
    replaced.ifPresent(own -> switched(own.address));
    begin(in);
    if (replaced.isPresent()) {
      from = Optional.of(replaced.get().address);
      track(LossEstimate.beginAfterReplacement(master, replaced.get(), where));
    } else if (!lossTracker.isCounting()) { // Keep the estimate of this supervisor's promotion.
      track(countLoss(where));
    }
    to = Optional.of(where);
    leader = leader.or(() -> votes.winner(needed()));
    note(What.SWITCHED, where, "announced by " + announcer.runId);
    finish(Outcome.SWITCHED, "");
  }

  /** The node that this supervisor has promoted, while the replicas are being reconfigured. */
  private Optional<DataNode> announcedHere() {
    return open && master.failover() instanceof Reconfiguring r && r.formerDemoted()
        ? Optional.of(r.promoted())
        : Optional.empty();
  }

  @Override
  public void kept() {
    if (open) {
      finish(Outcome.KEPT, reason);
    }
  }

  @Override
  public void aborted(String why) {
    if (open) {
      if (isOwn()) {
        note(What.ABORTED, "", why);
      }
      finish(Outcome.ABORTED, why);
    }
  }

  private boolean isOwn() {
    return standing == Standing.CANDIDATE || standing == Standing.LEADER;
  }

  @Override
  public void close(String why) {
    aborted(why);
    outageLog.reset();
  }

  private void begin(Epoch in) {
    if (in.equals(epoch) && (open || outcome == Outcome.ABORTED)) {
      open = true; // It was closed too early: the same attempt continues.
      outcome = Outcome.UNDER_WAY;
      reason = "";
      return;
    }
    aborted(
        epoch.isAfter(in)
            ? "the failover of the earlier epoch " + in + " took effect instead"
            : "no result was announced before epoch " + in + " began");
    epoch = in;
    open = true;
    trigger = Optional.empty();
    standing = Standing.OBSERVER;
    outcome = Outcome.UNDER_WAY;
    reason = "";
    from = Optional.of(master.node().address);
    to = Optional.empty();
    leader = Optional.empty();
    omitted = 0;
    moments.clear();
    votes.clear();
    verdicts = List.of();
    lossTracker.reset();
  }

  private void note(What what, Endpoint subject, String details) {
    note(what, subject.toString(), details);
  }

  @Override
  public void note(What what, String subject, String details) {
    if (moments.size() < MAX_ENTRIES) {
      moments.add(new Moment(ctx.now, what, subject, details));
    } else {
      omitted++;
    }
  }

  private void finish(Outcome how, String why) {
    noteUnreachableVoters();
    open = false;
    outcome = how;
    reason = why;
    Account account = account();
    ctx.emit(new Effect.RecordFailover(account));
    if (how == Outcome.ABORTED && isOwn() && !outageLog.isEmpty()) {
      noteOutage(What.ABORTED, "", "epoch " + epoch + ": " + why); // Shown in later attempts.
    }
    if (how == Outcome.SWITCHED) {
      lossTracker.ended(account);
    }
    if (how == Outcome.SWITCHED || !master.isDown()) {
      outageLog.reset();
    }
  }

  private void emitRecord() {
    ctx.emit(new Effect.RecordFailover(account()));
  }

  private void noteUnreachableVoters() {
    if (isOwn()) {
      for (PeerState peerState : master.peerStates()) {
        if (trigger.isEmpty() && !peerState.peer.link.isOpen()) {
          votes.notReached(peerState.peer.runId);
        }
      }
    }
  }

  @Override
  public void infoReceived(DataNode node) {
    lossTracker.infoReceived(node);
    if (node.role.reported == Role.PRIMARY && node.address.equals(master.address())) {
      lastAsMaster = ctx.now;
    } else if (node.role.reported == Role.PRIMARY
        && node != master.node()
        && master.isDown()
        && !node.task.beingPromoted) {
      noteDuringOutage(What.CLAIMS_ROLE, node.address.toString(), "");
    }
    if (progress.infoReceived(master, node)) {
      progress.previous().ifPresent(restartLoss::restarted);
    }
    restartLoss.infoReceived(node);
  }

  @Override
  public Optional<Loss> lastLoss() {
    return lossPublisher.last();
  }

  private Account account() {
    List<Moment> timeline = new ArrayList<>(outageLog.moments());
    timeline.addAll(moments);
    timeline.sort(Comparator.comparingLong(Moment::at));
    Map<String, Endpoint> others = new LinkedHashMap<>();
    master.peerStates().forEach(o -> others.put(o.peer.runId, o.peer.address));
    return new Account(
        master.name,
        epoch.value(),
        ctx.myId,
        standing,
        trigger.orElseGet(outageLog::cause),
        outcome,
        reason,
        from.orElse(master.node().address),
        to,
        leader,
        master.settings().quorum(),
        master.voters(),
        needed(),
        outageLog.lastSignOfLife(),
        timeline,
        omitted,
        votes.all(),
        verdicts,
        others,
        lossTracker.loss(),
        "");
  }
}
