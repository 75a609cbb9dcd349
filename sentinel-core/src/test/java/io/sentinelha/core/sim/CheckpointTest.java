package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.SupervisorEngine;
import io.sentinelha.core.recorder.EngineCopies;
import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that an engine restored from a checkpoint behaves exactly like the original. */
@Slow
@Computes
final class CheckpointTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  /** Runs two failovers with other faults, and returns all events with their times. */
  private static List<String> history(long seed, int exchangeEvery) {
    SimulationRun world = SimulationRun.of(seed, 3, 2, SETTINGS);
    List<String> history = new ArrayList<>();
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.onNotice((who, notice) -> history.add(line(world, who, notice)));
      if (exchangeEvery > 0) {
        SplittableRandom moments = new SplittableRandom(seed);
        supervisor.replaceEngineWith(engine ->
            moments.nextInt(exchangeEvery) == 0
                ? EngineCopies.of(engine, supervisor.random())
                : engine);
      }
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    world.data(1).kill();
    world.run(8_000);
    world.data(1).start();
    world.run(5_000);
    world.supervisor(2).failDisk(true);
    world.run(1_500);
    world.supervisor(2).failDisk(false);
    world.isolate(world.supervisor(3));
    world.run(3_000);
    world.network.heal();
    world.servers().stream()
        .filter(s -> world.allAgreeOn(s))
        .findFirst()
        .ifPresent(SimulatedHost::pause);
    world.run(15_000);
    return history;
  }

  private static String line(SimulationRun world, SimulatedSentinel who, Notice notice) {
    return world.scheduler.now() + " " + who.name + " " + notice.event() + " " + notice.details();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void restoredEnginesDecideTheSame(long seed) {
    List<String> plain = history(seed, 0);
    assertThat(plain).anyMatch(line -> line.contains("+switch-master"));
    assertThat(history(seed, 40)).isEqualTo(plain);
  }

  @Test
  void aCopyAtEveryStepDecidesTheSame() {
    assertThat(history(5, 1)).isEqualTo(history(5, 0));
  }

  /** Names any engine field that the checkpoint codec omits. */
  @Test
  void checkpointContainsEveryEngineField() {
    SimulationRun world = SimulationRun.of(3, 3, 2, SETTINGS);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    world.data(1).kill();
    SimulatedSupervisor leader = leader(world);
    SupervisorEngine engine = leader.engine();
    assertThat(EngineDiff.differences(engine, EngineCopies.of(engine, leader.random()))).isEmpty();
  }

  private static SimulatedSupervisor leader(SimulationRun world) {
    List<SimulatedSupervisor> leaders = new ArrayList<>();
    world.runUntil(
        "a failover is under way",
        () -> {
          leaders.clear();
          world.supervisors().stream()
              .filter(s -> s.master(SimulationRun.MASTER).isFailingOver())
              .forEach(leaders::add);
          return !leaders.isEmpty();
        },
        5_000);
    return leaders.get(0);
  }
}
