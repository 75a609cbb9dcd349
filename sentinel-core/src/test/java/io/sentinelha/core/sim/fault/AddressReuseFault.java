package io.sentinelha.core.sim.fault;

import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulationRun;
import java.util.List;
import java.util.SplittableRandom;

/** A replica dies, and the master of an unrelated application starts at its address. */
final class AddressReuseFault {

  private static final long SALT = 0x61646472L;

  private AddressReuseFault() {}

  static void schedule(SimulationRun world) {
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    List<SimulatedDataServer> nodes = world.dataOf(SimulationRun.MASTER);
    SimulatedDataServer node = nodes.get(1 + random.nextInt(nodes.size() - 1));
    long at = FaultPlan.WARM_UP_MILLIS + random.nextLong(FaultPlan.FAULT_PHASE_MILLIS / 2);
    long later = 100 + random.nextLong(5_000);
    world.scheduler.in(
        at,
        () -> {
          if (node.isRunning() && !node.isMaster()) {
            node.kill();
            world.scheduler.in(later, () -> giveAway(node));
          }
        });
  }

  private static void giveAway(SimulatedDataServer node) {
    if (!node.isAlive()) {
      node.giveAddressAway();
    }
  }
}
