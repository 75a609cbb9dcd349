package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.Forecast.Outcome;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that what-if forecasts match the failovers that then happen. */
@Computes
final class WhatIfSimulationTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(20_000);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Soak.choose(100, 200));
  }

  private static SimulationRun startedGroup(long seed, int supervisors, int replicas, int quorum) {
    SimulationRun world =
        SimulationRun.of(seed, supervisors, replicas, SETTINGS.withQuorum(quorum));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 20_000);
    world.run(3_000);
    return world;
  }

  private static Forecast forecast(SimulationRun world, SimulatedSupervisor supervisor) {
    return WhatIf.of(supervisor.view(), MASTER, world.scheduler.now()).orElseThrow();
  }

  private static Map<Endpoint, String> reasons(Forecast forecast) {
    return forecast.replicas().stream()
        .collect(
            Collectors.toMap(Forecast.ReplicaForecast::address, Forecast.ReplicaForecast::reason));
  }

  private static boolean said(SimulatedSupervisor supervisor, String event) {
    return supervisor.notices.stream().map(Notice::event).anyMatch(event::equals);
  }

  /** A random group with priorities, lag, broken links, unrelated data, crashes and partitions. */
  private static SimulationRun topology(long seed) {
    SplittableRandom random = new SplittableRandom(seed * 7_919);
    int supervisors = 3 + random.nextInt(3);
    int replicas = random.nextInt(5);
    SimulationRun world =
        startedGroup(seed, supervisors, replicas, 1 + random.nextInt(supervisors));
    world.configureReplication(
        3_000, 300, 1_000); // How soon a replica notices that its link is cut.
    Map<TunablePeriod, Long> periods = Map.of(TunablePeriod.INFO_PERIOD, 2_000L);
    world.supervisors().forEach(s -> s.ask(id -> new Event.Retune(id, periods), reply -> {}));
    List<SimulatedDataServer> all = List.copyOf(world.servers()).subList(1, 1 + replicas);
    for (SimulatedDataServer replica : all) {
      replica.setPriority(List.of(0, 50, 100, 100, 100).get(random.nextInt(5)));
      if (random.nextInt(8) == 0) {
        world.network.cut(replica, world.data(1)); // For longer than the link may be down.
      }
    }
    world.run(14_000);
    for (SimulatedDataServer replica : all) {
      injectFault(world, replica, random);
      world.run(random.nextInt(400)); // So that replicas fail at different offsets.
    }
    for (SimulatedSupervisor supervisor : world.supervisors().subList(1, supervisors)) {
      if (random.nextInt(4) == 0) {
        supervisor.kill();
      } else if (random.nextInt(10) == 0) {
        world.network.cut(supervisor, world.supervisor(1));
      }
    }
    world.run(5_500 + random.nextInt(2_000)); // Until the supervisors have noticed.
    return world;
  }

  private static void injectFault(
      SimulationRun world, SimulatedDataServer replica, SplittableRandom random) {
    switch (random.nextInt(12)) {
      case 0 -> replica.kill();
      case 1 -> replica.pause();
      case 2 -> replica.makeForeign();
      case 3, 4 -> world.network.cut(replica, world.data(1));
      case 5 -> {
        replica.kill();
        world.network.cut(replica, world.data(1));
        world.run(200);
        replica.restart(); // It has the data but has not reconnected to its master.
      }
      case 6 -> world.supervisors().forEach(s -> world.network.cut(replica, s));
      case 7 -> world.network.cut(replica, world.supervisor(1 + random.nextInt(3)));
      default -> {}
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void forecastMatchesTheActualFailover(long seed) {
    SimulationRun world = topology(seed);
    Map<SimulatedSupervisor, Forecast> forecasts = new LinkedHashMap<>();
    world.supervisors().stream()
        .filter(SimulatedHost::isRunning)
        .forEach(s -> forecasts.put(s, forecast(world, s)));

    // A replica that may replace a dead master is not always eligible to replace a hung one.
    boolean returned =
        world.servers().stream().anyMatch(s -> s.info().upstream().link().downSeconds() < 0);
    if (seed % 2 == 0 || returned) {
      world.data(1).kill();
    } else {
      world.data(1).pause();
    }
    long end = world.scheduler.now() + 60_000;
    while (world.scheduler.now() < end && leader(forecasts).isEmpty()) {
      world.run(20);
    }

    Optional<SimulatedSupervisor> leader = leader(forecasts);
    if (leader.isPresent()) {
      Forecast said = Optional.ofNullable(forecasts.get(leader.get())).orElseThrow();
      Endpoint promoted =
          world.servers().stream()
              .filter(s -> s.promotions > 0)
              .map(s -> s.address)
              .findFirst()
              .orElseThrow();
      boolean hasWaited = said(leader.get(), "+failover-overrides");
      assertThat(said.headline())
          .as("forecast %s, decided %s", said.replicas(), leader.get().failoverRecords)
          .isEqualTo("would be failed over to " + promoted + (hasWaited ? ", after a wait" : ""));
    } else {
      forecasts.forEach(WhatIfSimulationTest::assertHasFailedAsForetold);
    }
  }

  private static Optional<SimulatedSupervisor> leader(
      Map<SimulatedSupervisor, Forecast> forecasts) {
    return forecasts.keySet().stream().filter(s -> said(s, "+promoted-slave")).findFirst();
  }

  private static void assertHasFailedAsForetold(SimulatedSupervisor supervisor, Forecast forecast) {
    assertThat(forecast.outcome())
        .as(forecast.headline())
        .isIn(Outcome.NO_AGREEMENT, Outcome.NO_LEADER, Outcome.NO_GOOD_REPLICA);
    assertThat(said(supervisor, "+odown")).isEqualTo(forecast.outcome() != Outcome.NO_AGREEMENT);
    if (forecast.outcome() == Outcome.NO_LEADER) {
      assertThat(said(supervisor, "+elected-leader")).isFalse();
    }
  }

  @Test
  void theStatusAndWhatIfForetellTheFutureAtEveryLevel() {
    assertThat(
            LongStream.rangeClosed(1, 30)
                .mapToObj(ForecastRun::of)
                .filter(run -> !run.hasPassed())
                .map(RunOutcome::message))
        .isEmpty();
  }

  @Test
  void peersThatHaveNotAnsweredSinceTheStartDoNotCount() {
    SimulationRun world = SimulationRun.of(1, 3, 2, SETTINGS.withDownAfterMillis(30_000));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 20_000);
    world.run(3_000); // They save their peers.
    SimulatedSupervisor asked = world.supervisor(1);
    world.supervisor(2).kill();
    world.supervisor(3).pause();
    asked.kill();
    asked.restart();
    world.run(3_000);

    HealthVerdict verdict =
        HealthChecks.report(asked.view(), asked.localNow()).masters().getFirst();

    assertThat(verdict.outlook().promotes()).isFalse();
    assertThat(verdict.cause().orElseThrow().text()).contains("does not answer");
  }

  /** The random topologies are useful only if they cover all outcomes. */
  @Test
  @Slow
  void randomTopologiesCoverAllOutcomes() {
    Map<Outcome, Long> outcomes =
        LongStream.rangeClosed(1, 100)
            .mapToObj(WhatIfSimulationTest::topology)
            .map(world -> forecast(world, world.supervisor(1)).outcome())
            .collect(Collectors.groupingBy(o -> o, Collectors.counting()));

    assertThat(outcomes)
        .containsOnlyKeys(
            Outcome.PROMOTION, Outcome.NO_AGREEMENT, Outcome.NO_LEADER, Outcome.NO_GOOD_REPLICA);
    assertThat(outcomes.values()).allMatch(count -> count >= 3);
  }

  @Test
  void forecastGivesAReasonForEveryRejectedReplica() {
    SimulationRun world = startedGroup(1, 3, 8, 2);
    world.data(2).setPriority(0);
    world.data(3).kill();
    world.data(4).setPriority(200);
    world.supervisors().forEach(s -> world.network.cut(world.data(5), s));
    world.data(6).makeForeign();
    world.network.cut(world.data(7), world.data(1));
    world.run(12_000);

    Forecast forecast = forecast(world, world.supervisor(1));

    Map<Endpoint, String> reasons = reasons(forecast);
    assertThat(reasons.get(world.data(2).address)).startsWith("priority 0: never");
    assertThat(reasons.get(world.data(3).address)).startsWith("subjectively down");
    assertThat(reasons.get(world.data(4).address)).startsWith("priority 200, the best one");
    assertThat(reasons.get(world.data(5).address)).startsWith("subjectively down");
    assertThat(reasons.get(world.data(6).address)).startsWith("not synchronized since");
    assertThat(reasons.get(world.data(7).address)).startsWith("offset ");
    assertThat(forecast.replicas().stream().filter(r -> r.judgement() == Judgement.CHOSEN))
        .hasSize(1);
    assertThat(forecast.promoted()).isPresent();
  }

  @Test
  void forecastCountsVotesAndVoters() {
    SimulationRun world = startedGroup(2, 5, 2, 3);
    world.supervisor(5).kill();
    world.run(2_000);

    Forecast forecast = forecast(world, world.supervisor(1));

    assertThat(forecast.headline()).startsWith("would be failed over to 10.0.0.");
    assertThat(forecast.agreeing()).isEqualTo(4);
    assertThat(forecast.votes()).isEqualTo(4);
    assertThat(forecast.voters()).isEqualTo(5);
    assertThat(forecast.needed()).isEqualTo(3);
    assertThat(forecast.peers().stream().filter(p -> !p.agrees()))
        .singleElement()
        .satisfies(p -> assertThat(p.text()).startsWith("unreachable: down for "));
  }

  @Test
  void unreachableQuorumIsReported() {
    SimulationRun world = startedGroup(3, 3, 2, 3);
    world.supervisor(2).kill();
    world.run(2_000);

    assertThat(forecast(world, world.supervisor(1)).headline())
        .isEqualTo("would NOT be failed over: 2 of 3 supervisors would agree, the quorum is 3");
  }

  @Test
  void supervisorThatCannotSaveDoesNotCountAsAVoter() {
    SimulationRun world = startedGroup(5, 3, 1, 2);
    List<SimulatedSupervisor> full = List.of(world.supervisor(1), world.supervisor(2));
    full.forEach(s -> s.failDisk(true));
    full.forEach(s -> s.ask(Event.FlushConfig::new, reply -> {}));
    world.run(11_000); // Wait for INFO from all peers.

    for (SimulatedSupervisor s : world.supervisors()) {
      assertThat(s.view().checkQuorum(s.master(MASTER)).usable()).isEqualTo(1);
    }
    assertThat(forecast(world, world.supervisor(3)).outcome()).isEqualTo(Outcome.NO_LEADER);
    world.data(1).kill();
    world.run(5_000);
    assertThat(world.data(2).isMaster()).isFalse();
  }

  @Test
  void missingMajorityIsReported() {
    SimulationRun world = startedGroup(4, 3, 2, 1);
    world.supervisor(2).kill();
    world.supervisor(3).kill();
    world.run(2_000);

    Forecast forecast = forecast(world, world.supervisor(1));
    assertThat(forecast.headline())
        .isEqualTo("would NOT be failed over: 1 of 3 votes, 2 are needed");
    assertThat(forecast.best()).isPresent();
  }

  @Test
  void failingDiskIsReported() {
    SimulationRun world = startedGroup(5, 3, 2, 2);
    world.supervisor(1).failDisk(true);
    world.supervisor(1).ask(Event.FlushConfig::new, reply -> {});
    world.run(2_000);

    assertThat(forecast(world, world.supervisor(1)).outcome()).isEqualTo(Outcome.UNSAVED);
  }

  @Test
  void tiltDelayIsReported() {
    SimulationRun world = startedGroup(6, 3, 2, 2);
    world.run(10_000);
    world.supervisor(1).pause();
    world.run(3_000);
    world.supervisor(1).resume();
    world.run(1_000);

    Forecast forecast = forecast(world, world.supervisor(1));
    assertThat(forecast.tiltMillis()).isBetween(28_000L, 30_000L);
    assertThat(forecast.isFailover()).isTrue();
  }

  @Test
  void failoverInProgressIsReportedInsteadOfAForecast() {
    SimulationRun world = startedGroup(7, 3, 2, 2);
    world.data(1).kill();
    world.runUntil(
        "a failover starts",
        () -> world.supervisors().stream().anyMatch(s -> s.master(MASTER).isFailingOver()),
        5_000);
    SimulatedSupervisor leader =
        world.supervisors().stream()
            .filter(s -> s.master(MASTER).isFailingOver())
            .findFirst()
            .orElseThrow();

    assertThat(forecast(world, leader).outcome()).isEqualTo(Outcome.UNDER_WAY);
  }

  @Test
  void unknownMasterHasNoForecast() {
    SimulationRun world = startedGroup(8, 3, 1, 2);
    assertThat(WhatIf.of(world.supervisor(1).view(), "nosuch", world.scheduler.now())).isEmpty();
  }

  /** The forecast skips idle time, so a down-after of one day costs no more than a short one. */
  @Test
  void longDownAfterDoesNotSlowTheForecast() {
    SimulationRun world =
        SimulationRun.of(
            9, 3, 2, SETTINGS.withDownAfterMillis(86_400_000).withFailoverTimeoutMillis(1_000));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 20_000);
    world.run(12_000);

    assertThat(forecast(world, world.supervisor(1)).isFailover()).isTrue();
  }

  @Test
  void agesAreThoseOfTheRealNodes() {
    SimulationRun world = startedGroup(1, 3, 2, 2);
    world.data(3).kill();
    world.run(5_000);
    SimulatedSupervisor asked = world.supervisor(1);

    for (var replica : asked.master(MASTER).replicas()) {
      long now = world.scheduler.now();
      assertThat(reasons(forecast(world, asked)).get(replica.address()))
          .endsWith(
              replica.isDown()
                  ? "for " + (now - replica.downSince()) + " ms"
                  : "INFO " + (now - replica.info().receivedAt()) + " ms old");
    }
  }

  @ParameterizedTest
  @CsvSource({"3, 3, PROMOTION", "3, 7, NO_LEADER", "1, 3, NO_AGREEMENT"})
  void inAClusterItsVotersCount(int members, int atLeast, Forecast.Outcome outcome) {
    SimulationRun world = startedGroup(1, 3, 2, 2);
    List<String> ids =
        world.supervisors().stream().map(SimulatedSupervisor::runId).limit(members).toList();
    Electorate voters = new Electorate(1, Epoch.ZERO, ids, List.of(), atLeast, false);
    world.supervisor(1).feed(new Event.Voters(voters));

    Forecast forecast = forecast(world, world.supervisor(1));

    assertThat(forecast.outcome()).isEqualTo(outcome);
    assertThat(forecast.voters()).isEqualTo(atLeast);
  }

  @Test
  void knownReplicaStaysEligibleAfterRestartingWithoutAReplicationId() {
    SimulationRun world = SimulationRun.of(1, 3, 1, SETTINGS);
    world.addClient(MASTER, true, 100);
    world.run(25_000);
    SimulatedDataServer replica = world.data(2);
    replica.kill();
    world.data(1).kill();
    replica.lacksReplicationId = true;
    replica.restart();
    world.run(5_000);

    Forecast forecast = forecast(world, world.supervisor(1));

    assertThat(reasons(forecast).get(replica.address)).doesNotContain("not this master's");
    world.runUntil("it takes over", replica::isMaster, 60_000);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void aLosslessGroupFailsOverOnlyWithAQuorumOfServers(int replicasDown, boolean failsOver) {
    LosslessGroup group = LosslessGroup.of(3);
    SimulationRun world = group.world;
    group.start().world.servers().subList(1, 1 + replicasDown).forEach(SimulatedDataServer::kill);
    world.run(3_000);

    assertThat(forecast(world, world.supervisor(1)).isFailover()).isEqualTo(failsOver);

    world.data(1).kill();
    world.run(10_000);
    assertThat(group.events().contains("+switch-master")).isEqualTo(failsOver);
  }

  @Test
  void aStrayMasterCountsTowardTheQuorumOfALosslessGroup() {
    LosslessGroup group = LosslessGroup.of(3);
    SimulationRun world = group.world;
    group.start().server(2).replicaOf(Optional.empty());
    world.data(1).kill();
    world.run(500);

    assertThat(forecast(world, world.supervisor(1)).isFailover()).isTrue();

    group.awaitEvent("+switch-master");
    group.assertRecovers();
  }
}
