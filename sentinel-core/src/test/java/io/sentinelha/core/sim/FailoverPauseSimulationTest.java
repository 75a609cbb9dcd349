package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HandoverRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests SENTINEL PAUSE and RESUME: while paused, only an operator can start a failover. */
final class FailoverPauseSimulationTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);
  private static final long PAUSE_MILLIS = 20_000;
  private static final String REASON = "new switch in the primary data centre";

  private final List<EngineReply> replies = new ArrayList<>();

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  private static SimulationRun startedGroup(long seed, PrimarySettings settings) {
    SimulationRun world = SimulationRun.of(seed, 3, 2, settings);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000 + seed % 1_000);
    return world;
  }

  private void pauseFor(SimulationRun world, int supervisor, long millis) {
    world
        .supervisor(supervisor)
        .ask(id -> new Event.PauseFailovers(id, MASTER, millis, 0, 0, REASON), replies::add);
    world.run(500);
  }

  private static int promotions(SimulationRun world) {
    return world.servers().stream().mapToInt(s -> s.promotions).sum();
  }

  private static boolean isPaused(SimulationRun world, int supervisor) {
    return world.supervisor(supervisor).master(MASTER).restraint().isPresent();
  }

  private static List<String> events(SimulationRun world, int supervisor) {
    return world.supervisor(supervisor).notices.stream().map(Notice::event).toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void deadMasterIsReplacedWhenThePauseExpires(long seed) {
    SimulationRun world = startedGroup(seed, SETTINGS);
    pauseFor(world, 1, PAUSE_MILLIS);
    long begin = world.scheduler.now();
    assertThat(replies)
        .containsExactly(new EngineReply.OkWithMessage("Paused at 3 of 3 supervisors"));

    world.data(1).kill();
    world.run(PAUSE_MILLIS - 1_000);

    assertThat(promotions(world)).isZero();
    for (int i = 1; i <= 3; i++) {
      assertThat(events(world, i))
          .contains("+failover-paused", "+odown", "+failover-held-back")
          .doesNotContain("+try-failover", "-failover-paused");
    }
    world.runUntil("a new master", () -> promotions(world) == 1, 5_000);
    assertThat(world.scheduler.now() - begin).isGreaterThanOrEqualTo(PAUSE_MILLIS - 500);
    assertThat(events(world, 2)).contains("-failover-paused");

    world.run(3_000);
    assertThat(world.supervisors().stream().flatMap(s -> s.failoverRecords.stream()))
        .flatExtracting(Account::timeline)
        .filteredOn(moment -> moment.what() == Account.What.HELD_BACK)
        .extracting(Account.Moment::details)
        .contains("paused by an operator: " + REASON);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void resumeOnAnySupervisorAppliesToAll(long seed) {
    SimulationRun world = startedGroup(seed, SETTINGS);
    pauseFor(world, 1, PAUSE_MILLIS);
    world.data(1).kill();
    world.run(5_000);
    assertThat(promotions(world)).isZero();

    pauseFor(world, 3, 0);

    assertThat(replies.get(1))
        .isEqualTo(new EngineReply.OkWithMessage("Resumed at 3 of 3 supervisors"));
    world.runUntil("a new master", () -> promotions(world) == 1, 1_000);
  }

  @Test
  void restartedSupervisorLearnsOfPauseAndResume() {
    SimulationRun world = startedGroup(1, SETTINGS);
    world.supervisor(3).kill();
    world.run(2_000);
    pauseFor(world, 1, 10 * PAUSE_MILLIS);
    assertThat(replies)
        .containsExactly(
            new EngineReply.OkWithMessage(
                "Paused at 2 of 3 supervisors; the others follow when they are reachable"));
    world.supervisor(3).restart();
    world.runUntil("it knows of the pause", () -> isPaused(world, 3), 10_000);

    world.supervisor(2).kill();
    world.run(2_000);
    pauseFor(world, 1, 0);
    world.supervisor(2).restart();
    world.run(10_000);

    assertThat(List.of(isPaused(world, 1), isPaused(world, 2), isPaused(world, 3)))
        .containsOnly(false);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void operatorCommandsStillWorkDuringThePause(long seed) {
    SimulationRun world = startedGroup(seed, SETTINGS);
    pauseFor(world, 1, 10 * PAUSE_MILLIS);

    world
        .supervisor(2)
        .ask(id -> new Event.Switchover(id, MASTER, Optional.empty(), 5_000), replies::add);
    world.run(5_000);
    assertThat(replies).last().isEqualTo(EngineReply.OK);
    assertThat(promotions(world)).isEqualTo(1);
    world.run(5_000);

    world.supervisor(3).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.runUntil("a new master", () -> promotions(world) == 2, 5_000);
  }

  @Test
  void shutdownHandoverIsRejectedDuringThePause() {
    SimulationRun world = startedGroup(1, SETTINGS);
    pauseFor(world, 1, 10 * PAUSE_MILLIS);
    world.data(1).requestHandover(new HandoverRequest(world.supervisor(2).runId(), MASTER));
    world.run(3_000);

    assertThat(events(world, 2)).contains("-switchover-abort").doesNotContain("+switchover");
  }

  @Test
  void aForecastKnowsWhetherThePauseIsOverInTime() {
    SimulationRun world = startedGroup(1, SETTINGS);
    pauseFor(world, 1, PAUSE_MILLIS);
    assertThat(forecast(world)).isEqualTo(Forecast.Outcome.PAUSED);

    world.run(PAUSE_MILLIS - 1_000); // The pause will end before down-after expires.
    assertThat(isPaused(world, 1)).isTrue();
    assertThat(forecast(world)).isEqualTo(Forecast.Outcome.PROMOTION);
  }

  @Test
  void statusShowsTheReasonAsTheOperatorTypedIt() {
    SimulationRun world = startedGroup(1, SETTINGS);
    pauseFor(world, 1, PAUSE_MILLIS);
    SimulatedSupervisor asked = world.supervisor(1);

    String status = StatusJson.of(HealthChecks.report(asked.view(), asked.localNow()), "", 0);

    assertThat(status).contains(REASON);
  }

  @Test
  void statusGivesALongPauseInMinutes() {
    SimulationRun world = startedGroup(1, SETTINGS);
    pauseFor(world, 1, 1_830_000);
    SimulatedSupervisor asked = world.supervisor(1);

    String status = StatusJson.of(HealthChecks.report(asked.view(), asked.localNow()), "", 0);

    assertThat(status).contains("blocked for another 30 min");
  }

  private static Forecast.Outcome forecast(SimulationRun world) {
    SimulatedSupervisor asked = world.supervisor(1);
    return WhatIf.of(asked.view(), MASTER, asked.localNow()).orElseThrow().outcome();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void cooldownDelaysTheNextFailover(long seed) {
    SimulationRun world = startedGroup(seed, SETTINGS.withFailoverCooldownMillis(PAUSE_MILLIS));
    world.data(1).kill();
    world.runUntil("a new master", () -> promotions(world) == 1, 3_000);
    world.run(3_000);
    SimulatedDataServer second = world.data(2).promotions == 1 ? world.data(2) : world.data(3);
    world.data(1).restart();
    world.run(5_000);

    second.kill();
    world.run(PAUSE_MILLIS / 2 - 1_000);
    assertThat(promotions(world)).isEqualTo(1);
    world.runUntil("the next master", () -> promotions(world) == 2, PAUSE_MILLIS / 2 + 2_000);
  }
}
