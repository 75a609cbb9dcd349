package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.RestraintKind;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A master that has failed for only a part of its group. */
final class GrayFailureTest {

  private static final long TIMEOUT_MILLIS = 20_000;
  private static final PrimarySettings PLAIN =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(TIMEOUT_MILLIS);
  private static final PrimarySettings GUARDED = PLAIN.withWriteSafety(WriteSafety.GUARDED);

  /** One ping period, down-after-milliseconds, and an election. */
  private static final long USUAL_FAILOVER_MILLIS = 1_500;

  private static SimulationRun group(int replicas, PrimarySettings settings) {
    SimulationRun world = SimulationRun.of(5, 3, replicas, settings);
    world.addClient(MASTER, true, 50);
    world.run(15_000);
    return world;
  }

  private static void cutSupervisors(SimulationRun world) {
    world.members().forEach(member -> world.network.cut(member, world.data(1)));
  }

  private static void cutReplicas(SimulationRun world) {
    world.servers().stream().skip(1).forEach(replica -> world.network.cut(replica, world.data(1)));
  }

  private static int promotions(SimulationRun world) {
    return world.servers().stream().mapToInt(server -> server.promotions).sum();
  }

  private static void awaitPromotion(SimulationRun world, long millis) {
    world.runUntil("a replica is promoted", () -> promotions(world) > 0, millis);
  }

  private static void awaitWrite(SimulationRun world, long millis) {
    long since = world.scheduler.now();
    world.runUntil("a write succeeds", () -> world.clients().get(0).servedAt() > since, millis);
  }

  private static List<String> events(SimulationRun world) {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(Notice::event)
        .toList();
  }

  private static void command(SimulationRun world, LongFunction<Event> command) {
    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(command, replies::add);
    world.runUntil("the supervisor replies", () -> !replies.isEmpty(), 5_000);
    assertThat(replies).containsExactly(EngineReply.OK);
  }

  private static Event switchover(long id) {
    return new Event.Switchover(id, MASTER, Optional.empty(), 2_000);
  }

  // The supervisors lose the master.

