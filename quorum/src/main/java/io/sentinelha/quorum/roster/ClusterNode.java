package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.random.RandomGenerator;

/**
 * The membership state machine of one supervisor. It takes messages, commands and the time, and
 * returns effects; it does no I/O.
 *
 * <p>After each call, {@link #saved()} must be on disk before the effects of that call or a later
 * one leave the supervisor.
 */
public final class ClusterNode {

  /** A longer gap between ticks means that this node was paused, not that others were down. */
  private static final long GAP_MILLIS = 2_000;

  private static final long TICK_MILLIS = 100;

  /** More epochs than the abandoned members can have used in the meantime. */
  private static final long FAR = 100_000;

  private final Context ctx;
  private final Installation installation;
  private final Council council;
  private final Entering entering;
  private final Search search;
  private final Upkeep upkeep;

  public ClusterNode(
      Member self,
      Rules rules,
      Saved saved,
      Surroundings around,
      RandomGenerator random,
      long now) {
    this.ctx = new Context(self, rules, saved, around, random, now);
    this.installation = new Installation(ctx);
    this.council = new Council(ctx, installation);
    this.entering = new Entering(ctx, council);
    this.search = new Search(ctx, council, entering);
    this.upkeep = new Upkeep(ctx, council);
    ctx.tickAt = now;
    if (!rules.searches() && !ctx.roster().exists() && ctx.pledge.isEmpty()) {
      installation.found(around.shared());
    }
  }

  public Saved saved() {
    return new Saved(ctx.ledger, ctx.pledge, ctx.away, ctx.seek, ctx.former, ctx.silence);
  }

  public Roster roster() {
    return ctx.roster();
  }

  public ClusterStatus status() {
    return ClusterStatus.of(ctx);
  }

  /** No vote may be given in this epoch or an earlier one. */
  public Epoch floor() {
    return ctx.roster().floor().max(ctx.silence);
  }

  /** Whether an operator has forced this node to continue as the only member. */
  public boolean isAloneByOrder() {
    return ctx.away && ctx.rules.searches() && ctx.roster().members().size() == 1;
  }

  public boolean isChanging() {
    return ctx.ledger.isChanging();
  }

  /** Returns and clears the pending effects, to be carried out in order. */
  public List<Output> drain() {
    List<Output> all = List.copyOf(ctx.outputs);
    ctx.outputs.clear();
    return all;
  }

  /** When to call {@link #tick} at the latest. */
  public long nextWake() {
    return ctx.tickAt + TICK_MILLIS;
  }

  public boolean mayVote(String candidate, long electorate, Epoch epoch) {
    return epoch.isAfter(ctx.silence)
        && ctx.ledger.mayVote(ctx.self.id(), candidate, electorate, epoch);
  }

  public void setRules(Rules rules) {
    ctx.rules = rules;
    ctx.cleanAt = ctx.now;
  }

  public void tick(long now) {
    long gap = now - ctx.tickAt;
    ctx.now = now;
    ctx.tickAt = now;
    if (gap > GAP_MILLIS) {
      ctx.neighbours.replaceAll((id, neighbour) -> neighbour.forgiven(now));
    }
    ctx.neighbours.replaceAll((id, neighbour) -> neighbour.judged(now, ctx.rules.patience()));
    if (now >= ctx.beatAt) {
      ctx.beatAt = now + ctx.rules.beat();
      ctx.sendOthers(ownBeat());
    }
    council.tick();
    entering.tick();
    upkeep.tick();
  }

  private Message.Beat ownBeat() {
    return new Message.Beat(
        ctx.roster().version(), ctx.around.host(), ctx.around.port(), ctx.silences());
  }

