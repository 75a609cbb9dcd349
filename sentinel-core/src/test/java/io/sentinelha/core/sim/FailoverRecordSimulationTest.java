package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Loss.Certainty;
import io.sentinelha.core.engine.Account.Outcome;
import io.sentinelha.core.engine.Account.Phase;
import io.sentinelha.core.engine.Account.Standing;
import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Account.Vote;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the supervisors' failover records match what happened in the simulation. */
final class FailoverRecordSimulationTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(2_000).withFailoverTimeoutMillis(10_000);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  private static SimulationRun startedGroup(long seed) {
    SimulationRun world = SimulationRun.of(seed, 3, 2, SETTINGS);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000 + seed % 1_000);
    return world;
  }

  private static void awaitMove(SimulationRun world) {
    world.runUntil(
        "a new master",
        () -> world.allAgreeOn(world.data(2)) || world.allAgreeOn(world.data(3)),
        10_000);
  }

  private static Account last(SimulatedSupervisor supervisor) {
    return supervisor.failoverRecords.get(supervisor.failoverRecords.size() - 1);
  }

  private static Account leaders(SimulationRun world) {
    return world.supervisors().stream()
        .flatMap(s -> s.failoverRecords.stream())
        .filter(a -> a.standing() == Standing.LEADER)
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allSupervisorsRecordTheFailoverUnderTheSameId(long seed) {
    SimulationRun world = startedGroup(seed);
    world.data(1).kill();
    awaitMove(world);

    Account leaders = leaders(world);
    assertThat(leaders.outcome()).isEqualTo(Outcome.SWITCHED);
    assertThat(leaders.cause()).isEqualTo(Cause.SILENCE);
    assertThat(leaders.from()).isEqualTo(world.data(1).address);
    assertThat(leaders.phases()).containsOnlyKeys(Phase.values());
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      Account recorded = last(supervisor);
      assertThat(recorded.id()).isEqualTo(leaders.id());
      assertThat(recorded.outcome()).isEqualTo(Outcome.SWITCHED);
      assertThat(recorded.to()).isEqualTo(leaders.to());
      assertThat(recorded.leader().orElse(leaders.supervisor())).isEqualTo(leaders.supervisor());
    }
    assertThat(
            world.supervisors().stream()
                .map(FailoverRecordSimulationTest::last)
                .map(Account::standing))
        .containsOnlyOnce(Standing.LEADER);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void leaderAndVotersRecordTheSameVotes(long seed) {
    SimulationRun world = startedGroup(seed);
    world.data(1).kill();
    awaitMove(world);

    Account leaders = leaders(world);
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      Account recorded = last(supervisor);
      Optional<Vote> own = vote(recorded, recorded.supervisor());
      Optional<Vote> seen = vote(leaders, recorded.supervisor());
      if (own.isPresent() && seen.isPresent() && seen.get().state() == Vote.State.GIVEN) {
        assertThat(seen.get().candidate()).isEqualTo(own.get().candidate());
      }
    }
    assertThat(leaders.votes().stream().filter(v -> v.candidate().equals(leaders.leader())))
        .hasSizeGreaterThanOrEqualTo(leaders.needed());
  }

  private static Optional<Vote> vote(Account account, String voter) {
    return account.votes().stream().filter(v -> v.voter().equals(voter)).findFirst();
  }

  @Test
  void durationsAddUpToTheOutage() {
    SimulationRun world = startedGroup(3);
    world.data(1).kill();
    awaitMove(world);

    Account recorded = leaders(world);
    long sum =
        recorded.phases().entrySet().stream()
            .filter(e -> e.getKey() != Phase.RECONFIGURATION)
            .mapToLong(java.util.Map.Entry::getValue)
            .sum();
    assertThat(recorded.outage()).hasValue(sum);
    assertThat(sum).isBetween(2_000L, 3_500L);
  }

  @Test
  void abortedFailoverRecordsWhyEachReplicaIsIneligible() {
    SimulationRun world = startedGroup(4);
    world.data(2).setPriority(0);
    world.data(3).setPriority(0);
    world.run(11_000); // Wait for the next INFO.
    world.data(1).kill();
    world.run(5_000);

    Account recorded = leaders(world);
    assertThat(recorded.outcome()).isEqualTo(Outcome.ABORTED);
    assertThat(recorded.reason()).isEqualTo("no replica is eligible for promotion");
    assertThat(recorded.verdicts())
        .hasSize(2)
        .allMatch(v -> v.judgement() == Judgement.EXCLUDED)
        .extracting(Verdict::reason)
        .containsOnly("priority 0: never to be promoted");
    assertThat(recorded.loss()).isEmpty();
  }

  @Test
  void forcedFailoverIsRecordedAsRequestedOnlyByItsLeader() {
    SimulationRun world = startedGroup(5);
    world.supervisor(2).ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
    awaitMove(world);

    assertThat(last(world.supervisor(2)).cause()).isEqualTo(Cause.ORDERED);
    assertThat(last(world.supervisor(2)).standing()).isEqualTo(Standing.LEADER);
    for (int other : List.of(1, 3)) {
      Account recorded = last(world.supervisor(other));
      assertThat(recorded.id()).isEqualTo(last(world.supervisor(2)).id());
      assertThat(recorded.standing()).isEqualTo(Standing.OBSERVER);
      assertThat(recorded.cause()).isEqualTo(Cause.UNSEEN);
      assertThat(recorded.outcome()).isEqualTo(Outcome.SWITCHED);
    }
  }

  @Test
  void switchoverRecordsItsVotes() {
    SimulationRun world = startedGroup(5);
    world
        .supervisor(2)
        .ask(id -> new Event.Switchover(id, MASTER, Optional.empty(), 5_000), reply -> {});
    awaitMove(world);

    assertThat(last(world.supervisor(2)).timeline())
        .filteredOn(moment -> moment.what() == What.ELECTED)
        .singleElement()
        .satisfies(moment -> assertThat(moment.details()).contains("of 3"));
  }

  @Test
  void writesThatNoReplicaHadAreCounted() {
    SimulationRun world = startedGroup(6);
    world.network.cut(world.data(1), world.data(2));
    world.network.cut(world.data(1), world.data(3));
    world.run(12_000); // The master continues alone, and its INFO shows the growing offset.
    world.data(1).kill();
    awaitMove(world);

    Loss loss = leaders(world).loss().orElseThrow();
    assertThat(loss.knownFrom()).isEqualTo(Loss.Source.LAST_REPORT);
    assertThat(loss.bytes().orElseThrow()).isPositive();
    assertThat(loss.bytes().orElseThrow())
        .isEqualTo(loss.formerOffset().orElseThrow() - loss.keptOffset().orElseThrow());
  }

  @Test
  void lossIsUpdatedWhenTheFormerMasterIsReachableAgain() {
    SimulationRun world = startedGroup(7);
    world.isolate(world.data(1)); // No REPLICAOF can reach it.
    awaitMove(world);
    Account before = leaders(world);
    world.data(1).append(world.newWrite()); // A write from its side of the partition.
    world.run(10_000); // Until the connection with the pending REPLICAOF is closed.
    world.network.heal();
    world.runUntil("demoted", () -> !world.data(1).isMaster(), 10_000);

    Account after = leaders(world);
    Loss loss = after.loss().orElseThrow();
    assertThat(after.id()).isEqualTo(before.id());
    assertThat(loss.knownFrom()).isEqualTo(Loss.Source.REPORT_AFTERWARDS);
    assertThat(loss.formerOffset().orElseThrow())
        .isGreaterThan(before.loss().orElseThrow().formerOffset().orElseThrow());
    assertThat(loss.certainty()).isEqualTo(Certainty.EXACT);
    assertThat(after.timeline())
        .extracting(Account.Moment::what)
        .containsOnlyOnce(What.FORMER_IS_BACK);
  }

  private static List<Certainty> certainties(SimulationRun world) {
    return world.supervisors().stream().map(s -> last(s).loss().orElseThrow().certainty()).toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void lossAfterACrashIsNeverReportedAsExactOrZero(long seed) {
    SimulationRun world = startedGroup(seed);
    world.data(1).kill();
    awaitMove(world);

    assertThat(certainties(world)).doesNotContain(Certainty.EXACT);
    assertThat(last(world.supervisor(1)).loss().orElseThrow().bytes())
        .isNotEqualTo(OptionalLong.of(0));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void plannedFailoverIsRecordedWithZeroLoss(long seed) {
    SimulationRun world = startedGroup(seed);
    world.supervisor(2).ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
    awaitMove(world);
    world.runUntil("compared", () -> isCompared(world), 10_000);

    assertThat(last(world.supervisor(1)).loss().orElseThrow().bytes()).hasValue(0);
  }

  private static boolean isCompared(SimulationRun world) {
    return certainties(world).stream().allMatch(c -> c == Certainty.EXACT);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void demotedMastersOffsetGivesTheExactLoss(long seed) {
    SimulationRun world =
        // It accepts writes until demoted.
        SimulationRun.of(seed, 3, 2, SETTINGS.withFailsOverAtOnce(true));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000 + seed);
    world.supervisor(2).ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
    world.runUntil("promoted", () -> world.data(2).isMaster() || world.data(3).isMaster(), 10_000);
    int unheard = 5;
    for (int i = 0; i < unheard; i++) {
      world.data(1).append(world.newWrite());
    }
    awaitMove(world);
    world.runUntil("follows", () -> !world.data(1).isMaster(), 10_000);
    world.run(1_000);

    Loss loss = leaders(world).loss().orElseThrow();
    assertThat(loss.certainty()).isEqualTo(Certainty.EXACT);
    assertThat(loss.bytes()).hasValue(unheard);
    assertThat(loss.window()).isPresent();
  }

  @Test
  void failedPromotionTransactionIsRecordedWithItsError() {
    SimulationRun world = startedGroup(9);
    world.data(2).refusesTransactions = true;
    world.data(3).refusesTransactions = true;
    world.data(1).kill();
    awaitMove(world);

    assertThat(leaders(world).timeline())
        .anySatisfy(m -> {
          assertThat(m.what()).isEqualTo(What.PROMOTION_REFUSED);
          assertThat(m.details()).startsWith("EXECABORT");
        });
  }

  @Test
  void outageWithoutAFailoverLeavesNoRecord() {
    SimulationRun world = startedGroup(8);
    world.isolate(world.supervisor(1));
    world.run(10_000);
    world.network.heal();
    world.run(10_000);

    assertThat(world.supervisors()).allMatch(s -> s.failoverRecords.isEmpty());
  }

  @Test
  void ongoingOutageTimelineIncludesSettingChanges() {
    SimulationRun world = startedGroup(1);
    SimulatedSupervisor alone = world.supervisor(1);
    world.supervisor(2).kill();
    world.supervisor(3).kill();
    world.data(1).kill();
    world.run(4_000);
    alone.ask(id -> new Event.Set(id, MASTER, List.of("quorum", "3")), reply -> {});

    assertThat(alone.master(MASTER).outage())
        .extracting(Account.Moment::what)
        .containsExactly(What.DOWN, What.SETTING_CHANGED);
  }

  @Test
  void outageOfADemotedMasterCountsFromItsDemotion() {
    SimulationRun world = startedGroup(1);
    long demoted = world.scheduler.now();
    world.data(1).replicaOf(Optional.of(world.data(2).address));
    world.runUntil(
        "a replica is promoted",
        () -> world.data(2).isMaster() || world.data(3).isMaster(),
        30_000);
    long withoutMaster = world.scheduler.now() - demoted;
    awaitMove(world);

    assertThat(leaders(world).outage().orElseThrow()).isGreaterThanOrEqualTo(withoutMaster);
  }

  @Test
  void unsavedVoteIsRecordedWithTheReason() {
    SimulationRun world = startedGroup(1);
    world.supervisor(3).failDisk(true);
    world.data(1).kill();
    awaitMove(world);

    assertThat(world.supervisor(3).failoverRecords.stream().flatMap(a -> a.timeline().stream()))
        .anyMatch(m -> m.what() == What.NOT_SAVED && m.details().equals("disk full"));
  }
}
