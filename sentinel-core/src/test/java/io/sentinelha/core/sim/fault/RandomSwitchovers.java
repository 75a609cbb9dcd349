package io.sentinelha.core.sim.fault;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Requests switchovers at random times during the fault phase. */
final class RandomSwitchovers {

  private static final long SALT = 0x0b5e55edL;
  private static final int MAX_SWITCHOVERS = 4;
  private static final long LONGEST_TIMEOUT_MILLIS = 5_000;

  private RandomSwitchovers() {}

  static void schedule(SimulationRun world, long from, long within) {
    SplittableRandom random = new SplittableRandom(world.seed ^ SALT);
    int count = 1 + random.nextInt(MAX_SWITCHOVERS);
    for (int i = 0; i < count; i++) {
      long timeout = 200 + random.nextLong(LONGEST_TIMEOUT_MILLIS);
      int choice = random.nextInt(1_000);
      world.scheduler.in(
          from + random.nextLong(within), () -> requestSwitchover(world, choice, timeout));
    }
  }

  private static void requestSwitchover(SimulationRun world, int choice, long timeout) {
    List<SimulatedSupervisor> awake =
        world.members().stream()
            .filter(member -> member instanceof SimulatedSupervisor && member.isRunning())
            .map(SimulatedSupervisor.class::cast)
            .toList();
    if (!awake.isEmpty()) {
      String group = world.groups().get(choice % world.groups().size());
      awake
          .get(choice % awake.size())
          .ask(id -> new Event.Switchover(id, group, Optional.empty(), timeout), reply -> {});
    }
  }
}
