package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.SplittableRandom;

/**
 * A fault in which the hello messages of an unrelated group with the same master name reach one
 * server. It also checks that the supervisors ignore them.
 */
final class ForeignHelloFault implements SimulationObserver {

  private static final long SALT = 0xf0e16L;
  private static final long PERIOD_MILLIS = 2_000;
  private static final Endpoint OTHER_MASTER = new Endpoint("10.8.0.1", 6379);

  private final SimulationRun world;

  private ForeignHelloFault(SimulationRun world) {
    this.world = world;
  }

  static void schedule(SimulationRun world, long from, long within) {
    world.observe(new ForeignHelloFault(world));
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    SimulatedDataServer server = world.servers().get(random.nextInt(world.servers().size()));
    long epoch = random.nextInt(20);
    for (long at = random.nextLong(within); at < within; at += PERIOD_MILLIS) {
      world.scheduler.in(from + at, () -> publish(server, epoch));
    }
  }

  private static void publish(SimulatedDataServer server, long epoch) {
    for (int i = 1; i <= 3 && server.isRunning(); i++) {
      Endpoint sender = new Endpoint("10.8.1." + i, 26379);
      String id = Integer.toString(i).repeat(40);
      server.publish(
          new HelloMessage(sender, id, epoch, server.group, OTHER_MASTER, epoch).format());
    }
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (notice.details().contains(" 10.8.") && !notice.event().equals("-hello-ignored")) {
      throw new InvariantViolation(
          world, "another group's hellos change nothing", who + " " + notice);
    }
  }
}
