package io.sentinelha.core.sim;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws what keeps an append-only file from having its server's writes: rewrites that fail,
 * diskless loads that break off, and Valkey's dual channel. None of them restarts a server.
 */
final class StockFileFaults {

  private static final int MAX_PAUSE_MILLIS = 12_000;

  private final SimulationRun world;
  private final SplittableRandom random;

  private StockFileFaults(SimulationRun world) {
    this.world = world;
    this.random = world.newRandom();
  }

  /** In half of the runs with append-only files, faults begin until this time. */
  static void drawUntil(SimulationRun world, long end) {
    StockFileFaults faults = new StockFileFaults(world);
    if (world.data(1).isAppendOnly && faults.random.nextBoolean()) {
      faults.configure();
      faults.scheduleNext(end);
    }
  }

  private void configure() {
    boolean hasDualChannel = random.nextInt(3) == 0;
    for (SimulatedDataServer server : world.servers()) {
      server.aof.hasDualChannel = hasDualChannel;
      server.aof.loadsWithoutDisk = random.nextInt(hasDualChannel ? 4 : 2) == 0;
    }
    if (random.nextInt(4) == 0) {
      fillDisk(anyServer(), Long.MAX_VALUE);
    }
  }

  private void scheduleNext(long end) {
    long pause = 1L + random.nextInt(MAX_PAUSE_MILLIS);
    if (world.scheduler.now() + pause < end) {
      world.scheduler.in(
          pause,
          () -> {
            next();
            scheduleNext(end);
          });
    }
  }

  private void next() {
    SimulatedDataServer server = anyServer();
    switch (random.nextInt(4)) {
      case 0 -> overflow(server);
      case 1 -> {
        fillDisk(server, world.scheduler.now() + random.nextInt(20_000));
        overflow(server);
      }
      default -> breakOffSync(server);
    }
  }

  private void fillDisk(SimulatedDataServer server, long until) {
    world.journal.note(server, "cannot rewrite its file");
    server.aof.advanceTo(world.scheduler.now());
    server.aof.failsUntil = Math.max(server.aof.failsUntil, until);
  }

  private void overflow(SimulatedDataServer replica) {
    if (replica.isRunning() && replica.isLinked()) {
      world.journal.note(replica, "needs a full sync");
      replica.replication().overflow();
    }
  }

  /** The master vanishes while it sends the snapshot. */
  private void breakOffSync(SimulatedDataServer replica) {
    long millis = 1_000L + random.nextInt(6_000);
    replica
        .follows()
        .flatMap(world::server)
        .ifPresent(master -> world.scheduler.in(50, () -> isolate(master, millis)));
    overflow(replica);
  }

  private void isolate(SimulatedDataServer master, long millis) {
    world.journal.note(master, "is cut from all for " + millis + " ms");
    for (SimulatedHost other : world.allHosts()) {
      if (!other.equals(master)) {
        world.network.cut(master, other);
        world.scheduler.in(millis, () -> world.network.restore(master, other));
      }
    }
  }

  private SimulatedDataServer anyServer() {
    List<SimulatedDataServer> servers = world.servers();
    return servers.get(random.nextInt(servers.size()));
  }
}
