package io.sentinelha.quorum.stock.check;

import io.sentinelha.quorum.stock.ConfirmationRule;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.ServerSet;
import io.sentinelha.quorum.stock.check.ModelSupervisor.Stage;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Changes of the replica set and of k, and a proxy that may be cut off from the supervisors at any
 * time.
 */
record ReplicaSetSteps(StockBounds bounds, World world, Consumer<World> successors) {

  static void begin(StockBounds bounds, World first) {
    ServerSet members =
        new ServerSet(World.NAMES.subList(0, bounds.firstMembers()), bounds.confirmations());
    Optional<ReplicaSetRecord> record =
        Optional.of(ReplicaSetRecord.propose(0, "s0", members, members))
            .filter(any -> bounds.firstMembers() > 0);
    Arrays.stream(first.supervisors).forEach(supervisor -> supervisor.record = record.orElse(null));
    first.rule = ConfirmationRule.of(record, first.known(bounds));
    first.barrier = 0;
  }

  void all() {
    operate();
    for (int number = 0; number < SupervisorSteps.LEADERS; number++) {
      ModelSupervisor leader = world.supervisors[number];
      if (leader.proposal != null
          && !leader.isPostponed
          && world.servers[leader.chosen].isMaster()) {
        settle(number, leader, leader.proposal);
      }
    }
    for (int server = 0; server < bounds.servers(); server++) {
      if (world.servers[server].isMaster()) {
        connect(server);
      }
    }
  }

  /** The operator's commands reach the supervisors at any time, also during a change. */
  private void operate() {
    int last = bounds.servers() - 1;
    if (world.used(Fault.REMOVAL) < bounds.limit(Fault.REMOVAL) && !mayBecomeMaster(last)) {
      successors.accept(world.after("the operator removes %1$s", last, 0).use(Fault.REMOVAL));
    }
    if (world.used(Fault.K_CHANGE) < bounds.limit(Fault.K_CHANGE)) {
      successors.accept(world.after("the operator changes k", 0, 0).use(Fault.K_CHANGE));
    }
  }

  /** A supervisor forgets no master, and no server during its own attempt. */
  private boolean mayBecomeMaster(int server) {
    return world.announced.stream().anyMatch(config -> config.master() == server)
        || Arrays.stream(world.supervisors)
            .anyMatch(leader -> leader.chosen == server || leader.replies[server] != null);
  }

  /** With its announcement, a leader may propose any set, even one with a server far behind. */
  void propose(int number, ServerSet before) {
    ModelSupervisor leader = world.supervisors[number];
    if (leader.votedFor != leader.attempt
        || world.used(Fault.SET_CHANGE) == bounds.limit(Fault.SET_CHANGE)) {
      return;
    }
    int confirmations = world.known(bounds).confirmations();
    for (int mask = 0; mask < 1 << world.knownServers(); mask++) {
      if ((mask >> leader.chosen & 1) != 0 && Integer.bitCount(mask) > confirmations) {
        ServerSet wanted = new ServerSet(names(mask), confirmations);
        World next =
            world
                .after("    it proposes the replica set " + wanted.members(), 0, 0)
                .use(Fault.SET_CHANGE);
        ModelSupervisor proposer = next.changeSupervisor(number);
        proposer.proposal =
            ReplicaSetRecord.propose(leader.attemptEpoch, "s" + (number + 1), wanted, before);
        proposer.record = proposer.proposal;
        successors.accept(next);
      }
    }
  }

  private List<String> names(int mask) {
    return IntStream.range(0, bounds.servers())
        .filter(i -> (mask >> i & 1) != 0)
        .mapToObj(World.NAMES::get)
        .toList();
  }

  private void settle(int number, ModelSupervisor leader, ReplicaSetRecord proposal) {
    int master = leader.chosen;
    if (leader.stage == Stage.COMMITTED && !proposal.isSettled()) {
      World next = world.after("%3$s closes the proxy's connection to %2$s", number, master);
      next.barrier = next.barrier == master ? ModelSupervisor.NONE : next.barrier;
      next.changeSupervisor(number).stage = Stage.SETTLING;
      next.supervisors[number].settlingData = world.servers[master].data;
      successors.accept(next);
    } else if (leader.stage == Stage.SETTLING
        && proposal.maySettle(
            World.NAMES.get(master), world.followers(master, leader.settlingData))) {
      World next = world.after("%3$s settles the replica set", number, 0);
      for (int i = 0; i < World.SUPERVISORS; i++) {
        if (proposal.equals(next.supervisors[i].record)) {
          next.changeSupervisor(i).record = proposal.settled();
        }
      }
      ModelSupervisor done = next.changeSupervisor(number);
      done.stage = Stage.COMMITTED;
      done.proposal = proposal.settled();
      done.settlingData = 0;
      successors.accept(next);
    }
  }

  /** The proxy hears from two supervisors, from one, or from none. */
  private void connect(int master) {
    List<ConfirmationRule> answers =
        Arrays.stream(world.supervisors)
            .filter(supervisor -> supervisor.master == master)
            .map(supervisor ->
                ConfirmationRule.of(Optional.ofNullable(supervisor.record), world.known(bounds)))
            .toList();
    for (int i = 0; i < answers.size(); i++) {
      for (int j = i; j < answers.size(); j++) {
        ConfirmationRule.agreed(
                i == j ? List.of(answers.get(i)) : List.of(answers.get(i), answers.get(j)),
                World.SUPERVISORS)
            .ifPresent(
                rule -> use(master, rule, "the proxy asks the supervisors, and counts %s on "));
      }
    }
    if (world.barrier != master) {
      Objects.requireNonNull(world.rule)
          .withoutSupervisors()
          .ifPresent(rule -> use(master, rule, "the proxy reaches no majority, and counts %s on "));
    }
  }

  private void use(int master, ConfirmationRule rule, String what) {
    if (world.barrier != master || !rule.equals(world.rule)) {
      String counted = rule.set().confirmations() + " of " + rule.set().members();
      World next = world.after(what.replace("%s", counted) + "%1$s", master, 0);
      next.barrier = master;
      next.rule = rule;
      ServerSteps.acknowledge(bounds, next);
      successors.accept(next);
    }
  }
}
