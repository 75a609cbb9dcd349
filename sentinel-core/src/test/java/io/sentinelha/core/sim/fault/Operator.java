package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.sim.Supervisor;
import io.sentinelha.core.sim.World;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Requests switchovers at random times during the fault phase. */
final class Operator {

  private static final long SALT = 0x0b5e55edL;
  private static final int MOST_ORDERS = 4;
  private static final long LONGEST_TIMEOUT_MILLIS = 5_000;

  private Operator() {}

  static void comes(World world, long from, long within) {
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    int count = 1 + random.nextInt(MOST_ORDERS);
    for (int i = 0; i < count; i++) {
      long timeout = 200 + random.nextLong(LONGEST_TIMEOUT_MILLIS);
      int choice = random.nextInt(1_000);
      world.scheduler.in(from + random.nextLong(within), () -> order(world, choice, timeout));
    }
  }

  private static void order(World world, int choice, long timeout) {
    List<Supervisor> awake =
        world.members().stream()
            .filter(member -> member instanceof Supervisor && member.isRunning())
            .map(Supervisor.class::cast)
            .toList();
    if (!awake.isEmpty()) {
      String group = world.groups().get(choice % world.groups().size());
      awake
          .get(choice % awake.size())
          .ask(id -> new Event.Switchover(id, group, Optional.empty(), timeout), reply -> {});
    }
  }
}