  @Test
  void theFailoverIsPostponedForAsLongAsReplicasReceiveWrites() {
    SimulationRun world = group(2, PLAIN);
    cutSupervisors(world);
    world.run(5 * TIMEOUT_MILLIS);

    assertThat(events(world)).doesNotContain("+try-failover");
    SimulatedSupervisor supervisor = world.supervisor(1);
    assertThat(supervisor.notices)
        .filteredOn(notice -> notice.event().equals("+failover-held-back"))
        .singleElement()
        .matches(
            notice -> notice.details().contains(RestraintKind.REPLICAS_RECEIVE_WRITES.reason()))
        .matches(notice -> notice.details().contains(" for -1 ms "));
    assertThat(supervisor.master(MASTER).outage())
        .extracting(Account.Moment::details)
        .contains(RestraintKind.REPLICAS_RECEIVE_WRITES.reason());
    String status =
        StatusJson.of(HealthChecks.report(supervisor.view(), supervisor.localNow()), "", 0);
    assertThat(status).contains("postponed while the master takes writes", "sentinel failover p");
    Forecast forecast = WhatIf.of(supervisor.view(), MASTER, supervisor.localNow()).orElseThrow();
    assertThat(forecast.obstacle()).map(Restraint::expires).contains(false);

    world.data(1).kill();
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @Test
  void aMaxFailoverDelayOfZeroTurnsThePostponementOff() {
    SimulationRun world = group(2, PLAIN.withMaxFailoverDelayMillis(0));
    cutSupervisors(world);

    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @Test
  void aPartitionThatHealsInTimeCausesNoFailover() {
    SimulationRun world = group(2, PLAIN);
    cutSupervisors(world);
    world.run(TIMEOUT_MILLIS / 2);
    world.network.heal();
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+odown").doesNotContain("+try-failover");
  }

  @Test
  void thePostponementEndsWhenTheMasterHangs() {
    SimulationRun world = group(2, PLAIN);
    cutSupervisors(world);
    world.run(5_000);
    assertThat(promotions(world)).isZero();

    world.data(1).pause();
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLastWritesOfAMasterThatHangsOrDiesPostponeNothing(boolean hangs) {
    SimulationRun world = group(2, PLAIN);
    if (hangs) {
      world.data(1).pause();
    } else {
      world.data(1).powerOff();
    }
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);

    assertThat(events(world)).doesNotContain("+failover-held-back");
  }

  @Test
  void replicationPingsPostponeNothing() {
    SimulationRun world = group(2, PLAIN.withDownAfterMillis(10_000));
    world.isolate(world.clients().get(0));
    cutSupervisors(world);
    awaitPromotion(world, 10_000 + USUAL_FAILOVER_MILLIS);

    assertThat(events(world)).doesNotContain("+failover-held-back");
  }

  @Test
  void theDirectiveTurnsThePostponementOff() {
    SimulationRun world = group(2, PLAIN);
    List<String> option = List.of("postpone-failover-on-writes", "no");
    world.supervisors().forEach(s -> s.ask(id -> new Event.Set(id, MASTER, option), reply -> {}));
    cutSupervisors(world);

    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @Test
  void aLosslessGroupDoesNotPostpone() {
    SimulationRun world = group(2, PLAIN.withWriteSafety(WriteSafety.LOSSLESS));
    cutSupervisors(world);

    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @Test
  void supervisorsThatPostponeVoteForASwitchover() {
    SimulationRun world = group(2, PLAIN);
    world.supervisors().stream().skip(1).forEach(s -> world.network.cut(s, world.data(1)));
    world.run(5_000);
    assertThat(promotions(world)).isZero();

    command(world, GrayFailureTest::switchover);
    assertThat(promotions(world)).isOne();
  }

  // A guarded master loses its replicas.

  @ParameterizedTest
  @ValueSource(longs = {200, 1_000})
  void aGuardedMasterThatIsCutOffFromItsReplicasIsReplaced(long downAfter) {
    SimulationRun world = group(2, GUARDED.withDownAfterMillis(downAfter));
    world.configureReplication(3_000, 300, 1_000);
    cutReplicas(world);
    awaitPromotion(world, 10_000);
    awaitWrite(world, 2_000);
    world.run(5 * TIMEOUT_MILLIS);

    assertThat(promotions(world)).isOne();
    assertThat(world.data(1).isMaster()).isFalse();
    assertThat(events(world)).contains("+master-isolated");
    assertThat(world.supervisor(1).failoverRecords)
        .last()
        .extracting(Account::cause)
        .isEqualTo(Account.Cause.ISOLATED);
  }

  @Test
  void aVoterWaitsForItsLeaderAlthoughTheMasterWasBrieflyUp() {
    SimulationRun world = group(2, PLAIN);
    world.data(1).pause();
    world
        .supervisors()
        .forEach(s ->
            s.onNotice((who, notice) -> {
              if (notice.event().equals("+elected-leader")) {
                who.delayDisk(8_000); // It cannot announce the promotion until then.
              }
            }));
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);

    world.data(1).resume();
    world.run(1_000);
    world.data(1).pause();
    world.run(4_000);

    assertThat(events(world)).contains("-odown").containsOnlyOnce("+try-failover");
  }

  @Test
  void theRoleMovesOnlyOnceIfNoServerReachesAnother() {
    SimulationRun world = group(3, GUARDED);
    world.servers().forEach(a -> world.servers().forEach(b -> world.network.cut(a, b)));
    world.run(5 * TIMEOUT_MILLIS);

    assertThat(promotions(world)).isOne();
  }

  @Test
  void anOperatorReplacesAMasterThatNoReplicaHasEverReached() {
    SimulationRun world = group(2, GUARDED);
    world.data(2).setPriority(1);
    world.data(1).kill();
    world.network.cut(world.data(2), world.data(1));
    world.network.cut(world.data(2), world.data(3));
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
    world.data(1).restart();
    world.run(2 * TIMEOUT_MILLIS);
    assertThat(promotions(world)).isOne();

    command(world, id -> new Event.ForceFailover(id, MASTER));

    awaitWrite(world, TIMEOUT_MILLIS);
    assertThat(world.data(3).isMaster()).isTrue();
  }

  @Test
  void aServerThatWasIsolatedRanksBelowAnEqualReplica() {
    SimulationRun world = group(2, GUARDED);
    world.data(2).setPriority(1);
    cutReplicas(world);
    awaitPromotion(world, 10_000);
    world.network.heal();
    world.isolate(world.clients().get(0));
    world.run(TIMEOUT_MILLIS);

    world.data(2).kill();
    world.runUntil("another is promoted", () -> promotions(world) == 2, USUAL_FAILOVER_MILLIS);
    world.run(3_000);

    assertThat(world.supervisors().stream().flatMap(s -> s.failoverRecords.stream()))
        .anyMatch(record -> record.toString().contains("no replica could reach it"));
    assertThat(world.data(3).isMaster()).isTrue();
  }

  @Test
  void theNextIsolatedMasterIsReplacedOnlyAfterFailoverTimeout() {
    SimulationRun world = group(2, GUARDED);
    world.data(2).setPriority(1);
    cutReplicas(world);
    awaitPromotion(world, 10_000);
    world.network.heal();
    world.run(3_000);
    world.servers().forEach(server -> world.network.cut(server, world.data(2)));

    world.run(TIMEOUT_MILLIS - 4_000);
    assertThat(promotions(world)).isOne();
    world.run(4_000);
    assertThat(promotions(world)).isEqualTo(2);
  }

  @Test
  void theOnlyReplicaIsNotPromotedBecauseItWouldRefuseWritesToo() {
    SimulationRun world = group(1, GUARDED);
    cutReplicas(world);
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+sdown");
  }

  @Test
  void replicasThatHangAndWakeAreNoReasonToFailOver() {
    SimulationRun world = group(2, GUARDED);
    world.servers().stream().skip(1).forEach(SimulatedHost::pause);
    world.run(TIMEOUT_MILLIS);
    world.servers().forEach(SimulatedHost::resume);
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+odown");
  }

  @Test
  void writesThatNoGuardHasBoundedAreNotGivenUp() {
    SimulationRun world = group(2, PLAIN.withGuard(new Guard(0, 3)));
    world.configureReplication(60_000, 300, 1_000);
    cutReplicas(world);
    world.run(TIMEOUT_MILLIS);
    List<String> option = List.of("write-safety", "guarded");
    world.supervisors().forEach(s -> s.ask(id -> new Event.Set(id, MASTER, option), reply -> {}));
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+sdown");
  }

  @Test
  void duringAPauseAnIsolatedMasterIsReplacedByAFailoverButNeverByASwitchover() {
    SimulationRun world = group(2, GUARDED);
    world
        .supervisor(1)
        .ask(id -> new Event.PauseFailovers(id, MASTER, 600_000, 0, 0, ""), reply -> {});
    cutReplicas(world);
    world.run(60_000);
    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+sdown");

    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(GrayFailureTest::switchover, replies::add);
    world.run(3_000);
    assertThat(replies).singleElement().asString().contains("'sentinel failover' replaces it");
    assertThat(promotions(world)).isZero();

    command(world, id -> new Event.ForceFailover(id, MASTER));
    awaitWrite(world, 3_000);
  }

  // A master is left in its own FAILOVER command.

  @Test
  void aPendingFailoverIsAbortedBeforeTheDemotion() {
    SimulationRun world = group(2, PLAIN);
    world.data(2).pause();
    world.data(1).beginFailover();

    world.runUntil("the former master replicates", () -> world.data(1).isLinked(), 30_000);
    assertThat(world.data(1).follows()).contains(world.data(3).address);
    assertThat(events(world)).contains("+abort-pending-failover");
  }
}
