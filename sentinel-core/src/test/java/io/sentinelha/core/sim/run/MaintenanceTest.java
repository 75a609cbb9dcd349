package io.sentinelha.core.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.sim.fault.FaultPlan;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks that no random fault causes an automatic failover while failovers are paused. */
@Slow
final class MaintenanceTest {

  private static final long SEEDS = 150;
  private static final long PAUSE_MILLIS = 3_600_000;

  /** The events published in one run. */
  private record Heard(long seed, List<String> events) {
    boolean says(String event) {
      return events.contains(event);
    }
  }

  /** Excludes runs with switchovers and runs that start with discovery. */
  private static boolean isSuitable(long seed) {
    return seed % 4 != 0 && FaultPlan.of(seed).acquainted();
  }

  private static Heard live(long seed) {
    FaultPlan plan = FaultPlan.of(seed);
    SimulationRun world = plan.build(seed);
    List<String> events = new ArrayList<>();
    world.run(2_000);
    for (String group : world.groups()) {
      pause(world, group);
    }
    world.observe(
        new SimulationObserver() {
          @Override
          public void announced(SimulatedSentinel who, Notice notice) {
            events.add(notice.event());
          }
        });
    plan.scheduleFaults(world);
    world.run(
        FaultPlan.WARM_UP_MILLIS + FaultPlan.FAULT_PHASE_MILLIS + FaultPlan.LONGEST_FAULT_MILLIS);
    return new Heard(seed, events);
  }

  private static void pause(SimulationRun world, String group) {
    int all = world.members().size();
    EngineReply wanted =
        new EngineReply.OkWithMessage("Paused at " + all + " of " + all + " supervisors");
    List<EngineReply> replies = new ArrayList<>();
    for (int i = 0; i < 20 && !replies.contains(wanted); i++) {
      ((SimulatedSupervisor) world.members().get(0))
          .ask(
              id -> new Event.PauseFailovers(id, group, PAUSE_MILLIS, world.scheduler.now(), 0, ""),
              replies::add);
      world.run(2_500);
    }
    assertThat(replies).as("seed " + world.seed).contains(wanted);
  }

  @Test
  void noMasterIsReplacedWhileAllSupervisorsArePaused() {
    List<Heard> worlds =
        LongStream.rangeClosed(1, SEEDS)
            .parallel()
            .filter(MaintenanceTest::isSuitable)
            .mapToObj(MaintenanceTest::live)
            .toList();

    assertThat(worlds)
        .noneMatch(world -> world.says("+selected-slave") || world.says("+switch-master"));
    // A lossless master needs an election to resume after a restart.
    assertThat(worlds)
        .filteredOn(world -> !FaultPlan.isLossless(world.seed()))
        .noneMatch(world -> world.says("+elected-leader"));
    assertThat(worlds)
        .filteredOn(world -> world.says("+failover-held-back"))
        .hasSizeGreaterThan(20);
  }
}
