package io.sentinelha.core.sim.fault;

import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulationRun;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A master that fails for only a part of its group, which random partitions rarely produce: it
 * loses all its replicas or all supervisors, or is left in a FAILOVER command.
 */
final class GrayFailureFault {

  private static final long SALT = 0x67726179L;

  private GrayFailureFault() {}

  /** Schedules one that ends within the fault phase. It uses a separate random generator. */
  static void schedule(SimulationRun world, boolean isGuarded) {
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    long millis =
        random.nextLong(FaultPlan.LONGEST_FAULT_MILLIS / 2, FaultPlan.LONGEST_FAULT_MILLIS);
    long at = FaultPlan.WARM_UP_MILLIS + random.nextLong(FaultPlan.FAULT_PHASE_MILLIS - millis);
    boolean isLeftInFailover = random.nextInt(4) == 0;
    world.scheduler.in(
        at,
        () -> {
          List<SimulatedDataServer> group = world.dataOf(SimulationRun.MASTER);
          Optional<SimulatedDataServer> master =
              group.stream().filter(s -> s.isMaster() && s.isRunning()).findFirst();
          if (master.isPresent() && isLeftInFailover) {
            leaveInFailover(world, master.get(), millis);
          } else if (master.isPresent()) {
            cut(world, master.get(), isGuarded ? group : world.members(), millis);
          }
        });
  }

  private static void cut(
      SimulationRun world,
      SimulatedDataServer master,
      List<? extends SimulatedHost> from,
      long millis) {
    from.forEach(host -> world.network.cut(master, host));
    world.scheduler.in(millis, () -> from.forEach(host -> world.network.restore(master, host)));
  }

  /** The operator aborts it only if it is still the master; otherwise the supervisors must. */
  private static void leaveInFailover(
      SimulationRun world, SimulatedDataServer master, long millis) {
    master.beginFailover();
    world.scheduler.in(
        millis,
        () -> {
          Optional<?> address = Optional.of(master.address);
          if (world.members().stream()
              .anyMatch(m -> !m.isAlive() || m.addressOf(master.group).equals(address))) {
            master.abortFailover();
          }
        });
  }
}