  /** Handles a message from another supervisor. */
  public void hear(long now, Letter letter) {
    ctx.now = Math.max(ctx.now, now);
    Message message = letter.message();
    Member from = letter.from();
    boolean isOurs = ctx.roster().exists() && letter.cluster().equals(ctx.roster().cluster());
    if (message instanceof Message.Agreement agreement) {
      boolean founding =
          !ctx.roster().exists() && letter.cluster().isEmpty() && ctx.entry.isEmpty() && !ctx.away;
      if (isOurs || founding) {
        council.hear(from, agreement);
      }
      if (isOurs && agreement instanceof Message.Agreed) {
        ctx.send(from.name(), ownBeat()); // Confirms the new version; a command may wait for it.
      }
    } else if (message instanceof Message.Beat beat) {
      if (isOurs) {
        heardBeat(from, beat);
      }
    } else if (message instanceof Message.Install install) {
      install(from, install.roster(), isOurs);
    } else if (message instanceof Message.Hail) {
      search.hailed(from);
    } else if (message instanceof Message.Present present) {
      search.present(from, letter.cluster(), present);
    } else if (message instanceof Message.Ask) {
      entering.asked(from);
    } else if (message instanceof Message.Welcome welcome) {
      entering.welcomed(from, welcome);
    } else if (message instanceof Message.Sorry sorry) {
      entering.refused(from, sorry);
    } else if (message instanceof Message.Ready ready) {
      entering.ready(from, ready.cluster());
    }
    entering.tick();
  }

  private void heardBeat(Member from, Message.Beat beat) {
    Neighbour known = ctx.neighbours.get(from.id());
    if (known == null) {
      if (beat.version() < ctx.roster().version()) { // The sender has missed its own removal.
        ctx.send(from.name(), new Message.Install(ctx.roster()));
      } else if (beat.version() > ctx.roster().version()) {
        // The sender joined while this node was down.

        ctx.send(from.name(), ownBeat());
      }
      return;
    }
    ctx.neighbours.put(from.id(), known.heard(ctx.now, beat));
    council.confirm();
    if (beat.version() < ctx.roster().version()) {
      upkeep.behind(from);
    }
  }

  private void install(Member from, Roster roster, boolean isOurs) {
    Roster mine = ctx.roster();
    if (mine.exists() && roster.cluster().equals(mine.cluster())) {
      installation.next(roster);
      return;
    }
    if (isOurs && roster.has(ctx.self.id()) && !ctx.hearsMajority()) {
      installation.decree(roster); // Another member without a majority was forced to continue.
      return;
    }
    Optional<Roster> later =
        ctx.former(roster.cluster())
            .map(Ledger::roster)
            .filter(known -> known.version() > roster.version());
    if (later.isPresent()) { // The sender has missed that this node left.
      ctx.send(from.name(), new Message.Install(later.get()));
      return;
    }
    boolean pledged =
        ctx.pledge.filter(pledge -> pledge.cluster().equals(roster.cluster())).isPresent();
    boolean founded = !mine.exists() && ctx.pledge.isEmpty() && !ctx.away;
    if (roster.has(ctx.self.id()) && (pledged || founded)) {
      installation.enter(roster);
    }
  }

  /** Reports that the bus cannot reach a node. */
  public void unreachable(long now, NodeName node, String why) {
    ctx.now = Math.max(ctx.now, now);
    entering.unreachable(node, why);
    ctx.news("+cluster-unreachable", node + ": " + why);
  }

  /** Handles the node names that discovery returned. */
  public void found(long now, List<NodeName> names) {
    ctx.now = Math.max(ctx.now, now);
    search.found(names);
  }

  // Commands. Each is answered by an Answer effect with its request number.

  /** Joins the cluster of the target node. */
  public void join(long now, long request, NodeName target, boolean force) {
    ctx.now = Math.max(ctx.now, now);
    entering.join(request, target, force);
  }

  public void leave(long now, long request, boolean force) {
    ctx.now = Math.max(ctx.now, now);
    ctx.seek = List.of();
    remove(request, ctx.self, Removal.LEFT, force);
  }

  /** Removes another member. */
  public void forceLeave(long now, long request, NodeName name, boolean force) {
    ctx.now = Math.max(ctx.now, now);
    Optional<Member> member = ctx.roster().named(name);
    if (name.equals(ctx.self.name())) {
      ctx.answer(request, Refusal.IGNORED, "");
    } else if (member.isEmpty()) {
      ctx.answer(request, Refusal.NOT_IN_CLUSTER, name + " is not a member");
    } else {
      remove(request, member.get(), Removal.FORCED, force);
    }
  }

