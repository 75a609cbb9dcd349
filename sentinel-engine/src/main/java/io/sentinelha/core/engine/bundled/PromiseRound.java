package io.sentinelha.core.engine.bundled;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.FailoverInhibitors;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.failover.RoleCommands;
import io.sentinelha.core.engine.failover.ZoneRules;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Promising;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The leader's side of a view change: collects promises, and picks the master among the servers
 * that {@link ViewChange} allows. The timeouts affect only which server is picked and when to
 * abort; none can lose a write. The wait for further promises must be shorter than a stage of the
 * view change, and long enough to ask a server again.
 */
final class PromiseRound {

  /** How long to wait for the other reachable servers once there is a quorum. */
  private static final long STRAGGLER_MILLIS = 100;

  private static final long REPEAT_MILLIS = 25;
  private static final long REFUSED_MILLIS = 250;
  private static final long ZONE_CATCH_UP_MILLIS = 500;

  /** How many members of a replica set have promised with their data. */
  private record Witnesses(int found, int members, int needed) {
    @Override
    public String toString() {
      return "%s of %s servers answered with their data, %s are needed"
          .formatted(found, members, needed);
    }
  }

  private final EngineContext ctx;
  private final MonitoredMaster master;
  private final Promising stage;

  private final Fencing fencing;
  private final List<DataNode> servers;
  private ViewChange change;

  private PromiseRound(EngineContext ctx, MonitoredMaster master, Promising stage) {
    this.ctx = ctx;
    this.master = master;
    this.stage = stage;

    this.fencing = Fencing.of(master);
    // An isolated master's promise would force its successor to copy from it, which cannot succeed.
    // If a quorum needs it, it is asked: the others refuse its stream once they have promised.
    boolean withoutMaster =
        stage.planned().isEmpty()
            && !stage.wanted().equals(Optional.of(master.node()))
            && master.isIsolated()
            && ServerViews.hasQuorumAmong(master, node -> node != master.node());
    this.servers =
        ServerViews.servers(master).stream()
            .filter(node -> !withoutMaster || node != master.node())
            .toList();
    this.change = ServerViews.viewChange(master, stage.term(), stage.known(), this::hasPromised);
  }

  static void run(EngineContext ctx, MonitoredMaster master, Promising stage) {
    new PromiseRound(ctx, master, stage).advance();
  }

  private boolean hasPromised(DataNode node) {
    return fencing == Fencing.FENCE_COMMAND
        ? node.info().lossless().fencedIn() == stage.epoch().value()
            && !node.info().isLoading()
            && node.info().report().isPresent()
        : ServerViews.promised(node).equals(stage.term());
  }

  private void advance() {
    if (servers.stream().anyMatch(this::promisedOtherLeader)) {
      abort("a server has promised another leader");
      return;
    }
    servers.stream().filter(node -> !hasPromised(node)).forEach(this::askForPromise);
    boolean late = ctx.isDue(stage.since() + master.protocol().leaderTimeout());
    Optional<ReplicaSet> lacking = change.setWithoutQuorum();
    if (!late
        && servers.stream().anyMatch(lacking.isPresent() ? this::mayYetPromise : this::isAwaited)) {
      return;
    }
    if (lacking.isPresent() && !mayLoseWrites()) {
      if (late) {
        master.electionTimer.timedOut();
      }
      abort("acknowledged writes may be missing: " + witnesses(lacking.get()));
      return;
    }
    // If every member was replaced by an empty server, there is a quorum but no server may lead.
    boolean hasMember =
        servers.stream()
            .filter(node -> !isNamed() || isWanted(node))
            .filter(this::hasPromised)
            .anyMatch(this::isEligible);
    Optional<Witnesses> shortfall = Optional.empty();
    if (mayLoseWrites() && (lacking.isPresent() || !hasMember)) {
      shortfall = Optional.of(witnesses(lacking.orElse(change.nextView().newestSet())));
      change = change.forced();
    }
    if (isNamed()) {
      leadWithKept(stage.wanted().orElseThrow(), shortfall);
    } else {
      choose(candidates(), shortfall);
    }
  }

  /** Whether an operator has named the server to keep. */
  private boolean isNamed() {
    return stage.reason().keep().isPresent();
  }

  /** It copies nothing first, because that could replace the data that it was named for. */
  private void leadWithKept(DataNode kept, Optional<Witnesses> lacking) {
    if (hasPromised(kept) && isEligible(kept)) {
      lead(kept, lacking);
    } else {
      abort(ctx.announced(kept.address) + " has not promised to join the new view: see its log");
    }
  }

  private boolean isEligible(DataNode node) {
    return change.isEligible(promise(node));
  }

  /** SENTINEL FAILOVER is carried out even without a quorum; a switchover is not. */
  private boolean mayLoseWrites() {
    return stage.reason() instanceof FailoverReason.Forced;
  }

  private boolean promisedOtherLeader(DataNode node) {
    return ServerViews.promised(node).epoch() >= stage.epoch().value() && !hasPromised(node);
  }

