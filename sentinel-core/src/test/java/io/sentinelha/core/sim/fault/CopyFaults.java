package io.sentinelha.core.sim.fault;

import static io.sentinelha.core.sim.SimulationRun.MASTER;

import io.sentinelha.core.config.StateChanges;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/** Carries out the conditions and incidents of a {@link CopyPlan}. */
public final class CopyFaults {

  /** Long enough for a supervisor to enter tilt. */
  private static final long STALL_MILLIS = 2_500;

  private static final long SALT = 0x6661756c7473L;

  private final SimulationRun world;
  private final CopyPlan plan;
  private final SplittableRandom random;

  /** What ends each condition. It happens at or after the first incident. */
  private final List<Runnable> repairs = new ArrayList<>();

  /** The hosts that stay away until {@link #returnMissingHosts}. */
  private final List<SimulatedHost> missing = new ArrayList<>();

  private long lastStepAt;

  public CopyFaults(SimulationRun world, CopyPlan plan) {
    this.world = world;
    this.plan = plan;
    // Apart from the run's random numbers, so that every engine meets the same faults.
    this.random = new SplittableRandom(world.seed ^ SALT);
  }

  /** Runs until every fault has ended, except that some hosts are missing. */
  public void run() {
    plan.conditions().forEach(this::begin);
    world.run(plan.conditions().isEmpty() ? plan.leadMillis() % 2_000 : plan.leadMillis());
    for (CopyPlan.Incident incident : plan.incidents()) {
      describe(incident);
      strike(incident);
      repairs.forEach(repair -> later(random.nextBoolean() ? 0 : random.nextLong(15_000), repair));
      repairs.clear();
      world.run(1_000 + random.nextLong(plan.incidents().size() > 1 ? 20_000 : 2_000));
    }
    while (world.scheduler.now() < lastStepAt) {
      world.scheduler.runUntil(lastStepAt);
    }
  }

  public boolean areHostsMissing() {
    return missing.stream().anyMatch(host -> !host.isAlive());
  }

  public void returnMissingHosts() {
    missing.forEach(this::boot);
  }

  private void describe(Enum<?> fault) {
    if (world.journal.writesLines()) {
      world.journal.line("----", fault.name());
    }
  }

  // Conditions.

  private void begin(CopyPlan.Condition condition) {
    describe(condition);
    SimulatedDataServer master = master();
    SimulatedDataServer replica = replica();
    switch (condition) {
      case REPLICA_CUT_OFF -> {
        world.network.cut(master, replica);
        repairs.add(() -> world.network.restore(master, replica));
      }
      case REPLICA_LAGS -> {
        replica.streamDelayMillis = 1_000 + random.nextLong(8_000);
        repairs.add(() -> replica.streamDelayMillis = 0);
      }
      case REPLICA_DOWN -> stopUntilRepair(List.of(replica));
      case MACHINE_DOWN -> stopUntilRepair(machineOf(replica));
      case SKIPPED_COMMAND -> replica.hasSkippedCommands = true;
      case FAILOVERS_PAUSED -> {
        pauseFailovers(60_000);
        repairs.add(() -> later(8_000, () -> pauseFailovers(0)));
      }
      case TILT -> world.supervisors().stream().filter(s -> !oneIn(3)).forEach(this::stall);
      case SUPERVISORS_DOWN ->
          stopUntilRepair(world.supervisors().stream().filter(s -> !oneIn(4)).toList());
      case ADDRESS_REUSED -> {
        boolean isStandalone = random.nextBoolean();
        stop(replica, false);
        later(
            random.nextLong(plan.leadMillis()),
            () -> {
              if (!replica.isAlive()) {
                replica.giveAddressAway(isStandalone);
              }
            });
      }
    }
  }

  private void stopUntilRepair(List<? extends SimulatedHost> hosts) {
    boolean silently = random.nextBoolean();
    hosts.forEach(host -> stop(host, silently));
    repairs.add(() -> hosts.forEach(this::boot));
  }

  private void pauseFailovers(long millis) {
    long now = world.scheduler.now();
    world.supervisors().stream()
        .filter(SimulatedHost::isRunning)
        .forEach(s ->
            s.ask(id -> new Event.PauseFailovers(id, MASTER, millis, now, 0, "test"), reply -> {}));
  }

  private void stall(SimulatedSupervisor supervisor) {
    long at = Math.max(0, plan.leadMillis() - STALL_MILLIS - random.nextLong(3_000));
    later(at, supervisor::pause);
    later(at + STALL_MILLIS, supervisor::resume);
  }

  // Incidents.

