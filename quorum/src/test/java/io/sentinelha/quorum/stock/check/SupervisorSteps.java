package io.sentinelha.quorum.stock.check;

import io.sentinelha.quorum.stock.ReplicaSetRecord;
import io.sentinelha.quorum.stock.Vouching;
import io.sentinelha.quorum.stock.check.ModelSupervisor.Stage;
import io.sentinelha.quorum.stock.check.World.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What supervisors do among themselves: elections, hellos, and restarts. */
record SupervisorSteps(StockBounds bounds, World world, Consumer<World> successors) {

  static final int LEADERS = 2;

  void all() {
    elections(null);
    world.announced.forEach(this::elections);
    for (int number = 0; number < World.SUPERVISORS; number++) {
      observe(number, null);
      for (Configuration config : world.announced) {
        observe(number, config);
      }
      loseState(number);
      if (allows(Fault.SUPERVISOR_RESTART)
          && world.supervisors[number].votedFor != ModelSupervisor.NONE) {
        World next = world.after("%3$s restarts", number, 0).use(Fault.SUPERVISOR_RESTART);
        next.changeSupervisor(number).endAttempt();
        next.supervisors[number].votedFor = ModelSupervisor.NONE;
        next.supervisors[number].supported = 0;
        successors.accept(next);
      }
    }
  }

  /** A hello matters only to a later step, so it arrives just before that step. */
  static void adopt(World next, int number, @Nullable Configuration config) {
    ModelSupervisor before = next.supervisors[number];
    if (config != null && config.epoch() > before.epoch) {
      ModelSupervisor after = next.changeSupervisor(number);
      after.vouches =
          Vouching.afterAdoption(
              before.vouches,
              before.master == config.master(),
              (before.supported >> config.attempt() & 1) != 0);
      after.epoch = config.epoch();
      after.master = config.master();
      if (before.master != config.master()) {
        next.step =
            new World.Step(
                next.step, "    %3$s has learned that %2$s is the master", number, config.master());
      }
    }
  }

  private void elections(@Nullable Configuration heard) {
    if (!allows(Fault.ELECTION)) {
      return;
    }
    // The leaders are alike, so the first one may as well be s1.
    int leaders =
        world.used(Fault.ELECTION) == 0 && world.used(Fault.LOST_STATE) == 0 ? 1 : LEADERS;
    for (int leader = 0; leader < leaders; leader++) {
      int other = 1 - leader;
      elect(
          world.after("%3$s is elected by %4$s", leader, LEADERS), heard, List.of(leader, LEADERS));
      if (!bounds.hasOneVoter()) {
        elect(world.after("%3$s is elected by %4$s", leader, other), heard, List.of(leader, other));
        elect(
            world.after("%3$s is elected by all", leader, 0),
            heard,
            List.of(leader, other, LEADERS));
      }
    }
  }

  private void elect(World next, @Nullable Configuration heard, List<Integer> voters) {
    voters.forEach(voter -> adopt(next, voter, heard));
    if (count(next, voters)) {
      successors.accept(next.use(Fault.ELECTION));
    }
  }

  /** Holds the election that the first of these supervisors starts; false if one refuses. */
  boolean count(World next, List<Integer> voters) {
    int master = next.supervisors[voters.get(0)].master;
    int epoch = 0;
    int vouching = 0;
    List<ReplicaSetRecord> records = new ArrayList<>();
    for (int number : voters) {
      ModelSupervisor voter = next.supervisors[number];
      if (voter.master != master) {
        return false; // A request names the master.
      }
      epoch = Math.max(epoch, 1 + Math.max(voter.epoch, voter.votedIn));
      vouching += voter.vouches ? 1 : 0;
      if (voter.record != null) {
        records.add(voter.record);
      }
    }
    int attempt = next.used(Fault.ELECTION);
    for (int number : voters) {
      ModelSupervisor voter = next.changeSupervisor(number);
      voter.votedIn = epoch;
      voter.votedFor = attempt;
      voter.supported |= 1 << attempt;
    }
    ModelSupervisor leader = next.supervisors[voters.get(0)];
    leader.endAttempt();
    leader.stage = Stage.ELECTED;
    leader.attempt = attempt;
    leader.kept = (1 << bounds.servers()) - 1;
    leader.attemptEpoch = epoch;
    leader.lastMaster = master;
    leader.isCertain = Vouching.isCertain(vouching, World.SUPERVISORS);
    leader.isLatest =
        voters.stream().allMatch(number -> next.supervisors[number].epoch <= leader.epoch);
    leader.ownEpoch = leader.epoch;
    leader.replicaSet =
        ReplicaSetRecord.forFailover(records, World.SUPERVISORS, next.known(bounds));
    return true;
  }

  private void observe(int number, @Nullable Configuration heard) {
    ModelSupervisor before = world.supervisors[number];
    if (heard == null
        ? before.vouches
        : heard.epoch() <= before.epoch || heard.master() == before.master) {
      return;
    }
    int master = heard == null ? before.master : heard.master();
    if (world.servers[master].isMaster()
        && Vouching.isEvident(world.followers(master, 0).size(), world.known(bounds))) {
      World next =
          world.after("%3$s sees replicas follow %2$s, and vouches for it", number, master);
      adopt(next, number, heard);
      next.changeSupervisor(number).vouches = true;
      successors.accept(next);
    }
  }

  private void loseState(int number) {
    if (allows(Fault.LOST_STATE)) {
      World next = world.after("%3$s loses its state", number, 0).use(Fault.LOST_STATE);
      next.supervisors[number] = new ModelSupervisor(bounds.servers());
      next.supervisors[number].vouches = false;
      successors.accept(next);
    }
  }

  private boolean allows(Fault fault) {
    return world.used(fault) < bounds.limit(fault);
  }
}
