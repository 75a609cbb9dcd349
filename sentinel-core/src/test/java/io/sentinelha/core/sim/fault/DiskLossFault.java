package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A fault for lossless groups: one server loses its disk or reboots with a stale file. The victim
 * is the master, a newly promoted master or a random server. Every write that it acknowledged is
 * also on another server.
 */
final class DiskLossFault implements SimulationObserver {

  private static final long SALT = 0xd15cL;

  private final SimulationRun world;
  private final SplittableRandom random;
  private final long until;
  private boolean awaitsSuccessor;

  private DiskLossFault(SimulationRun world, long until) {
    this.world = world;
    this.random = new SplittableRandom(world.seed ^ SALT);
    this.until = until;
  }

  static void schedule(SimulationRun world, long from, long within) {
    DiskLossFault amnesia = new DiskLossFault(world, world.scheduler.now() + from + within);
    world.observe(amnesia);
    world.scheduler.in(from + amnesia.random.nextLong(within / 2), amnesia::begin);
  }

  private void begin() {
    Optional<SimulatedDataServer> master =
        world.servers().stream().filter(s -> s.isMaster() && s.isRunning()).findFirst();
    if (random.nextInt(4) == 0) {
      List<SimulatedDataServer> running =
          world.servers().stream().filter(SimulatedDataServer::isRunning).toList();
      if (!running.isEmpty()) {
        loseData(running.get(random.nextInt(running.size())));
      }
      return;
    }
    awaitsSuccessor = random.nextInt(3) > 0;
    if (awaitsSuccessor) {
      master.ifPresent(node -> kill(node, StartupData.DATA, 2_000 + random.nextLong(15_000)));
    } else {
      master.ifPresent(this::inject);
    }
  }

  @Override
  public void promoted(SimulatedDataServer node) {
    if (awaitsSuccessor) {
      awaitsSuccessor = false;
      world.scheduler.in(randomDelay(), () -> inject(node));
    }
  }

  private void inject(SimulatedDataServer node) {
    if (node.isMaster() && node.isRunning()) {
      loseData(node);
    }
  }

  private void loseData(SimulatedDataServer node) {
    kill(node, random.nextInt(3) == 0 ? StartupData.OLD : StartupData.EMPTY, randomDelay());
  }

  private void kill(SimulatedDataServer node, StartupData with, long millis) {
    if (world.scheduler.now() >= until) {
      return;
    }
    node.kill();
    world.scheduler.in(
        millis,
        () -> {
          if (!node.isAlive()) {
            node.restart(with);
            if (with == StartupData.EMPTY && random.nextBoolean()) { // Only supervisors set it.
              node.setGuard(Guard.OFF.withSyncReplicas(node.guard().syncReplicas()));
            }
          }
        });
  }

  /** A random delay, as often below 300 ms as up to 4 s. */
  private long randomDelay() {
    return 1 + random.nextLong(random.nextBoolean() ? 300 : 4_000);
  }
}
