package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Agrees on roster changes, one version at a time, with single-decree Paxos. It proposes this
 * node's pending changes and passes other proposers' requests to the local acceptor.
 */
record PaxosProposer(ClusterContext ctx, RosterInstaller installer) {

  private static final long ROUND_MILLIS = 1_000;

  /** How long a command waits for its change to be agreed. */
  private static final long COMMAND_TIMEOUT_MILLIS = 10_000;

  /** An accepted proposal whose outcome is still unknown after this time is proposed again. */
  private static final long RECOVERY_MILLIS = 2_000;

  /** How long a reply waits for slow members to learn of the change. */
  private static final long CONFIRM_MILLIS = 1_000;

  /** How long this node waits for another proposer before it starts a round of its own. */
  private static final long YIELD_MILLIS = 500;

  /** Random delay that keeps two proposers from colliding again. */
  private static final int JITTER_MILLIS = 200;

  /** Queues a change; {@code request} is 0 if no command waits for it. */
  void submit(RosterChange change, long request) {
    boolean known = ctx.pendingChanges.stream().anyMatch(w -> w.change().equals(change));
    if (known && request == 0) {
      return;
    }
    ctx.pendingChanges.add(
        new PendingChange(change, request, ctx.now + COMMAND_TIMEOUT_MILLIS, false));
    tick();
  }

  /** Proposes a new cluster to nodes that have none; {@code needed} nodes must agree. */
  void bootstrap(List<NodeName> others, int needed) {
    if (ctx.round.isEmpty() && ctx.now >= ctx.nextRoundAt) {
      RosterChange change =
          new RosterChange.Bootstrap(installer.newCluster(), List.of(), new TreeMap<>());
      begin(change, needed, 0);
      ClusterMessage.Prepare question = ctx.round.orElseThrow().prepare();
      others.forEach(name -> ctx.send(name, question));
      receive(ctx.self, question);
    }
  }

  void tick() {
    if (ctx.round.isPresent() && ctx.now >= ctx.roundUntil) {
      abandonRound();
    }
    completePending();
    confirm();
    if (ctx.round.isPresent() || ctx.now < ctx.nextRoundAt || !ctx.roster().exists()) {
      return;
    }
    if (!ctx.pendingChanges.isEmpty()) {
      propose();
    } else if (ctx.acceptor.accepted().isPresent() && ctx.now - ctx.acceptedAt >= RECOVERY_MILLIS) {
      startRound(ctx.acceptor.accepted().get().change(), 0);
    }
  }

  /** Proposes the first pending change, merging consecutive changes of shared settings. */
  private void propose() {
    RosterChange first = ctx.pendingChanges.get(0).change();
    int count = 1;
    while (first instanceof RosterChange.UpdateSettings share
        && count < ctx.pendingChanges.size()
        && ctx.pendingChanges.get(count).change() instanceof RosterChange.UpdateSettings later) {
      first = share.and(later);
      count++;
    }
    startRound(first, count);
  }

  private void begin(RosterChange change, int needed, int serves) {
    ProposalNumber last =
        ctx.highest.compareTo(ctx.acceptor.promised()) > 0 ? ctx.highest : ctx.acceptor.promised();
    ctx.highest = last.next(ctx.self.id());
    ctx.round = Optional.of(PaxosRound.begin(ctx.acceptor.next(), ctx.highest, change, needed));
    ctx.roundUntil = ctx.now + ROUND_MILLIS;
    ctx.inRound = serves;
  }

  private void startRound(RosterChange change, int serves) {
    begin(change, ctx.roster().majority(), serves);
    broadcast(ctx.round.orElseThrow().prepare());
  }

  /** Sends to all acceptors; the local one answers at once. */
  private void broadcast(ClusterMessage.Paxos message) {
    ctx.sendOthers(message);
    receive(ctx.self, message);
  }

  private void abandonRound() {
    ctx.round = Optional.empty();
    ctx.inRound = 0;
    ctx.nextRoundAt = ctx.now + ctx.random.nextInt(JITTER_MILLIS);
  }

  /** Completes pending changes that took effect or no longer can, except those being proposed. */
  private void completePending() {
    ctx.pendingChanges
        .subList(ctx.inRound, ctx.pendingChanges.size())
        .removeIf(this::completePending);
  }

  private boolean completePending(PendingChange wanted) {
    if (wanted.isIn(ctx.roster())) {
      succeeded(wanted);
      return true;
    }
    Optional<String> objection = ctx.roster().validate(wanted.change());
    if (objection.isPresent()) {
      failed(wanted, ClusterError.BUSY, objection.get());
      return true;
    }
    if (ctx.now < wanted.until()) {
      return false;
    }
    if (wanted.proposed()) {
      failed(
          wanted,
          ClusterError.UNDECIDED,
          "timed out waiting for a majority; the change may still take effect");
    } else if (ctx.reachesMajority()) {
      failed(
          wanted,
          ClusterError.BUSY,
          "timed out because of concurrent membership changes: try again");
    } else {
      failed(wanted, ClusterError.NO_QUORUM, noMajority());
    }
    return true;
  }

  String noMajority() {
    return "%s of %s members are reachable, and %s must agree: run 'sentinel cluster status'"
        .formatted(ctx.running(), ctx.roster().members().size(), ctx.roster().majority());
  }

  private void succeeded(PendingChange wanted) {
    ctx.answer(wanted.request());
    wanted.joiner().ifPresent(ctx::sendRoster);
  }

  private void failed(PendingChange wanted, ClusterError refusal, String why) {
    ctx.answer(wanted.request(), refusal, why);
    wanted
        .joiner()
        .ifPresent(who -> ctx.send(who.name(), new ClusterMessage.JoinRefused(refusal, why)));
  }

