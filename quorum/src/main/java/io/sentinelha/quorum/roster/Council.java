package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Agrees on roster changes, one version at a time, with single-decree Paxos. It proposes this
 * node's pending changes and passes other proposers' requests to the local acceptor.
 */
final class Council {

  private static final long ROUND_MILLIS = 1_000;

  /** How long a command waits for its change to be agreed. */
  private static final long PATIENCE_MILLIS = 10_000;

  /** An accepted proposal whose outcome is still unknown after this time is proposed again. */
  private static final long DOUBT_MILLIS = 2_000;

  /** How long a reply waits for slow members to learn of the change. */
  private static final long CONFIRM_MILLIS = 1_000;

  /** How long this node waits for another proposer before it starts a round of its own. */
  private static final long COURTESY_MILLIS = 500;

  /** Random delay that keeps two proposers from colliding again. */
  private static final int SPREAD_MILLIS = 200;

  private final Context ctx;
  private final Installation installation;

  Council(Context ctx, Installation installation) {
    this.ctx = ctx;
    this.installation = installation;
  }

  /** Queues a change; {@code request} is 0 if no command waits for it. */
  void want(Change change, long request, Optional<Member> joiner) {
    boolean known = ctx.wanted.stream().anyMatch(w -> w.change().equals(change));
    if (known && request == 0) {
      return;
    }
    List<Wanted> more = new ArrayList<>(ctx.wanted);
    more.add(new Wanted(change, request, ctx.now + PATIENCE_MILLIS, joiner, false));
    ctx.wanted = List.copyOf(more);
    tick();
  }

  /** Proposes a new cluster to nodes that have none; {@code needed} nodes must agree. */
  void found(List<NodeName> others, int needed) {
    if (ctx.round.isEmpty() && ctx.now >= ctx.nextRoundAt) {
      Change change = new Change.Found(installation.newCluster(), List.of(), new TreeMap<>());
      begin(change, needed, 0);
      Message question = ctx.round.orElseThrow().question();
      others.forEach(name -> ctx.send(name, question));
      vote(question);
    }
  }

  void tick() {
    if (ctx.round.isPresent() && ctx.now >= ctx.roundUntil) {
      giveUpRound();
    }
    settle();
    confirm();
    if (ctx.round.isPresent() || ctx.now < ctx.nextRoundAt || !ctx.roster().exists()) {
      return;
    }
    if (!ctx.wanted.isEmpty()) {
      propose();
    } else if (ctx.ledger.accepted().isPresent() && ctx.now - ctx.acceptedAt >= DOUBT_MILLIS) {
      ask(ctx.ledger.accepted().get().change(), 0);
    }
  }

  /** Proposes the first pending change, merging consecutive changes of shared settings. */
  private void propose() {
    Change first = ctx.wanted.get(0).change();
    int count = 1;
    while (first instanceof Change.Share share
        && count < ctx.wanted.size()
        && ctx.wanted.get(count).change() instanceof Change.Share later) {
      first = share.and(later);
      count++;
    }
    ask(first, count);
  }

  private void begin(Change change, int needed, int serves) {
    Attempt last =
        ctx.highest.compareTo(ctx.ledger.promised()) > 0 ? ctx.highest : ctx.ledger.promised();
    ctx.highest = last.next(ctx.self.id());
    ctx.round = Optional.of(Round.begin(ctx.ledger.next(), ctx.highest, change, needed));
    ctx.roundUntil = ctx.now + ROUND_MILLIS;
    ctx.inRound = serves;
  }

  private void ask(Change change, int serves) {
    begin(change, ctx.roster().majority(), serves);
    tellAll(ctx.round.orElseThrow().question());
  }

  /** Sends to all acceptors; the local one answers at once. */
  private void tellAll(Message.Agreement message) {
    ctx.sendOthers(message);
    vote(message);
  }

  private void vote(Message message) {
    hear(ctx.self, (Message.Agreement) message);
  }