  /**
   * Forms a new cluster without the unreachable members, although they are the majority. This is
   * safe only if they never return with their old state.
   *
   * @param token from {@link ClusterStatus}; it changes with the roster, so the command cannot be
   *     repeated by habit
   */
  public void goOnWithout(long now, long request, NodeName name, String token) {
    ctx.now = Math.max(ctx.now, now);
    Optional<Member> member = ctx.roster().named(name);
    if (member.isEmpty()) {
      ctx.answer(request, Refusal.NOT_IN_CLUSTER, name + " is not a member");
    } else if (ctx.hearsMajority() || !ctx.neighbour(member.get().id()).isDown()) {
      ctx.answer(
          request,
          Refusal.BUSY,
          "a majority or that member is reachable: repeat the command without UNSAFE");
    } else if (!token.equals(ClusterStatus.token(ctx.roster()))) {
      ctx.answer(
          request,
          Refusal.BUSY,
          "the UNSAFE token is wrong or outdated: see 'sentinel cluster status'");
    } else {
      Epoch beyond = new Epoch(ctx.around.voted().value() + FAR);
      List<Member> left =
          ctx.roster().members().stream()
              .filter(m -> m.id().equals(ctx.self.id()) || !ctx.neighbour(m.id()).isDown())
              .toList();
      Change.Found found = new Change.Found(installation.newCluster(), left, ctx.roster().shared());
      Roster next = Roster.NONE.with(found, beyond);
      left.stream()
          .filter(m -> !m.id().equals(ctx.self.id()))
          .forEach(m -> ctx.send(m.name(), new Message.Install(next)));
      installation.decree(next);
      ctx.answer(request);
    }
  }

  private void remove(long request, Member who, Removal why, boolean force) {
    int left = ctx.roster().members().size() - 1;
    int quorum = ctx.around.highestQuorum();
    if (left < 1) {
      ctx.answer(request, Refusal.NOT_IN_CLUSTER, "this node is the only member");
    } else if (!ctx.hearsMajority()) {
      ctx.answer(request, Refusal.NO_QUORUM, council.noMajority());
    } else if (left < quorum && !force) {
      ctx.answer(
          request,
          Refusal.QUORUM_TOO_HIGH,
          "a master has a quorum of %s, but only %s members would remain:".formatted(quorum, left)
              + " lower it with SENTINEL SET <master> quorum, or use FORCE");
    } else if (ctx.roster().isMixed() && !force) {
      ctx.answer(
          request,
          Refusal.MIXED,
          "Redis Sentinels also vote here and would keep counting "
              + who.id()
              + ": use FORCE, then send SENTINEL RESET to each of them, 30 seconds apart, and"
              + " SENTINEL CLUSTER FORGET with that id to a member");
    } else {
      council.want(new Change.Remove(who.id(), why), request, Optional.empty());
    }
  }

  /** Changes the settings that all members share. */
  public void share(long now, long request, SortedMap<String, Optional<String>> texts) {
    ctx.now = Math.max(ctx.now, now);
    if (!ctx.hearsMajority()) {
      String why =
          ctx.roster().exists() ? council.noMajority() : "this node is not in a cluster yet";
      ctx.answer(request, Refusal.NO_QUORUM, why);
    } else {
      council.want(new Change.Share(texts), request, Optional.empty());
    }
  }

  /** Updates members with an outdated roster now, without waiting for autoheal. */
  public void heal(long now) {
    ctx.now = Math.max(ctx.now, now);
    upkeep.heal();
  }

  /** Reports the ids of the live supervisors that vote by Redis Sentinel's rules. */
  public void met(long now, Collection<String> plain) {
    ctx.now = Math.max(ctx.now, now);
    upkeep.met(plain);
  }

  /** Stops counting a voter that is not a member. */
  public void forget(long now, long request, String id) {
    ctx.now = Math.max(ctx.now, now);
    Change change = new Change.Forget(id);
    Optional<String> objection = ctx.roster().objection(change);
    if (objection.isPresent()) {
      ctx.answer(request, Refusal.NOT_IN_CLUSTER, objection.get());
    } else if (!ctx.hearsMajority()) {
      ctx.answer(request, Refusal.NO_QUORUM, council.noMajority());
    } else {
      council.want(change, request, Optional.empty());
    }
  }

  /** Enables or disables discovery; the choice survives a restart. */
  public void discover(boolean looks) {
    ctx.away = !looks;
  }
}
