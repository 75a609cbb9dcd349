package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.ServerViews.Mode;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Promising;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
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
 * abort; none can lose a write.
 */
public final class PromiseRound {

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

  private final Context ctx;
  private final WatchedPrimary primary;
  private final Promising stage;
  private final NextDeadline deadline;
  private final Mode mode;
  private final List<DataNode> servers;
  private ViewChange change;

  private PromiseRound(
      Context ctx, WatchedPrimary primary, Promising stage, NextDeadline deadline) {
    this.ctx = ctx;
    this.primary = primary;
    this.stage = stage;
    this.deadline = deadline;
    this.mode = ServerViews.mode(primary);
    // An isolated master's promise would force its successor to copy from it, which cannot succeed.
    boolean withoutMaster = stage.switchover().isEmpty() && IsolatedMaster.isConfirmed(primary);
    this.servers =
        ServerViews.servers(primary).stream()
            .filter(node -> !withoutMaster || node != primary.node())
            .toList();
    this.change = ServerViews.viewChange(primary, stage.term(), stage.known(), this::hasPromised);
  }

  static void run(Context ctx, WatchedPrimary primary, Promising stage, NextDeadline deadline) {
    new PromiseRound(ctx, primary, stage, deadline).advance();
  }

  private boolean hasPromised(DataNode node) {
    return mode == Mode.FENCES
        ? node.info().fencedIn() == stage.epoch().value()
            && !node.info().isLoading()
            && node.info().report().isPresent()
        : ServerViews.promised(node).equals(stage.term());
  }

  private void advance() {
    if (servers.stream().anyMatch(this::hasMovedOn)) {
      abort("a server has promised another leader");
      return;
    }
    servers.stream().filter(node -> !hasPromised(node)).forEach(this::askForPromise);
    boolean late = deadline.due(ctx.now, stage.since() + Election.leaderTimeout(primary));
    Optional<ReplicaSet> lacking = change.setWithoutQuorum();
    if (!late
        && servers.stream().anyMatch(lacking.isPresent() ? this::mayYetPromise : this::isAwaited)) {
      return;
    }
    if (lacking.isPresent() && !mayLoseWrites()) {
      if (late) {
        primary.candidacy.timedOut();
      }
      abort("acknowledged writes may be missing: " + witnesses(lacking.get()));
      return;
    }
    // If every member was replaced by an empty server, there is a quorum but no server may lead.
    boolean hasMember = servers.stream().filter(this::hasPromised).anyMatch(this::isEligible);
    Optional<Witnesses> shortfall = Optional.empty();
    if (mayLoseWrites() && (lacking.isPresent() || !hasMember)) {
      shortfall = Optional.of(witnesses(lacking.orElse(change.nextView().newestSet())));
      change = change.forced();
    }
    choose(candidates(), shortfall);
  }

  private boolean isEligible(DataNode node) {
    return change.isEligible(promise(node));
  }

  /** SENTINEL FAILOVER is carried out even without a quorum; a switchover is not. */
  private boolean mayLoseWrites() {
    return stage.forced() && stage.switchover().isEmpty();
  }

  private boolean hasMovedOn(DataNode node) {
    return ServerViews.promised(node).epoch() >= stage.epoch().value() && !hasPromised(node);
  }

  private void askForPromise(DataNode node) {
    long epoch = stage.epoch().value();
    if (mode != Mode.FENCES) {
      repeat(node, new Request.Promise(stage.term()));
    } else if (node.role().reported() == Role.REPLICA) {
      repeat(node, new Request.FenceReplica(epoch, true));
    } else { // Only a replica can be fenced; any master will do.
      servers.stream()
          .filter(other -> other != node)
          .findFirst()
          .ifPresent(other -> repeat(node, new Request.Demote(epoch, ctx.spoken(other.address))));
    }
  }

  /** Sends a request followed by INFO, and repeats it until INFO shows its effect. */
  private void repeat(DataNode node, Request request) {
    long askedAt = node.task().askedAt();
    boolean isDue =
        askedAt == Times.NEVER
            || (!node.isReportOutdated()
                && deadline.due(
                    ctx.now,
                    askedAt + (stage.refused().contains(node) ? REFUSED_MILLIS : REPEAT_MILLIS)));
    if (isDue && node.link.canSend(2)) {
      node.asked(ctx.now);
      node.link.send(ctx, request, primary.settings.renamedCommands());
      node.askInfoNow(ctx, primary.settings);
    }
  }

  private boolean mayYetPromise(DataNode node) {
    return !hasPromised(node) && (!node.isDown() || ServerViews.isReachable(node));
  }

  private boolean isAwaited(DataNode node) {
    return !hasPromised(node)
        && ServerViews.isReachable(node)
        && !stage.refused().contains(node)
        && (isWanted(node) || !deadline.due(ctx.now, stage.since() + STRAGGLER_MILLIS));
  }

  /** The target of a switchover, or else a master that is only to be confirmed. */
  private boolean isWanted(DataNode node) {
    return stage.wanted().equals(Optional.of(node));
  }

  private boolean keepsMaster() {
    return Affirmation.isMeant(primary, stage.switchover());
  }

  /** An operator wants another master. */
  private boolean isSwitch() {
    return stage.forced() && !keepsMaster();
  }

  private Report promise(DataNode node) {
    return ServerViews.promise(node, stage.term(), stage.known());
  }