  private void giveUpRound() {
    ctx.round = Optional.empty();
    ctx.inRound = 0;
    ctx.nextRoundAt = ctx.now + ctx.random.nextInt(SPREAD_MILLIS);
  }

  /** Completes pending changes that took effect or no longer can, except those being proposed. */
  private void settle() {
    List<Wanted> rest = new ArrayList<>();
    for (int i = 0; i < ctx.wanted.size(); i++) {
      Wanted wanted = ctx.wanted.get(i);
      if (i < ctx.inRound || !settle(wanted)) {
        rest.add(wanted);
      }
    }
    ctx.wanted = List.copyOf(rest);
  }

  private boolean settle(Wanted wanted) {
    if (wanted.isIn(ctx.roster())) {
      succeeded(wanted);
      return true;
    }
    Optional<String> objection = ctx.roster().objection(wanted.change());
    if (objection.isPresent()) {
      failed(wanted, Refusal.BUSY, objection.get());
      return true;
    }
    if (ctx.now < wanted.until()) {
      return false;
    }
    if (wanted.proposed()) {
      failed(
          wanted,
          Refusal.UNDECIDED,
          "timed out waiting for a majority; the change may still take effect");
    } else {
      failed(
          wanted,
          ctx.hearsMajority() ? Refusal.BUSY : Refusal.NO_QUORUM,
          ctx.hearsMajority()
              ? "timed out because of concurrent membership changes: try again"
              : noMajority());
    }
    return true;
  }

  String noMajority() {
    return "%s of %s members are reachable, and %s must agree: run 'sentinel cluster status'"
        .formatted(ctx.running(), ctx.roster().members().size(), ctx.roster().majority());
  }

  private void succeeded(Wanted wanted) {
    ctx.answer(wanted.request());
    wanted.joiner().ifPresent(who -> ctx.send(who.name(), new Message.Install(ctx.roster())));
  }

  private void failed(Wanted wanted, Refusal refusal, String why) {
    ctx.answer(wanted.request(), refusal, why);
    wanted.joiner().ifPresent(who -> ctx.send(who.name(), new Message.Sorry(refusal, why)));
  }

  void hear(Member from, Message.Agreement message) {
    if (message instanceof Message.Prepare prepare) {
      note(prepare.attempt());
      if (!from.id().equals(ctx.self.id())) {
        ctx.nextRoundAt = Math.max(ctx.nextRoundAt, ctx.now + COURTESY_MILLIS);
      }
      answer(from, prepare, ctx.ledger.prepare(prepare, voted(), offer()));
    } else if (message instanceof Message.Accept accept) {
      note(accept.attempt());
      answer(from, accept, ctx.ledger.accept(accept, voted()));
      ctx.acceptedAt = ctx.ledger.accepted().isPresent() ? ctx.now : Long.MAX_VALUE;
    } else if (message instanceof Message.Promise promise) {
      proceed(round -> round.promised(from.id(), promise));
    } else if (message instanceof Message.Accepted accepted) {
      proceed(round -> round.accepted(from.id(), accepted));
    } else if (message instanceof Message.Refused refused) {
      refused(from, refused);
    } else if (message instanceof Message.Agreed agreed
        && agreed.version() == ctx.ledger.next()
        && ctx.roster().objection(agreed.change()).isEmpty()) {
      installation.next(ctx.roster().with(agreed.change(), agreed.floor()));
      ctx.nextRoundAt = ctx.now + ctx.random.nextInt(SPREAD_MILLIS);
    }
  }

  private Epoch voted() {
    return ctx.around.voted();
  }

  private Optional<Message.Offer> offer() {
    return ctx.roster().exists()
        ? Optional.empty()
        : Optional.of(new Message.Offer(ctx.self, ctx.around.shared()));
  }

  private void note(Attempt attempt) {
    ctx.highest = attempt.compareTo(ctx.highest) > 0 ? attempt : ctx.highest;
  }

