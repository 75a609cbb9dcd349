package io.sentinelha.core.sim.fault;

import io.sentinelha.core.sim.DataServer;
import io.sentinelha.core.sim.DataServer.SyncFault;
import io.sentinelha.core.sim.World;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A fault in which the replica with the best priority lags or is stuck in a full sync. Its master
 * then goes down for some seconds and restarts with its data.
 */
final class BadReplica {

  private static final long SALT = 0xbadL;

  private BadReplica() {}

  static void comes(World world, long from, long within) {
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    List<DataServer> nodes = world.dataOf(World.PRIMARY);
    DataServer master = nodes.get(0);
    DataServer replica = nodes.get(1 + random.nextInt(nodes.size() - 1));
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
          world.network.mend(master, replica);
          if (!master.isAlive()) {
            master.restart();
          }
        });
  }
}