  /** The servers that may become master, the preferred one first. */
  private List<DataNode> candidates() {
    SelectionContext context = Situation.of(ctx, primary);
    boolean onlyMaster = keepsMaster() && FailoverInhibitors.of(ctx, primary).isPresent();
    boolean isPlanned = stage.wanted().filter(node -> node != primary.node()).isPresent();
    List<DataNode> promised = servers.stream().filter(this::hasPromised).toList();
    primary.observer.judged(
        ReplicaSelection.verdicts(
            promised.stream().filter(n -> n != primary.node()).map(NodeReport::of).toList(),
            context));
    return promised.stream()
        .filter(this::isEligible)
        .filter(
            node ->
                node == primary.node()
                    ? isUsableMaster()
                    : !onlyMaster && ReplicaSelection.isEligible(NodeReport.of(node), context))
        .filter(node -> !isPlanned || isWanted(node) || node == primary.node())
        .sorted(
            Comparator.<DataNode, Boolean>comparing(node -> !isWanted(node))
                .thenComparing(node -> isSwitch() && node == primary.node())
                .thenComparing(node -> node.role().reported() != Role.PRIMARY)
                .thenComparing(NodeReport::of, ReplicaSelection.order(context)))
        .toList();
  }

  private boolean isUsableMaster() {
    DataNode node = primary.node();
    return node.link.isOpen() && (!node.isDown() || node.role().reported() == Role.REPLICA);
  }

  private void choose(List<DataNode> candidates, Optional<Witnesses> lacking) {
    long limit =
        stage
            .switchover()
            .filter(any -> isSwitch())
            .map(SwitchoverRequest::until)
            .orElse(stage.since() + primary.settings.failoverTimeoutMillis());
    Optional<DataNode> fetcher =
        candidates.stream()
            .filter(node -> !stage.refused().contains(node) && !deadline.due(ctx.now, limit))
            .findFirst();
    // In a switch, a replica copies from the old master before that one is allowed to stay.
    boolean avoidsMaster = isSwitch() && fetcher.filter(node -> node != primary.node()).isPresent();
    Optional<DataNode> ready =
        candidates.stream()
            .filter(
                node ->
                    change.isUpToDate(promise(node)) && !(avoidsMaster && node == primary.node()))
            .findFirst();
    if (ready.isPresent() && fetcher.filter(this::isAwaitedInZone).isEmpty()) {
      lead(ready.get(), lacking);
    } else if (fetcher.isPresent()) {
      fetch(fetcher.get());
    } else if (candidates.isEmpty()) {
      Promotion.abort(
          ctx, primary, "-failover-abort-no-good-slave", "no server is eligible for promotion");
      primary.candidacy.lackedReplica(ctx.now);
    } else if (mayLoseWrites()) {
      lead(candidates.get(0), lacking);
    } else {
      abort("no eligible server has the last writes or could copy them: see the servers' logs");
    }
  }

  /** A server in the master's zone gets a short time to catch up before another one is promoted. */
  private boolean isAwaitedInZone(DataNode server) {
    return server != primary.node()
        && ZoneRules.mayCatchUp(NodeReport.of(server), Situation.of(ctx, primary))
        && !change.isUpToDate(promise(server))
        && !deadline.due(ctx.now, stage.since() + ZONE_CATCH_UP_MILLIS);
  }

  private void fetch(DataNode node) {
    Report source = change.source().orElseThrow();
    DataNode from =
        servers.stream()
            .filter(n -> hasPromised(n) && promise(n).equals(source))
            .findFirst()
            .orElseThrow();
    Endpoint address = ctx.spoken(from.address);
    if (!stage.fetching().equals(Optional.of(node))) {
      long bytes = Math.max(0, source.position().offset() - node.info().offset());
      String words = " from " + Notices.words(address) + " bytes " + bytes;
      ctx.announce(Notices.node(Level.WARNING, "+slave-catch-up", primary, node, words));
      primary.advance(stage.fetchingBy(node));
      node.asked(Times.NEVER);
      if (node.role().reported() == Role.PRIMARY) {
        Repointing.point(ctx, primary, node, from.address);
      }
    }
    String history = mode == Mode.FENCES ? "" : source.position().history();
    repeat(
        node,
        new Request.FetchStream(
            stage.epoch().value(), address, source.position().offset(), history));
  }

  private void lead(DataNode chosen, Optional<Witnesses> lacking) {
    View view = change.nextView();
    Witnesses witnesses = lacking.orElse(witnesses(view.newestSet()));
    if (lacking.isPresent() || !change.isUpToDate(promise(chosen))) {
      Promotion.warnUnsafe(ctx, chosen, witnesses.found, witnesses.needed);
    } else if (view.sets().stream()
        .allMatch(set -> change.witnessesIn(set) >= set.promiseQuorum())) {
      primary.observer.assessed(
          "no acknowledged write is lost: a quorum of the servers had their data");
    } else {
      primary.observer.assessed("acknowledged writes may be lost: too many servers had lost data");
    }
    Promotion.promote(ctx, stage, chosen, Optional.of(view).filter(v -> mode == Mode.PROMISES));
  }

  private Witnesses witnesses(ReplicaSet set) {
    int needed = Math.max(set.promiseQuorum(), set.writeQuorum());
    return new Witnesses(change.witnessesIn(set), set.members().size(), needed);
  }

  private void abort(String why) {
    Promotion.abortAsUnsafe(ctx, primary, why);
  }

  /** A server refused a promise or a fetch, so the round goes on without waiting for it. */
  public static void answered(Context ctx, DataNode node, Event.ProtocolAnswered answer) {
    WatchedPrimary primary = node.primary;
    if (answer.error().isEmpty()
        || primary
            .activeFailover()
            .filter(own -> own.epoch().value() == answer.epoch())
            .isEmpty()) {
      return;
    }
    if (primary.failover() instanceof Promising stage) {
      primary.advance(stage.refusedBy(node));
    } else {
      Promotion.leadRefused(ctx, node, answer.error().get());
    }
    primary.touch();
  }
}
