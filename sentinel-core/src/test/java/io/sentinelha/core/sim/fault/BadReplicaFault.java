package io.sentinelha.core.sim.fault;

import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedDataServer.SyncFault;
import io.sentinelha.core.sim.SimulationRun;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A fault in which the replica with the best priority lags or is stuck in a full sync. Its master
 * then goes down for some seconds and restarts with its data.
 */
final class BadReplicaFault {

  private static final long SALT = 0xbadL;

  private BadReplicaFault() {}

  static void schedule(SimulationRun world, long from, long within) {
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    List<SimulatedDataServer> nodes = world.dataOf(SimulationRun.MASTER);
    SimulatedDataServer master = nodes.get(0);
    SimulatedDataServer replica = nodes.get(1 + random.nextInt(nodes.size() - 1));
    long begin = from + random.nextLong(2_000);
    long crash = begin + 1_000 + random.nextLong(within - 6_000);
    long back = Math.min(from + within, crash + 1_000 + random.nextLong(9_000));
    int kind = random.nextInt(4);
    boolean silently = random.nextInt(3) == 0;
    world.scheduler.in(
        begin,
        () -> {
          replica.setPriority(1);
          switch (kind) {
            case 0 -> replica.failSyncs(SyncFault.UNLOADABLE);
            case 1 -> replica.failSyncs(SyncFault.ENDLESS);
            default -> world.network.cut(master, replica);
          }
        });
    world.scheduler.in(crash, silently ? master::powerOff : master::kill);
    world.scheduler.in(
        back,
        () -> {
          replica.failSyncs(SyncFault.NONE);
          world.network.restore(master, replica);
          if (!master.isAlive()) {
            master.restart();
          }
        });
  }
}