  private void askForPromise(DataNode node) {
    long epoch = stage.epoch().value();
    if (fencing != Fencing.FENCE_COMMAND) {
      repeat(node, new LinkRequest.Promise(stage.term()));
    } else if (node.role.reported == Role.REPLICA) {
      repeat(node, new LinkRequest.FenceReplica(epoch, true));
    } else { // Only a replica can be fenced; any master will do.
      servers.stream()
          .filter(other -> other != node)
          .findFirst()
          .ifPresent(
              other -> repeat(node, new LinkRequest.Demote(epoch, ctx.announced(other.address))));
    }
  }

  /** Sends a request followed by INFO, and repeats it until INFO shows its effect. */
  private void repeat(DataNode node, LinkRequest request) {
    long askedAt = node.task.requestedAt;
    boolean isDue =
        askedAt == EngineTime.NEVER
            || (!node.isInfoPending()
                && ctx.isDue(
                    askedAt + (stage.refused().contains(node) ? REFUSED_MILLIS : REPEAT_MILLIS)));
    if (isDue && node.link.canSend(2)) {
      node.task.requestedAt = ctx.now;
      node.send(request);
      node.requestInfo();
    }
  }

  private boolean mayYetPromise(DataNode node) {
    return !hasPromised(node) && (!node.isDown() || ServerViews.isReachable(node));
  }

  private boolean isAwaited(DataNode node) {
    return !hasPromised(node)
        && ServerViews.isReachable(node)
        && !stage.refused().contains(node)
        && (isWanted(node) || !ctx.isDue(stage.since() + STRAGGLER_MILLIS));
  }

  /** The target of a switchover, or else a master that is only to be confirmed. */
  private boolean isWanted(DataNode node) {
    return stage.wanted().equals(Optional.of(node));
  }

  private boolean keepsMaster() {
    return stage.isReelection();
  }

  /** An operator wants another master. */
  private boolean isSwitch() {
    return stage.forced() && !keepsMaster();
  }

  private Report promise(DataNode node) {
    return ServerViews.promise(master, node, stage.term(), stage.known());
  }

  /** The servers that may become master, the preferred one first. */
  private List<DataNode> candidates() {
    SelectionContext context = Assessor.assess(ctx, master).selection();
    boolean onlyMaster =
        keepsMaster() && new FailoverInhibitors(ctx, master).restraint().isPresent();
    boolean isPlanned = stage.wanted().filter(node -> node != master.node()).isPresent();
    master.observer.replicasRanked(verdicts(context));
    return servers.stream()
        .filter(this::hasPromised)
        .filter(this::isEligible)
        .filter(node ->
            node == master.node()
                ? isUsableMaster()
                : !onlyMaster
                    && ReplicaSelection.isEligible(NodeSnapshots.of(master, node), context))
        .filter(node -> !isPlanned || isWanted(node) || node == master.node())
        .sorted(
            Comparator.<DataNode, Boolean>comparing(node -> !isWanted(node))
                .thenComparing(node -> isSwitch() && node == master.node())
                .thenComparing(node -> node.role.reported != Role.PRIMARY)
                .thenComparing(
                    node -> NodeSnapshots.of(master, node), ReplicaSelection.order(context)))
        .toList();
  }

  private List<Verdict> verdicts(SelectionContext context) {
    return ReplicaSelection.verdicts(
        servers.stream()
            .filter(node -> hasPromised(node) && node != master.node())
            .map(node -> NodeSnapshots.of(master, node))
            .toList(),
        context);
  }

  /** Corrects a verdict by preference, which the view change or the operator may have overruled. */
  private Verdict finalVerdict(Verdict preferred, DataNode chosen) {
    Endpoint replica = preferred.replica();
    boolean isChosen = replica.equals(chosen.address);
    if (isChosen == (preferred.judgement() == Judgement.CHOSEN)) {
      return preferred;
    }
    String reason = isWanted(chosen) ? "is the target of the switchover" : "may lead the new view";
    return isChosen
        ? new Verdict(replica, Judgement.CHOSEN, reason)
        : new Verdict(
            replica,
            Judgement.PASSED_OVER,
            chosen == master.node() ? "the master is kept" : chosen.address + " " + reason);
  }

  private boolean isUsableMaster() {
    DataNode node = master.node();
    return node.link.isOpen() && (!node.isDown() || node.role.reported == Role.REPLICA);
  }

  private void choose(List<DataNode> candidates, Optional<Witnesses> lacking) {
    long limit =
        stage
            .switchover()
            .map(SwitchoverRequest::until)
            .orElse(stage.since() + master.settings().failoverTimeoutMillis());
    Optional<DataNode> fetcher =
        candidates.stream()
            .filter(node -> !stage.refused().contains(node) && !ctx.isDue(limit))
            .findFirst();
    // In a switch, a replica copies from the old master before that one is allowed to stay.
    boolean avoidsMaster = isSwitch() && fetcher.filter(node -> node != master.node()).isPresent();
    Optional<DataNode> ready =
        candidates.stream()
            .filter(node ->
                change.isUpToDate(promise(node)) && !(avoidsMaster && node == master.node()))
            .findFirst();
    if (ready.isPresent() && fetcher.filter(this::isAwaitedInZone).isEmpty()) {
      lead(ready.get(), lacking);
    } else if (fetcher.isPresent()) {
      fetch(fetcher.get());
    } else if (candidates.isEmpty()) {
      new FailoverAbort(ctx, master)
          .abort(EventName.ABORT_NO_GOOD_SLAVE, "no server is eligible for promotion");
      master.electionTimer.lackedReplica(ctx.now);
    } else if (mayLoseWrites()) {
      lead(candidates.get(0), lacking);
    } else {
      abort("no eligible server has the last writes or could copy them: see the servers' logs");
    }
  }

