package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.sim.DataServer;
import io.sentinelha.core.sim.DataServer.Start;
import io.sentinelha.core.sim.Observer;
import io.sentinelha.core.sim.World;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A fault for lossless groups: one server loses its disk or reboots with a stale file. The victim
 * is the master, a newly promoted master or a random server. Every write that it acknowledged is
 * also on another server.
 */
final class Amnesia implements Observer {

  private static final long SALT = 0xd15cL;

  private final World world;
  private final SplittableRandom random;
  private final long until;
  private boolean awaitsSuccessor;

  private Amnesia(World world, long until) {
    this.world = world;
    this.random = new SplittableRandom(world.seed ^ SALT);
    this.until = until;
  }

  static void comes(World world, long from, long within) {
    Amnesia amnesia = new Amnesia(world, world.scheduler.now() + from + within);
    world.observe(amnesia);
    world.scheduler.in(from + amnesia.random.nextLong(within / 2), amnesia::begin);
  }

  private void begin() {
    Optional<DataServer> primary =
        world.servers().stream().filter(s -> s.isPrimary() && s.isRunning()).findFirst();
    if (random.nextInt(4) == 0) {
      List<DataServer> running = world.servers().stream().filter(DataServer::isRunning).toList();
      if (!running.isEmpty()) {
        loseData(running.get(random.nextInt(running.size())));
      }
      return;
    }
    awaitsSuccessor = random.nextInt(3) > 0;
    if (awaitsSuccessor) {
      primary.ifPresent(node -> kill(node, Start.DATA, 2_000 + random.nextLong(15_000)));
    } else {
      primary.ifPresent(this::strike);
    }
  }

  @Override
  public void promoted(DataServer node) {
    if (awaitsSuccessor) {
      awaitsSuccessor = false;
      world.scheduler.in(some(), () -> strike(node));
    }
  }

  private void strike(DataServer node) {
    if (node.isPrimary() && node.isRunning()) {
      loseData(node);
    }
  }

  private void loseData(DataServer node) {
    kill(node, random.nextInt(3) == 0 ? Start.OLD : Start.EMPTY, some());
  }

  private void kill(DataServer node, Start with, long millis) {
    if (world.scheduler.now() >= until) {
      return;
    }
    node.kill();
    world.scheduler.in(
        millis,
        () -> {
          if (!node.isAlive()) {
            node.restart(with);
            if (with == Start.EMPTY && random.nextBoolean()) { // Only supervisors set it.
              node.setGuard(Guard.OFF.withSyncReplicas(node.guard().syncReplicas()));
            }
          }
        });
  }

  /** A random delay, as often below 300 ms as up to 4 s. */
  private long some() {
    return 1 + random.nextLong(random.nextBoolean() ? 300 : 4_000);
  }
}