  void receive(ClusterMember from, ClusterMessage.Paxos message) {
    switch (message) {
      case ClusterMessage.Prepare prepare -> {
        note(prepare.attempt());
        if (!from.id().equals(ctx.self.id())) {
          ctx.nextRoundAt = Math.max(ctx.nextRoundAt, ctx.now + YIELD_MILLIS);
        }
        answer(from, prepare, ctx.acceptor.prepare(prepare, voted(), offer()));
      }
      case ClusterMessage.Accept accept -> {
        note(accept.attempt());
        answer(from, accept, ctx.acceptor.accept(accept, voted()));
        ctx.acceptedAt = ctx.acceptor.accepted().isPresent() ? ctx.now : Long.MAX_VALUE;
      }
      case ClusterMessage.Promise promise -> proceed(round -> round.promised(from.id(), promise));
      case ClusterMessage.Accepted accepted ->
          proceed(round -> round.accepted(from.id(), accepted));
      case ClusterMessage.Refused refused -> refused(from, refused);
      case ClusterMessage.Agreed agreed -> {
        if (agreed.version() == ctx.acceptor.next()
            && ctx.roster().validate(agreed.change()).isEmpty()) {
          installer.next(ctx.roster().with(agreed.change(), agreed.floor()));
          ctx.nextRoundAt = ctx.now + ctx.random.nextInt(JITTER_MILLIS);
        }
      }
    }
  }

  private Epoch voted() {
    return ctx.supervisor.voted();
  }

  private Optional<ClusterMessage.Founder> offer() {
    return ctx.roster().exists()
        ? Optional.empty()
        : Optional.of(new ClusterMessage.Founder(ctx.self, ctx.supervisor.shared()));
  }

  private void note(ProposalNumber attempt) {
    ctx.highest = attempt.compareTo(ctx.highest) > 0 ? attempt : ctx.highest;
  }

  private void answer(
      ClusterMember from, ClusterMessage.Paxos question, AcceptorState.Response entry) {
    ctx.acceptor = entry.ledger();
    if (from.id().equals(ctx.self.id())) {
      receive(from, entry.answer());
    } else if (question.version() < ctx.acceptor.next()) {
      ctx.sendRoster(from);
    } else {
      ctx.send(from.name(), entry.answer());
    }
  }

  private void proceed(UnaryOperator<PaxosRound> step) {
    if (ctx.round.isEmpty()) {
      return;
    }
    PaxosRound before = ctx.round.get();
    PaxosRound after = step.apply(before);
    ctx.round = Optional.of(after);
    if (before.proposal().isEmpty() && after.proposal().isPresent()) {
      propose(after);
    } else if (before.agreed().isEmpty() && after.agreed().isPresent()) {
      agreed(after, after.agreed().get());
    }
  }

  private void propose(PaxosRound round) {
    ClusterMessage.Accept proposal = round.proposal().orElseThrow();
    ctx.roundUntil = ctx.now + ROUND_MILLIS;
    if (proposal.change().equals(round.wanted())) {
      ctx.pendingChanges.subList(0, ctx.inRound).replaceAll(PendingChange::asProposed);
    }
    if (ctx.roster().exists()) {
      broadcast(proposal);
    } else {
      round.promises().values().stream()
          .flatMap(promise -> promise.offer().stream())
          .map(ClusterMessage.Founder::member)
          .filter(member -> !member.id().equals(ctx.self.id()))
          .forEach(member -> ctx.send(member.name(), proposal));
      receive(ctx.self, proposal);
    }
  }

  private void agreed(PaxosRound round, ClusterMessage.Agreed agreed) {
    Roster before = ctx.roster();
    Roster next = before.with(agreed.change(), agreed.floor());
    ctx.sendOthers(agreed);
    boolean isOurs = agreed.change().equals(round.wanted());
    List<PendingChange> head = ctx.pendingChanges.subList(0, isOurs ? ctx.inRound : 0);
    List<PendingChange> served = List.copyOf(head);
    head.clear();
    ctx.nextRoundAt = ctx.now;
    if (before.exists()) {
      installer.next(next);
    } else if (next.has(ctx.self.id())) {
      installer.enter(next);
    }
    next.members().stream()
        .filter(member -> !before.has(member.id()) && !member.id().equals(ctx.self.id()))
        .forEach(member -> ctx.send(member.name(), new ClusterMessage.Install(next)));
    served.stream()
        .filter(wanted -> wanted.request() != 0)
        .map(w -> new PendingConfirmation(w.request(), next.version(), ctx.now + CONFIRM_MILLIS))
        .forEach(ctx.confirming::add);
    confirm();
    tick();
  }

  /**
   * Answers the commands whose change has reached all reachable members, so that the operator can
   * send the next command to any of them.
   */
  void confirm() {
    for (PendingConfirmation one : List.copyOf(ctx.confirming)) {
      if (ctx.now >= one.until() || ctx.allHave(one.version())) {
        ctx.answer(one.request());
        ctx.confirming.remove(one);
      }
    }
  }

  private void refused(ClusterMember from, ClusterMessage.Refused refused) {
    note(refused.promised());
    Optional<PaxosRound> about =
        ctx.round.filter(
            r -> r.version() == refused.version() && r.attempt().equals(refused.attempt()));
    if (about.isEmpty()) {
      return;
    }
    if (refused.have() + 1 < refused.version()) { // The acceptor has missed a version.
      ctx.sendRoster(from);
      ClusterMessage again =
          about.get().proposal().<ClusterMessage>map(p -> p).orElseGet(about.get()::prepare);
      ctx.send(from.name(), again);
    } else {
      abandonRound();
    }
  }
}
