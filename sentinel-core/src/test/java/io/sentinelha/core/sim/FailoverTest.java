package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests complete failovers over many seeds: which replica is promoted, how soon, and which events
 * are published.
 */
@Computes
final class FailoverTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Soak.choose(8, 20));
  }

  private static SimulationRun startedGroup(long seed, int supervisors, PrimarySettings settings) {
    SimulationRun world = SimulationRun.of(seed, supervisors, 2, settings);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000 + seed % 1_000);
    return world;
  }

  private static SimulationRun startedGroup(long seed) {
    return startedGroup(seed, 3, SETTINGS);
  }

  private static List<String> events(SimulatedSentinel supervisor) {
    return supervisor.notices.stream().map(Notice::event).toList();
  }

  private static boolean hasMoved(SimulationRun world) {
    return !world.allAgreeOn(world.data(1))
        && (world.allAgreeOn(world.data(2)) || world.allAgreeOn(world.data(3)));
  }

  private static int promotions(SimulationRun world) {
    return world.servers().stream().mapToInt(s -> s.promotions).sum();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aKilledMasterIsReplacedAtOnceWhenItIsDown(long seed) {
    SimulationRun world = startedGroup(seed);
    long killed = world.scheduler.now();

    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 1_400);

    assertThat(promotions(world)).isEqualTo(1);
    assertThat(world.scheduler.now() - killed).isLessThan(1_400);
  }

  /** Its replies to hello messages do not count as heartbeats. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aMasterThatCannotSaveIsReplaced(long seed) {
    SimulationRun world = startedGroup(seed);

    world.data(1).cannotSave = true;
    world.runUntil("a new master", () -> hasMoved(world), 6_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void hungMasterIsReplacedAfterDownAfter(long seed) {
    SimulationRun world = startedGroup(seed);

    world.data(1).pause();
    world.runUntil("a new master", () -> hasMoved(world), 1_500);

    assertThat(promotions(world)).isEqualTo(1);
  }

  /** Each run with a thousand replicas takes many seconds. */
  static LongStream fewSeeds() {
    return seeds().limit(Soak.choose(1, 3));
  }

  @ParameterizedTest
  @MethodSource("fewSeeds")
  @Slow
  void masterWithManyReplicasIsReplacedAsQuickly(long seed) {
    SimulationRun world = SimulationRun.of(seed, 3, 1_000, SETTINGS);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000 + seed % 1_000);

    world.data(1).pause();
    world.runUntil("one is promoted", () -> promotions(world) > 0, 1_350);
    world.run(5_000);

    assertThat(promotions(world)).isEqualTo(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSlowDiskCostsTimeButNeverASecondMaster(long seed) {
    SimulationRun world = startedGroup(seed);
    world.setMaxDiskLatency(150);

    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 3_000);
    world.run(5_000);

    assertThat(promotions(world)).isEqualTo(1);
  }

  /** TILT lasts longer than the ten down-after periods for which a replica's link may be down. */
  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void aMasterThatDiesDuringATiltIsReplacedAfterIt(long seed) {
    SimulationRun world = startedGroup(seed);
    world.run(10_000); // Outlast the startup period, in which a pause does not trigger TILT.
    world.supervisors().forEach(SimulatedSupervisor::pause);
    world.run(3_000);
    world.supervisors().forEach(SimulatedSupervisor::resume);

    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 33_000);

    assertThat(world.supervisors()).allMatch(s -> events(s).contains("+tilt"));
    assertThat(promotions(world)).isEqualTo(1);
  }

  @Test
  void leaderPublishesEventsInTheOrderClientsExpect() {
    SimulationRun world = startedGroup(7);
    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 5_000);

    SimulatedSupervisor leader =
        world.supervisors().stream()
            .filter(s -> events(s).contains("+elected-leader"))
            .findFirst()
            .orElseThrow();
    assertThat(events(leader))
        .containsSubsequence(
            "+sdown",
            "+odown",
            "+try-failover",
            "+vote-for-leader",
            "+elected-leader",
            "+failover-state-select-slave",
            "+selected-slave",
            "+failover-state-send-slaveof-noone",
            "+failover-state-wait-promotion",
            "+promoted-slave",
            "+failover-state-reconf-slaves",
            "+slave-reconf-sent",
            "+slave-reconf-inprog",
            "+slave-reconf-done",
            "+failover-end",
            "+switch-master");
    for (SimulatedSupervisor other : world.supervisors()) {
      assertThat(events(other)).contains("+switch-master");
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theFormerMasterComesBackAsAReplica(long seed) {
    SimulationRun world = startedGroup(seed);
    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 5_000);
    world.run(5_000);

    world.data(1).restart();
    world.runUntil("demoted", () -> !world.data(1).isMaster(), 8_000);
    world.run(20_000);

    assertThat(promotions(world)).isEqualTo(1);
    assertThat(world.servers().stream().filter(SimulatedDataServer::isMaster)).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void formerMasterIsDemotedOnceAndNotWhileLoading(long seed) {
    SimulationRun world = startedGroup(seed);
    SimulatedDataServer former = world.data(1);
    former.kill();
    world.runUntil("a new master", () -> hasMoved(world), 1_400);
    world.run(3_000);
    int before = former.roleChanges;

    former.restart();
    former.loadFor(30_000);
    world.run(29_900);
    assertThat(former.roleChanges).isEqualTo(before);
    world.runUntil("it follows", () -> !former.isMaster(), 3_000);
    world.run(20_000);

    assertThat(former.roleChanges).isEqualTo(before + 1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void failoverIsRarelyRetriedUntilAReplicaReturns(long seed) {
    SimulationRun world = startedGroup(seed);
    world.data(2).kill();
    world.data(3).kill();
    world.run(5_000);
    world.data(1).kill();
    world.run(60_000);

    long attempts =
        Stream.of(1, 2, 3)
            .flatMap(i -> events(world.supervisor(i)).stream())
            .filter("+try-failover"::equals)
            .count();
    // At most once per supervisor in two failover timeouts.
    assertThat(attempts).isBetween(1L, 12L);
    world.data(2).restart();
    world.data(3).restart();
    // Includes the wait for the former master.
    world.runUntil("a new master", () -> hasMoved(world), 18_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMasterThatMerelyHungIsDemotedWhenItWakes(long seed) {
    SimulationRun world = startedGroup(seed);
    world.data(1).pause();
    world.runUntil("a new master", () -> hasMoved(world), 5_000);

    world.data(1).resume();
    world.runUntil("demoted", () -> !world.data(1).isMaster(), 5_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void brieflyPausedSupervisorMarksNoNodeDown(long seed) {
    SimulationRun world = startedGroup(seed);
    for (int i = 0; i < 5; i++) {
      world.supervisor(1).pause();
      world.run(1_200 + 150 * i);
      world.supervisor(1).resume();
      world.run(2_000);
    }

    assertThat(events(world.supervisor(1))).doesNotContain("+sdown", "+tilt");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void supervisorPartitionedWithTheMasterStartsNoFailoverAndCatchesUp(long seed) {
    SimulationRun world = startedGroup(seed);
    SimulatedSupervisor alone = world.supervisor(1);
    for (SimulatedHost other : world.allHosts()) {
      if (other != alone && other != world.data(1)) {
        world.network.cut(alone, other);
        world.network.cut(world.data(1), other);
      }
    }
    world.runUntil(
        "the majority moves",
        () ->
            !world.supervisor(2).master(MASTER).address().equals(world.data(1).address)
                && !world.supervisor(3).master(MASTER).address().equals(world.data(1).address),
        5_000);
    world.run(10_000);
    assertThat(alone.master(MASTER).address()).isEqualTo(world.data(1).address);
    assertThat(events(alone)).doesNotContain("+try-failover");

    world.network.heal();
    world.runUntil("one master for all", () -> hasMoved(world), 20_000);
    world.runUntil("the former master follows", () -> !world.data(1).isMaster(), 30_000);
    assertThat(promotions(world)).isEqualTo(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anotherSupervisorFinishesWhatADeadLeaderBegan(long seed) {
    SimulationRun world = startedGroup(seed);
    List<SimulatedSentinel> dead = new ArrayList<>();
    for (SimulatedSupervisor s : world.supervisors()) {
      s.onNotice((who, notice) -> {
        if (notice.event().equals("+elected-leader") && dead.isEmpty()) {
          dead.add(who);
          who.kill();
        }
      });
    }

    world.data(1).kill();
    world.runUntil("a new master", () -> !dead.isEmpty() && hasMoved(world), 15_000);

    assertThat(dead).hasSize(1);
  }

  /**
   * While a leader is still reconfiguring replicas, the others may fail back to the former master.
   * Two supervisors must not then report different masters in one epoch.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void aLeaderGivesItsFailoverUpWhenANewerConfigurationNamesTheFormerMaster(long seed) {
    SimulatedSupervisor leader = leaderThatHearsOfTheFormerMaster(seed, "+slave-reconf-sent");

    assertThat(leader.master(MASTER).isFailingOver()).isFalse();
    assertThat(leader.addressOf(MASTER)).contains(leader.world.data(1).address);
    assertThat(events(leader)).contains("+config-update-from", "+switch-master");
    leader.world.run(500);
    assertThat(leader.addressOf(MASTER)).contains(leader.world.data(1).address);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void lateConfirmationDoesNotUndoANewerConfiguration(long seed) {
    SimulatedSupervisor leader =
        leaderThatHearsOfTheFormerMaster(seed, "+failover-state-wait-promotion");
    leader.world.run(500);

    assertThat(leader.master(MASTER).configEpoch().value()).isEqualTo(9);
    assertThat(leader.addressOf(MASTER)).contains(leader.world.data(1).address);
  }

  private static SimulatedSupervisor leaderThatHearsOfTheFormerMaster(long seed, String moment) {
    SimulationRun world = startedGroup(seed);
    List<SimulatedSupervisor> leaders = new ArrayList<>();
    for (SimulatedSupervisor s : world.supervisors()) {
      s.onNotice((who, notice) -> {
        if (notice.event().equals(moment)) {
          leaders.add(s);
        }
      });
    }
    world.data(1).kill();
    world.runUntil(moment, () -> !leaders.isEmpty(), 5_000);
    world.data(1).restart();
    SimulatedSupervisor leader = leaders.get(0);
    SimulatedSupervisor teller =
        world.supervisors().stream().filter(s -> s != leader).findFirst().orElseThrow();
    String hello =
        teller.address.host() + ",26379," + teller.runId() + ",9," + MASTER + ",10.0.0.1,6379,9";
    leader.feed(new Event.HelloTold(hello));
    return leader;
  }

  @Test
  void noPromotionWithoutAMajority() {
    SimulationRun world = startedGroup(3);
    world.supervisor(1).kill();
    world.supervisor(2).kill();
    world.data(1).kill();

    world.run(60_000);

    assertThat(promotions(world)).isZero();
  }

  @Test
  void supervisorThatCannotSaveDoesNotLead() {
    SimulationRun world = startedGroup(4);
    world.members().forEach(s -> s.failDisk(true));
    world.data(1).kill();
    world.run(30_000);
    assertThat(promotions(world)).isZero();

    world.members().forEach(s -> s.failDisk(false));
    world.runUntil("a new master", () -> hasMoved(world), 60_000);
    assertThat(promotions(world)).isEqualTo(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eligibleReplicaIsPreferredToOneWithUnrelatedData(long seed) {
    SimulationRun world = startedGroup(seed);
    world.data(2).setPriority(1);
    world.data(2).makeForeign();
    world.run(3_000);

    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 5_000);

    assertThat(world.allAgreeOn(world.data(3))).isTrue();
  }

  @Test
  void replicaWithOtherDataIsPromotedOnlyAfterTheWaitForTheMaster() {
    SimulationRun world = SimulationRun.of(5, 3, 1, SETTINGS.withMaxFailoverDelayMillis(30_000));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.data(2).makeForeign();
    world.run(3_000);

    world.data(1).kill();
    world.run(30_000);
    assertThat(promotions(world)).isZero();

    world.runUntil("it takes over", () -> promotions(world) > 0, 3_000);
  }

  @Test
  void refusedConnectionsShortenDetectionIfConfigured() {
    SimulationRun world =
        startedGroup(6, 3, SETTINGS.withDownAfterMillis(5_000).withRefusedDownAfterMillis(300));
    long killed = world.scheduler.now();

    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 700);

    assertThat(world.scheduler.now() - killed).isBetween(300L, 700L);
  }

  @Test
  void hungMasterIsDetectedAfterTheNormalDownAfter() {
    SimulationRun world =
        startedGroup(6, 3, SETTINGS.withDownAfterMillis(5_000).withRefusedDownAfterMillis(300));

    world.data(1).pause();
    world.run(4_000);
    assertThat(world.supervisor(1).master(MASTER).node().isDown()).isFalse();
    world.runUntil("a new master", () -> hasMoved(world), 2_500);
  }

  @Test
  void anOperatorMayForceAFailoverOfAHealthyMaster() {
    SimulationRun world = startedGroup(8);
    List<EngineReply> replies = new ArrayList<>();

    world.supervisor(2).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.supervisor(2).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.runUntil("a new master", () -> hasMoved(world), 5_000);

    assertThat(replies)
        .containsExactly(
            EngineReply.OK, new EngineReply.Refused("INPROG Failover already in progress"));
    world.runUntil("the former master follows", () -> !world.data(1).isMaster(), 5_000);
    assertThat(events(world.supervisor(2))).doesNotContain("+odown", "+sdown");
  }

  @Test
  void serverThatRejectsTheTransactionIsPromotedWithoutOne() {
    SimulationRun world = startedGroup(9);
    world.data(2).refusesTransactions = true;
    world.data(3).refusesTransactions = true;

    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 3_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theGuardIsSetRepairedAndGivenToThePromotedReplica(long seed) {
    Guard guard = new Guard(1, 2);
    SimulationRun world = startedGroup(seed, 3, SETTINGS.withGuard(guard));
    assertThat(world.data(1).guard()).isEqualTo(guard);

    world.data(1).setGuard(Guard.OFF);
    world.runUntil("repaired", () -> world.data(1).guard().equals(guard), 2_000);
    assertThat(world.supervisors().stream().anyMatch(s -> events(s).contains("+guard-fix")))
        .isTrue();

    List<Guard> whenTold = new ArrayList<>();
    for (SimulatedSupervisor s : world.supervisors()) {
      s.onNotice((who, notice) -> {
        if (notice.event().equals("+switch-master")) {
          Optional<SimulatedDataServer> promoted =
              world.servers().stream().filter(d -> d.promotions > 0).findFirst();
          whenTold.add(promoted.orElseThrow().guard());
        }
      });
    }
    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 5_000);
    assertThat(whenTold).hasSize(3).containsOnly(guard);
  }
}