  private void strike(CopyPlan.Incident incident) {
    SimulatedDataServer master = master();
    switch (incident) {
      case MASTER_RESTARTS -> {
        stop(master, false);
        later(100 + random.nextLong(1_000), () -> boot(master));
      }
      case MASTER_MACHINE_FAILS -> fail(machineOf(master), false);
      case MASTER_HANGS -> {
        master.pause();
        later(duration(), master::resume);
      }
      case PARTITION -> partition(master);
      case REPLICA_MACHINE_FAILS -> fail(machineOf(replica()), false);
      case POWER_CUT -> {
        world.servers().forEach(node -> fail(machineOf(node), node != master || oneIn(3)));
        world.supervisors().stream()
            .filter(SimulatedHost::isAlive)
            .forEach(alone -> fail(List.of(alone), true));
      }
      case FORCED_FAILOVER -> ask(id -> new Event.ForceFailover(id, MASTER));
      case SWITCHOVER -> ask(id -> new Event.Switchover(id, MASTER, Optional.empty(), 3_000));
      case CHANGED_LINE -> changeLine(replica());
    }
  }

  private void fail(List<SimulatedHost> machine, boolean isLikelyQuick) {
    boolean silently = isLikelyQuick || random.nextBoolean();
    machine.forEach(host -> stop(host, silently));
    if (isLikelyQuick && !oneIn(5)) {
      later(500 + random.nextLong(2_000), () -> machine.forEach(this::boot));
    } else if (random.nextBoolean()) {
      later(duration(), () -> machine.forEach(this::boot));
    } else {
      missing.addAll(machine);
    }
  }

  private void partition(SimulatedDataServer master) {
    List<SimulatedHost> side = new ArrayList<>(oneIn(4) ? List.of(master) : machineOf(master));
    side.add(world.clients().getFirst());
    if (oneIn(4)) {
      side.add(replica());
    }
    List<SimulatedHost> rest = world.allHosts().stream().filter(h -> !side.contains(h)).toList();
    side.forEach(a -> rest.forEach(b -> world.network.cut(a, b)));
    later(duration(), () -> side.forEach(a -> rest.forEach(b -> world.network.restore(a, b))));
  }

  /** A playbook writes the line, or an operator does who has promoted the node by hand. */
  private void changeLine(SimulatedDataServer named) {
    List<SimulatedSupervisor> stopped =
        world.supervisors().stream().filter(SimulatedHost::isAlive).toList();
    stopped.forEach(SimulatedHost::kill);
    if (named.isRunning() && random.nextBoolean()) {
      named.promoteByHand();
    }
    LineChange line = new LineChange(LineChange.Stage.OPEN, named.address);
    for (SimulatedSupervisor supervisor : stopped) {
      later(
          200 + random.nextLong(1_500),
          () -> {
            if (!supervisor.isAlive()) {
              supervisor.restartWith(StateChanges.changeLine(supervisor.disk(), MASTER, line));
            }
          });
    }
  }

  private void ask(LongFunction<Event> command) {
    SimulatedSupervisor asked = one(world.supervisors());
    if (asked.isRunning()) {
      asked.ask(command, reply -> {});
    }
  }

  // Hosts.

  /** The master in the newest saved configuration. */
  private SimulatedDataServer master() {
    return world.members().stream()
        .map(member -> member.persistedState(MASTER))
        .max(Comparator.comparingLong(saved -> saved.configEpoch()))
        .flatMap(saved -> world.server(saved.address()))
        .orElseThrow();
  }

  private SimulatedDataServer replica() {
    SimulatedDataServer master = master();
    return one(world.servers().stream().filter(node -> node != master).toList());
  }

  private List<SimulatedHost> machineOf(SimulatedDataServer node) {
    int index = world.servers().indexOf(node);
    return index < world.members().size()
        ? List.of(node, world.members().get(index))
        : List.of(node);
  }

  private static void stop(SimulatedHost host, boolean silently) {
    if (host.isAlive() && silently) {
      host.powerOff();
    } else if (host.isAlive()) {
      host.kill();
    }
  }

  private void boot(SimulatedHost host) {
    if (host.isAlive()) {
      return;
    }
    if (host instanceof SimulatedDataServer server && !server.isUnrelated()) {
      server.restart(
          switch (plan.persistence()) {
            case NONE -> StartupData.EMPTY;
            case SNAPSHOT -> StartupData.OLD;
            case APPEND_ONLY -> oneIn(8) ? StartupData.OLD : StartupData.DATA;
          });
    } else {
      host.restart();
    }
  }

  // Chance and time.

  private void later(long millis, Runnable step) {
    lastStepAt = Math.max(lastStepAt, world.scheduler.now() + millis);
    world.scheduler.in(millis, step);
  }

  private long duration() {
    return 1_000 + random.nextLong(random.nextBoolean() ? 6_000 : 20_000);
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private <T> T one(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }
}