  /** A server in the master's zone gets a short time to catch up before another one is promoted. */
  private boolean isAwaitedInZone(DataNode server) {
    return server != master.node()
        && ZoneRules.mayCatchUp(
            NodeSnapshots.of(master, server), Assessor.assess(ctx, master).selection())
        && !change.isUpToDate(promise(server))
        && !ctx.isDue(stage.since() + ZONE_CATCH_UP_MILLIS);
  }

  private void fetch(DataNode node) {
    Report source = change.source().orElseThrow();
    DataNode from =
        servers.stream()
            .filter(n -> hasPromised(n) && promise(n).position().equals(source.position()))
            // Every leader names the same one, so that a copy continues in the next term.
            .min(Comparator.comparing(n -> promise(n).id()))
            .orElseThrow();
    Endpoint address = ctx.announced(from.address);
    if (!stage.fetching().equals(Optional.of(node))) {
      long bytes = Math.max(0, source.position().offset() - node.info().offset());
      String details = " from " + address.hostAndPort() + " bytes " + bytes;
      master.events.publish(EventName.SLAVE_CATCH_UP, node, details);
      master.advance(stage.fetchingBy(node));
      node.task.requestedAt = EngineTime.NEVER;
      if (node.role.reported == Role.PRIMARY) {
        new RoleCommands(ctx, master).replicaOf(node, from);
      }
    }
    String history = fencing == Fencing.FENCE_COMMAND ? "" : source.position().history();
    repeat(
        node,
        new LinkRequest.FetchStream(
            stage.epoch().value(), address, source.position().offset(), history));
  }

  private void lead(DataNode chosen, Optional<Witnesses> lacking) {
    master.observer.replicasRanked(
        verdicts(Assessor.assess(ctx, master).selection()).stream()
            .map(verdict -> finalVerdict(verdict, chosen))
            .toList());
    View view = change.nextView();
    Witnesses witnesses = lacking.orElse(witnesses(view.newestSet()));
    if (lacking.isPresent() || !change.isUpToDate(promise(chosen))) {
      new ReplicaPromotion(ctx, master).warnUnsafe(chosen, witnesses.found, witnesses.needed);
    } else if (fencing != Fencing.PROMISES || change.createsGroup()) {
      master.observer.assessed(
          "no lost write is known, but the servers had stored no replica set that could prove it");
    } else if (view.sets().stream()
        .allMatch(set -> change.witnessesIn(set) >= set.promiseQuorum())) {
      master.observer.assessed(
          "no acknowledged write is lost: a quorum of the servers had their data");
    } else {
      master.observer.assessed("acknowledged writes may be lost: too many servers had lost data");
    }
    promote(chosen, Optional.of(view).filter(v -> fencing == Fencing.PROMISES));
  }

  /** Makes the winner of a view change the master; it may be the master already. */
  private void promote(DataNode chosen, Optional<View> view) {
    Optional<LinkRequest.Lead> lead = view.map(v -> new LinkRequest.Lead(v, chosen.info().runId()));
    if (chosen != master.node()) {
      new ReplicaPromotion(ctx, master).announceChoice(chosen);
      master.events.publish(EventName.STATE_WAIT_PROMOTION, chosen);
    }
    master.advance(stage.toAwaitingPromotion(chosen, lead, ctx.now));
    new RoleCommands(ctx, master).promote(chosen, false);
  }

  private Witnesses witnesses(ReplicaSet set) {
    int needed = Math.max(set.promiseQuorum(), set.writeQuorum());
    return new Witnesses(change.witnessesIn(set), set.members().size(), needed);
  }

  private void abort(String why) {
    new FailoverAbort(ctx, master).abortAsUnsafe(why);
  }

  /** A server refused a promise or a fetch, so the round goes on without waiting for it. */
  public static void answered(
      EngineContext ctx, MonitoredMaster master, DataNode node, Event.ProtocolAnswered answer) {
    if (answer.error().isEmpty()
        || master.activeFailover().filter(own -> own.epoch().value() == answer.epoch()).isEmpty()) {
      return;
    }
    if (master.failover() instanceof Promising stage) {
      master.advance(stage.refusedBy(node));
    } else if (master.failover() instanceof AwaitingPromotion a
        && a.chosen() == node
        && a.lead().isPresent()
        && answer.error().get().startsWith(ReplicaPromotion.STALE)) {
      // After another error the server is still a replica, and the role change is being retried.
      new ReplicaPromotion(ctx, master)
          .giveUp("the chosen server refused to lead: " + answer.error().get());
    }
    master.scheduleEvaluation();
  }
}
