package io.sentinelha.core.sim.fault;

import io.sentinelha.core.sim.DataServer;
import io.sentinelha.core.sim.Host;
import io.sentinelha.core.sim.World;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A master that fails for only a part of its group, which random partitions rarely produce: it
 * loses all its replicas or all supervisors, or is left in a FAILOVER command.
 */
final class GrayFailure {

  private static final long SALT = 0x67726179L;

  private GrayFailure() {}

  /** Schedules one that ends within the fault phase. It uses a separate random generator. */
  static void schedule(World world, boolean isGuarded) {
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    long millis = random.nextLong(Plan.LONGEST_FAULT_MILLIS / 2, Plan.LONGEST_FAULT_MILLIS);
    long at = Plan.CALM_BEFORE_MILLIS + random.nextLong(Plan.STORM_MILLIS - millis);
    boolean isLeftInFailover = random.nextInt(4) == 0;
    world.scheduler.in(
        at,
        () -> {
          List<DataServer> group = world.dataOf(World.PRIMARY);
          Optional<DataServer> master =
              group.stream().filter(s -> s.isPrimary() && s.isRunning()).findFirst();
          if (master.isPresent() && isLeftInFailover) {
            leaveInFailover(world, master.get(), millis);
          } else if (master.isPresent()) {
            cut(world, master.get(), isGuarded ? group : world.members(), millis);
          }
        });
  }

  private static void cut(World world, DataServer master, List<? extends Host> from, long millis) {
    from.forEach(host -> world.network.cut(master, host));
    world.scheduler.in(millis, () -> from.forEach(host -> world.network.mend(master, host)));
  }

  /** The operator aborts it only if it is still the master; otherwise the supervisors must. */
  private static void leaveInFailover(World world, DataServer master, long millis) {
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