  private void answer(Member from, Message.Agreement question, Ledger.Entry entry) {
    ctx.ledger = entry.ledger();
    if (from.id().equals(ctx.self.id())) {
      hear(from, entry.answer());
    } else if (question.version() < ctx.ledger.next()) {
      ctx.send(from.name(), new Message.Install(ctx.roster()));
    } else {
      ctx.send(from.name(), entry.answer());
    }
  }

  private void proceed(UnaryOperator<Round> step) {
    if (ctx.round.isEmpty()) {
      return;
    }
    Round before = ctx.round.get();
    Round after = step.apply(before);
    ctx.round = Optional.of(after);
    if (before.proposal().isEmpty() && after.proposal().isPresent()) {
      propose(after);
    } else if (before.agreed().isEmpty() && after.agreed().isPresent()) {
      agreed(after, after.agreed().get());
    }
  }

  private void propose(Round round) {
    Message.Accept proposal = round.proposal().orElseThrow();
    ctx.roundUntil = ctx.now + ROUND_MILLIS;
    if (proposal.change().equals(round.wanted())) {
      List<Wanted> marked = new ArrayList<>(ctx.wanted);
      for (int i = 0; i < ctx.inRound; i++) {
        marked.set(i, marked.get(i).asProposed());
      }
      ctx.wanted = List.copyOf(marked);
    }
    if (ctx.roster().exists()) {
      tellAll(proposal);
    } else {
      round.promises().values().stream()
          .flatMap(promise -> promise.offer().stream())
          .map(Message.Offer::member)
          .filter(member -> !member.id().equals(ctx.self.id()))
          .forEach(member -> ctx.send(member.name(), proposal));
      vote(proposal);
    }
  }

  private void agreed(Round round, Message.Agreed agreed) {
    Roster before = ctx.roster();
    Roster next = before.with(agreed.change(), agreed.floor());
    ctx.sendOthers(agreed);
    boolean isOurs = agreed.change().equals(round.wanted());
    List<Wanted> served = isOurs ? ctx.wanted.subList(0, ctx.inRound) : List.of();
    ctx.wanted = ctx.wanted.subList(served.size(), ctx.wanted.size());
    ctx.nextRoundAt = ctx.now;
    if (before.exists()) {
      installation.next(next);
    } else if (next.has(ctx.self.id())) {
      installation.enter(next);
    }
    next.members().stream()
        .filter(member -> !before.has(member.id()) && !member.id().equals(ctx.self.id()))
        .forEach(member -> ctx.send(member.name(), new Message.Install(next)));
    List<Confirming> more = new ArrayList<>(ctx.confirming);
    served.stream()
        .filter(wanted -> wanted.request() != 0)
        .map(w -> new Confirming(w.request(), next.version(), ctx.now + CONFIRM_MILLIS))
        .forEach(more::add);
    ctx.confirming = List.copyOf(more);
    confirm();
    tick();
  }

  /**
   * Answers the commands whose change has reached all reachable members, so that the operator can
   * send the next command to any of them.
   */
  void confirm() {
    List<Confirming> rest = new ArrayList<>();
    for (Confirming one : ctx.confirming) {
      if (ctx.now >= one.until() || ctx.allHave(one.version())) {
        ctx.answer(one.request());
      } else {
        rest.add(one);
      }
    }
    ctx.confirming = List.copyOf(rest);
  }

  private void refused(Member from, Message.Refused refused) {
    note(refused.promised());
    Optional<Round> about =
        ctx.round.filter(
            r -> r.version() == refused.version() && r.attempt().equals(refused.attempt()));
    if (about.isEmpty()) {
      return;
    }
    if (refused.have() + 1 < refused.version()) { // The acceptor has missed a version.
      ctx.send(from.name(), new Message.Install(ctx.roster()));
      Message again = about.get().proposal().<Message>map(p -> p).orElseGet(about.get()::question);
      ctx.send(from.name(), again);
    } else {
      giveUpRound();
    }
  }
}
