package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Moment;
import io.sentinelha.core.engine.Account.Outcome;
import io.sentinelha.core.engine.Account.Standing;
import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.FailoverObserver;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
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

  private static final int MOST_MOMENTS = 200;
  private static final int MOST_VERDICTS = 100;

  private final Context ctx;
  private final WatchedPrimary primary;

  private final Crisis crisis = new Crisis();

  /** When the master last reported the master role. */
  private long lastAsPrimary = Times.NEVER;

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
  private final VoteRoll votes = new VoteRoll();
  private List<Verdict> verdicts = List.of();

  // Data loss.
  private final Lives lives = new Lives();
  private final LossNews lossNews;

  private final Aftermath aftermath;

  private final RestartDataLoss restartLoss;

  public FailoverRecorder(Context ctx, WatchedPrimary primary) {
    this.ctx = ctx;
    this.primary = primary;
    this.lossNews = new LossNews(ctx, primary);
    this.aftermath = new Aftermath(ctx, lossNews);
    this.restartLoss = new RestartDataLoss(ctx, primary, lossNews);
  }

  // The outage.

  @Override
  public void down(Cause why) {
    DataNode node = primary.node();
    // Before the first INFO, lastValidReply is only the link's creation time.
    boolean wasHeard = node.info().receivedAt() != Times.NEVER;
    long lastHeard = wasHeard ? node.link.view().lastValidReply() : Times.NEVER;
    // A demoted master still replies, but accepts no writes.
    boolean isDemoted = why == Cause.ACTS_AS_REPLICA;
    long lastServed = why == Cause.ISOLATED ? primary.writeRefusal.since() : lastHeard;
    crisis.begin(why, isDemoted ? lastAsPrimary : lastServed);
    crisis(What.DOWN, ctx.myId, Findings.of(why, primary, ctx.now));
  }

  @Override
  public void up() {
    if (!crisis.isQuiet()) {
      crisis(What.UP_AGAIN, ctx.myId, "");
      if (primary.isIdle()) {
        close("the master answers again");
      }
    }
  }

  @Override
  public void peerSays(Peer peer, boolean down) {
    boolean watched = open || !crisis.isQuiet();
    if (watched && crisis.isNews(peer.runId, down)) {
      crisis(down ? What.PEER_SAYS_DOWN : What.PEER_SAYS_UP, peer.runId, "");
    }
  }

  @Override
  public void agreed(int agreeing, int quorum) {
    crisis(What.AGREED, "", agreeing + " of " + primary.voters() + " agree, quorum " + quorum);
  }

  @Override
  public void notAgreed() {
    if (crisis.isQuiet()) {
      return; // The master's recovery was already recorded.
    }
    crisis(What.NOT_AGREED, "", "the quorum no longer agrees that it is down");
  }

  @Override
  public void heldBack(String why) {
    crisis(What.HELD_BACK, "", why);
  }

  @Override
  public void meanwhile(What what, String subject, String details) {
    if ((open || !crisis.isQuiet()) && !crisis.has(what, subject, details)) {
      crisis(what, subject, details);
      primary.viewChanged();
      if (open) {
        handOut();
      }
    }
  }

  @Override
  public List<Moment> outage() {
    return primary.isDown() ? List.copyOf(crisis.moments()) : List.of();
  }

  private void crisis(What what, String subject, String details) {
    if (!crisis.note(ctx.now, what, subject, details)) {
      omitted++;
    }
  }

  // The election.

  @Override
  public void stood(Epoch in, boolean byOrder) {
    begin(in);
    Optional<Cause> ordered = Optional.of(Cause.ORDERED).filter(any -> byOrder);
    trigger =
        primary.failover().switchover().flatMap(SwitchoverRequest::to).equals(from)
            ? Optional.of(Cause.NO_TERM)
            : ordered;
    standing = Standing.CANDIDATE;
    note(
        What.CANDIDATE, ctx.myId, "epoch " + in + trigger.map(why -> ", " + why.text()).orElse(""));
    ownVote(ctx.myId);
  }

  @Override
  public void stoodAgain(Epoch in) {
    epoch = in;
    votes.clear();
    note(
        What.NEW_EPOCH, ctx.myId, "a newer epoch has begun: the election continues in epoch " + in);
    ownVote(ctx.myId);
  }

  @Override
  public void voted(String candidate, Epoch in) {
    if (!primary.isIdle()) {
      note(What.VOTED, candidate, "epoch " + in + ", while this failover continues");
      return;
    }
    begin(in);
    if (!candidate.equals(ctx.myId)) {
      standing = Standing.VOTER;
      note(What.VOTED, candidate, "epoch " + in);
    }
    ownVote(candidate);
    handOut();
  }

  private void ownVote(String candidate) {
    votes.own(ctx.myId, candidate, ctx.now);
  }

  @Override
  public void voteAsked(Peer peer, long in) {
    if (open && in == epoch.value()) {
      votes.asked(peer.runId, ctx.now);
    }
  }

  @Override
  public void voteHeard(Peer peer, Optional<String> candidate, long in) {
    if (open) {
      votes.heard(peer.runId, candidate.filter(c -> in == epoch.value()), ctx.now);
    }
  }

  @Override
  public void elected() {
    standing = Standing.LEADER;
    leader = Optional.of(ctx.myId);
    boolean isAlone = trigger.isPresent() && !primary.needsVotesWhenOrdered();
    note(What.ELECTED, ctx.myId, isAlone ? "forced: no votes needed" : tally(ctx.myId));
    handOut();
  }

  @Override
  public void lostTo(String winner) {
    leader = Optional.of(winner);
    note(What.LOST, winner, tally(winner));
  }

  private String tally(String candidate) {
    long count = votes.count(candidate);
    return count + " of " + primary.voters() + " votes, " + needed() + " needed";
  }

  private int needed() {
    return Math.max(Ballot.majority(primary.voters()), primary.settings.quorum());
  }

  // The promotion.

  @Override
  public void selected(DataNode chosen) {
    note(What.SELECTED, chosen.address, "");
    handOut();
  }

  @Override
  public void assessed(String verdict) {
    reason = verdict;
  }

  @Override
  public void judged(List<Verdict> all) {
    verdicts = all.size() <= MOST_VERDICTS ? all : all.subList(0, MOST_VERDICTS);
    omitted += all.size() - verdicts.size();
  }

  @Override
  public void promotionRefused(DataNode chosen, String error) {
    note(What.PROMOTION_REFUSED, chosen.address, error);
  }

  @Override
  public void promotionSent(DataNode chosen) {
    String details = Findings.of(primary.settings.enforcedGuard());
    note(What.PROMOTION_SENT, chosen.address, details);
  }

  @Override
  public void promoted(DataNode chosen) {
    to = Optional.of(chosen.address);
    note(What.PROMOTED, chosen.address, "reports that it is a master");
    aftermath.count(countLoss(chosen.address));
  }

  private LossCount countLoss(Endpoint successor) {
    restartLoss.replacedBy(successor);
    return LossCount.begin(primary, successor, lives, ctx.now);
  }

  @Override
  public void saved() {
    note(What.SAVED, "", "the new configuration is saved and is being announced");
    handOut();
  }

  @Override
  public void noteNode(What what, DataNode node) {
    note(what, node.address, "");
  }

  @Override
  public void timeIsUp() {
    note(What.TIME_IS_UP, "", "the remaining replicas are reconfigured without waiting");
  }

  @Override
  public void switched(Endpoint where) {
    to = Optional.of(where);
    note(What.SWITCHED, where, "");
    finish(Outcome.SWITCHED, reason);
  }

  @Override
  public void movedBy(Peer teller, Endpoint where, Epoch in) {
    Optional<DataNode> replaced = announcedHere().filter(own -> !own.address.equals(where));
    replaced.ifPresent(own -> switched(own.address));
    begin(in);
    if (replaced.isPresent()) {
      from = Optional.of(replaced.get().address);
      aftermath.count(LossCount.beginBehind(replaced.get(), where));
    } else if (!aftermath.isCounting()) { // Keep the estimate of this supervisor's promotion.
      aftermath.count(countLoss(where));
    }
    to = Optional.of(where);
    leader = leader.or(() -> votes.winner(needed()));
    note(What.SWITCHED, where, "announced by " + teller.runId);
    finish(Outcome.SWITCHED, "");
  }

  /** The node that this supervisor has promoted, while the replicas are being reconfigured. */
  private Optional<DataNode> announcedHere() {
    return open && primary.failover() instanceof Reconfiguring r && r.formerDemoted()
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
    crisis.over();
  }

  private void begin(Epoch in) {
    if (in.equals(epoch) && (open || outcome == Outcome.ABORTED)) {
      open = true; // It was closed too early: the same attempt continues.
      outcome = Outcome.UNDER_WAY;
      reason = "";
      return;
    }
    aborted("no result was announced before epoch " + in + " began");
    epoch = in;
    open = true;
    trigger = Optional.empty();
    standing = Standing.OBSERVER;
    outcome = Outcome.UNDER_WAY;
    reason = "";
    from = Optional.of(primary.node().address);
    to = Optional.empty();
    leader = Optional.empty();
    omitted = 0;
    moments.clear();
    votes.clear();
    verdicts = List.of();
    aftermath.forget();
  }

  private void note(What what, Endpoint subject, String details) {
    note(what, subject.toString(), details);
  }

  private void note(What what, String subject, String details) {
    if (moments.size() < MOST_MOMENTS) {
      moments.add(new Moment(ctx.now, what, subject, details));
    } else {
      omitted++;
    }
  }

  private void finish(Outcome how, String why) {
    noteWhoWasNotReached();
    open = false;
    outcome = how;
    reason = why;
    Account account = account();
    ctx.emit(new Effect.Chronicle(account));
    if (how == Outcome.ABORTED && isOwn() && !crisis.isQuiet()) {
      crisis(What.ABORTED, "", "epoch " + epoch + ": " + why); // Shown in later attempts.
    }
    if (how == Outcome.SWITCHED) {
      aftermath.ended(account);
    }
    if (how == Outcome.SWITCHED || !primary.isDown()) {
      crisis.over();
    }
  }

  private void handOut() {
    ctx.emit(new Effect.Chronicle(account()));
  }

  private void noteWhoWasNotReached() {
    if (isOwn()) {
      for (PeerState peerState : primary.peerStates()) {
        if (trigger.isEmpty() && !peerState.peer.link.isOpen()) {
          votes.notReached(peerState.peer.runId);
        }
      }
    }
  }

  @Override
  public void reported(DataNode node) {
    aftermath.reported(node);
    if (node.role().reported() == Role.PRIMARY && node.address.equals(primary.address())) {
      lastAsPrimary = ctx.now;
    } else if (node.role().reported() == Role.PRIMARY
        && node != primary.node()
        && primary.isDown()
        && !node.task().beingPromoted()) {
      meanwhile(What.CLAIMS_ROLE, node.address.toString(), "");
    }
    if (lives.reported(primary, node)) {
      lives.previous().ifPresent(restartLoss::restarted);
    }
    restartLoss.reported(node);
  }

  @Override
  public Optional<Loss> lastLoss() {
    return lossNews.last();
  }

  private Account account() {
    List<Moment> timeline = new ArrayList<>(crisis.moments());
    timeline.addAll(moments);
    timeline.sort(Comparator.comparingLong(Moment::at));
    Map<String, Endpoint> others = new LinkedHashMap<>();
    primary.peerStates().forEach(o -> others.put(o.peer.runId, o.peer.address));
    return new Account(
        primary.name,
        epoch.value(),
        ctx.myId,
        standing,
        trigger.orElseGet(crisis::cause),
        outcome,
        reason,
        from.orElse(primary.node().address),
        to,
        leader,
        primary.settings.quorum(),
        primary.voters(),
        needed(),
        crisis.lastSignOfLife(),
        timeline,
        omitted,
        votes.all(),
        verdicts,
        others,
        aftermath.loss(),
        "");
  }

  @Override
  public void pass(Archive archive) {
    crisis.pass(archive);
    epoch = archive.value(Epoch.class, epoch);
    open = archive.flag(open);
    trigger = archive.optional(Cause.class, trigger);
    standing = archive.value(Standing.class, standing);
    outcome = archive.value(Outcome.class, outcome);
    reason = archive.value(String.class, reason);
    from = archive.optional(Endpoint.class, from);
    to = archive.optional(Endpoint.class, to);
    leader = archive.optional(String.class, leader);
    omitted = archive.small(omitted);
    archive.passAll(Moment.class, moments);
    votes.pass(archive);
    verdicts = archive.list(Verdict.class, verdicts);
    aftermath.pass(archive);
    lives.pass(archive);
    lossNews.pass(archive);
    restartLoss.pass(archive);
    lastAsPrimary = archive.number(lastAsPrimary);
  }
}
