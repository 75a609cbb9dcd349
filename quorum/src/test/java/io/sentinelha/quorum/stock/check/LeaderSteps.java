package io.sentinelha.quorum.stock.check;

import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.history.Fork;
import io.sentinelha.quorum.stock.Commit;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.Proof;
import io.sentinelha.quorum.stock.Server.Progress;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.Succession;
import io.sentinelha.quorum.stock.check.ModelSupervisor.Stage;
import io.sentinelha.quorum.stock.check.World.Configuration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The stages of one leader's attempt: fence, promote, announce, commit and attach. */
record LeaderSteps(
    StockBounds bounds, Decisions decisions, World world, int number, Consumer<World> successors) {

  void all() {
    switch (leader().stage) {
      case IDLE -> {}
      case ELECTED -> choose();
      case PROMOTED ->
          announce(world.after("%3$s announces %2$s as the master", number, leader().chosen));
      case ANNOUNCED -> commit();
      case COMMITTED, SETTLING -> {
        if (leader().isPostponed) {
          promoteCommitted();
        } else {
          attach();
        }
      }
    }
  }

  private ModelSupervisor leader() {
    return world.supervisors[number];
  }

  private void choose() {
    boolean hasFenced = false;
    for (int server = 0; server < world.knownServers(); server++) {
      if (leader().replies[server] == null) {
        fence(server);
      } else {
        hasFenced = true;
      }
    }
    if (hasFenced && world.used(Fault.PROMOTION) < bounds.limit(Fault.PROMOTION)) {
      Decisions.Choices choices = decisions.of(world, leader());
      choices.decisions().forEach(decision -> carryOut(decision, choices.facts()));
    }
    if (Commit.mayKeepMaster(leader().isCertain, world.servers[leader().lastMaster].isMaster())) {
      announce(reelection());
    }
  }

  private World reelection() {
    World next = world.after("%3$s confirms %2$s as the master", number, leader().lastMaster);
    next.changeSupervisor(number).chosen = leader().lastMaster;
    readPosition(next);
    ModelSupervisor leader = next.supervisors[number];
    for (Optional<Succession> before : world.successions(leader.epoch, leader.master)) {
      leader.succession = leader.succession.map(own -> before.map(own::after).orElse(own));
    }
    return next;
  }

  private void fence(int server) {
    World next = world.after("%3$s fences %2$s", number, server);
    ModelServer fenced = changeRole(next, server, ModelServer.FENCED);
    ModelSupervisor leader = next.changeSupervisor(number);
    leader.connections |= 1 << server;
    leader.kept = leader().kept;
    leader.replies = leader.replies.clone();
    leader.replies[server] = fenced.info();
    successors.accept(next);
  }

  private ModelServer changeRole(World next, int server, int upstream) {
    ModelServer changed = next.changeServer(server);
    changed.upstream = upstream;
    changed.isLinked = false;
    changed.refusesWrites = false;
    next.disconnect(server);
    return changed;
  }

  private void carryOut(Decision decision, Facts facts) {
    if (decision instanceof Decision.Promote promote && isConnected(index(promote.server()))) {
      boolean isKept = (leader().kept >> index(promote.server()) & 1) != 0;
      select(index(promote.server()), promote.proof(), Commit.precedesPromotion(facts, isKept));
    } else if (decision instanceof Decision.Copy copy) {
      askVoters();
      if (mayAssignRole(index(copy.source())) && mayAssignRole(index(copy.target()))) {
        copy(index(copy.source()), index(copy.target()));
      }
    }
  }

  /** A copy changes no configuration, so the voters need to save nothing. */
  private void askVoters() {
    long voters =
        Stream.of(world.supervisors)
            .filter(s -> Commit.counts(true, s.votedFor == leader().attempt))
            .count();
    if (voters >= Ballot.majority(World.SUPERVISORS)) {
      World next = world.after("%3$s learns that it still has its votes", number, 0);
      next.changeSupervisor(number).checked = leader().connections;
      successors.accept(next);
    }
  }

  private void select(int chosen, Proof proof, boolean commitsFirst) {
    World next =
        world.after(
            (commitsFirst ? "%3$s announces %2$s before its promotion: " : "%3$s promotes %2$s: ")
                + proof.text(),
            number,
            chosen);
    next.use(Fault.PROMOTION);
    if (mayLoseOtherCopies(bounds, world, leader(), chosen)) {
      next.keepOnly(next.servers[chosen].data, "");
    }
    ModelSupervisor leader = next.changeSupervisor(number);
    leader.forgetReplies();
    leader.chosen = chosen;
    leader.connections &= 1 << chosen;
    leader.checked = 0;
    if (commitsFirst) {
      leader.isPostponed = true;
      readPosition(next);
      announce(next);
    } else {
      leader.stage = Stage.PROMOTED;
      promote(next, chosen);
      readPosition(next);
      successors.accept(next);
    }
  }

  private void readPosition(World next) {
    ModelSupervisor leader = next.supervisors[number];
    leader.succession = next.succession(leader.attemptEpoch, leader.chosen, next.lastId);
  }

  private void promoteCommitted() {
    int chosen = leader().chosen;
    if (mayAssignRole(chosen)) {
      World next = world.after("%3$s promotes %2$s", number, chosen);
      promote(next, chosen);
      Configuration promoted =
          new Configuration(
              leader().attempt,
              leader().attemptEpoch,
              chosen,
              next.succession(leader().attemptEpoch, chosen, leader().lastSeen));
      next.announced = Stream.concat(next.announced.stream(), Stream.of(promoted)).toList();
      ModelSupervisor leader = next.changeSupervisor(number);
      leader.isPostponed = false;
      leader.lastSeen = 0;
      successors.accept(next);
    }
  }

  /**
   * Whether the group may go on from this server's file, although another copy may have more. That
   * needs a broken promise, and a master whose file should have been complete, or a power cut.
   */
  static boolean mayLoseOtherCopies(
      StockBounds bounds, World world, ModelSupervisor leader, int chosen) {
    List<ModelServer> members =
        Objects.requireNonNull(leader.replicaSet).members().stream()
            .map(name -> world.servers[index(name)])
            .toList();
    long restarted =
        members.stream().filter(server -> server.progress == Progress.RESTARTED).count();
    int data = world.servers[chosen].data;
    boolean isBestKnown =
        bounds.files() == StockBounds.Files.SNAPSHOTS
            ? members.stream().allMatch(server -> (server.data & ~data) == 0)
            : chosen == leader.lastMaster;
    int most =
        bounds.files() == StockBounds.Files.ALWAYS ? bounds.confirmations() : members.size() - 1;
    return !world.isWithinPromise && data != 0 && isBestKnown && restarted > most;
  }

  /** Without a backlog, a master takes an unrelated ID when its first replica attaches. */
  private void promote(World next, int chosen) {
    ModelServer server = changeRole(next, chosen, ModelServer.MASTER);
    server.previousId = server.hasBacklog ? server.id : ModelServer.NO_ID;
    server.inherited = server.hasBacklog ? server.offset() : 0;
    server.id = ++next.lastId;
    if (server.hasBacklog) {
      next.forks =
          next.forks.with(
              new Fork(
                  ModelServer.name(server.previousId),
                  ModelServer.name(server.id),
                  server.inherited));
    }
    server.hasBacklog = true;
    server.wasPromoted = true;
    server.progress = Progress.CAUGHT_UP;
    next.damaged &= ~(1 << chosen);
  }

  private void copy(int source, int target) {
    World next =
        world.after("%3$s promotes %2$s without writes, to feed another server", number, source);
    promote(next.use(Fault.PROMOTION), source);
    next.servers[source].refusesWrites = true;
    ModelSupervisor leader = next.changeSupervisor(number);
    leader.replies = leader.replies.clone();
    leader.replies[source] = null;
    leader.replies[target] = null;
    changeRole(next, target, source);
    next.step = new World.Step(next.step, "    it attaches %1$s to %2$s", target, source);
    successors.accept(next);
  }

  /** A leader that has learned a later configuration gives up. */
  private void announce(World next) {
    if (leader().attemptEpoch <= leader().epoch) {
      return;
    }
    ModelSupervisor leader = next.changeSupervisor(number);
    leader.forgetReplies();
    leader.stage = Stage.ANNOUNCED;
    leader.checked = leader.isPostponed ? leader.connections : 0;
    leader.connections = 0;
    for (int server = 0; server < bounds.servers(); server++) {
      leader.checked |=
          server != leader.chosen && next.servers[server].upstream < 0 ? 1 << server : 0;
    }
    leader.epoch = leader.attemptEpoch;
    leader.master = leader.chosen;
    leader.vouches = true;
    leader.lastSeen = leader.isPostponed ? next.lastId : 0;
    Configuration config =
        new Configuration(leader.attempt, leader.epoch, leader.master, leader.succession);
    leader.succession = Optional.empty();
    next.announced = Stream.concat(next.announced.stream(), Stream.of(config)).toList();
    ServerSet before = Objects.requireNonNull(leader.replicaSet);
    leader.replicaSet = null;
    new ReplicaSetSteps(bounds, next, successors).propose(number, before);
    successors.accept(next);
  }

  private void commit() {
    ModelSupervisor leader = leader();
    if (leader.votedFor != leader.attempt || leader.epoch != leader.attemptEpoch) {
      return;
    }
    for (int peer = 0; peer < World.SUPERVISORS; peer++) {
      World next = world.after("%3$s commits with %4$s", number, peer);
      SupervisorSteps.adopt(
          next,
          peer,
          new Configuration(leader.attempt, leader.epoch, leader.master, Optional.empty()));
      ModelSupervisor asked = next.supervisors[peer];
      boolean hasSaved = asked.epoch == leader.epoch && asked.master == leader.master;
      if (peer != number && Commit.counts(hasSaved, asked.votedFor == leader.attempt)) {
        committed(next, peer);
      }
    }
  }

  private void committed(World next, int peer) {
    ModelSupervisor leader = next.changeSupervisor(number);
    leader.stage = Stage.COMMITTED;
    next.announced.stream()
        .filter(config -> config.attempt() == leader.attempt)
        .flatMap(config -> config.succession().stream())
        .forEach(own -> next.committed = Optional.of(own.committed()));
    if (leader.proposal != null) {
      next.changeSupervisor(peer).record = leader.record;
    }
    successors.accept(next);
  }

  private void attach() {
    int master = leader().chosen;
    for (int server = 0; server < world.knownServers(); server++) {
      if (server != master && world.servers[server].upstream != master && mayAssignRole(server)) {
        World next = world.after("%3$s attaches %2$s to its master", number, server);
        changeRole(next, server, master);
        successors.accept(next);
      }
    }
  }

  /** The majority was asked at the time 1. A connection that was closed is replaced later. */
  private boolean mayAssignRole(int server) {
    return Commit.mayAssignRole((leader().checked >> server & 1) != 0 ? 0 : 2, 1);
  }

  private boolean isConnected(int server) {
    return (leader().connections >> server & 1) != 0;
  }

  static int index(String name) {
    return World.NAMES.indexOf(name);
  }
}
