package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover waits only while that can help, until one deadline, and an operator can end that. */
final class FailoverDelayTest extends StockScenario {

  @Test
  void aMasterThatAnswersWithAnErrorIsNotAwaited() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.cannotSave = true;
    for (int i = 1; i < 200; i++) {
      world.scheduler.in(50L * i, () -> master.addExpiringKeys(1)); // As a script's effects would.
    }

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatAnswersWithAnErrorIsNotAwaitedEvenIfNoReplicaIsInSync() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.data(2).kill();
    cutReplicas();
    world.data(2).restart();
    master.cannotSave = true;

    awaitAnotherMaster(2 * FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatAnswersWithAnErrorIsAwaitedWhileItSynchronizesTheReplica() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    replica.failSyncs(SimulatedDataServer.SyncFault.ENDLESS);
    world.run(3_000);
    int write = world.newWrite();
    master.write(write);

    master.cannotSave = true;
    world.run(DELAY_MILLIS / 2);
    assertThat(replica.isMaster()).isFalse();

    replica.failSyncs(SimulatedDataServer.SyncFault.NONE);
    replica.kill();
    replica.restart();
    awaitMaster(replica, 3 * FAILOVER_MILLIS);
    assertThat(replica.data().contains(write)).isTrue();
  }

  @Test
  void aPartitionedReplicaThatStillReportsItsLinkAsUpDoesNotEndTheWait() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.network.cut(master, world.data(2));
    world.run(15_000);
    world.data(3).failSyncs(SimulatedDataServer.SyncFault.ENDLESS);
    world.run(7_000);

    master.kill();
    world.run(DELAY_MILLIS / 2);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  @Test
  void aMasterThatCannotSaveIsDemotedOnlyOnceItCan() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.cannotSave = true;
    awaitAnotherMaster(FAILOVER_MILLIS);
    world.run(20_000);
    assertThat(master.isMaster()).as("as a replica, Redis would exit on the first write").isTrue();

    master.cannotSave = false;
    world.run(15_000);
    assertThat(master.isMaster()).isFalse();
  }

  @Test
  void expiriesAreNoClientWrites() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.addExpiringKeys(500);
    world.isolate(world.clients().get(0));
    keepExpiring(master);
    world.run(11_000);
    world.members().forEach(member -> world.network.cut(member, master));

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  @Test
  void aLeaderDoesNotAwaitThePromotionOfAProcessThatIsGone() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer chosen = world.data(2);
    chosen.setPriority(1);
    world.run(11_000);
    master.kill();
    while (events().stream().noneMatch(e -> e.startsWith("+selected-slave"))) {
      world.run(1);
    }

    chosen.kill();
    chosen.restart();

    awaitMaster(world.data(3), 2 * FAILOVER_MILLIS);
  }

  @Test
  void aNodeThatWasPromotedByHandDoesNotEndTheWaitForAReplicaWithMore() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.network.cut(master, world.data(2));
    master.append(4711);
    world.run(100);
    world.servers().forEach(SimulatedHost::kill);
    world.data(2).restart();
    world.data(3).restart();
    world.run(3_000);

    world.data(2).promoteByHand();
    world.run(DELAY_MILLIS / 2);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  @Test
  void anEmptyNodeThatWasPromotedByHandDoesNotEndTheWaitForAnotherReplica() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.servers().forEach(SimulatedHost::kill);
    world.data(2).restart(StartupData.EMPTY);
    world.data(3).restart();
    world.run(3_000);

    world.data(2).promoteByHand();
    world.run(DELAY_MILLIS / 2);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, DELAY_MILLIS})
  void anEmptyReplicaTakesOverAtTheDeadline(long delay) {
    SimulatedDataServer replica =
        cacheThatRestartedEmpty(SETTINGS.withMaxFailoverDelayMillis(delay));
    world.run(delay);
    assertThat(replica.isMaster()).isFalse();

    awaitMaster(replica, FAILOVER_MILLIS);
    assertThat(events())
        .anyMatch(e -> e.matches("\\+failover-overrides .*by=\"max-failover-delay\".*empty.*"));
  }

  @Test
  void statusWhatIfAndTheLogShowTheSameWaitAndTheCommandThatEndsIt() {
    SimulatedDataServer replica = cacheThatRestartedEmpty(SETTINGS);
    world.run(6_000);
    SimulatedSupervisor supervisor = world.supervisor(1);
    Restraint wait = supervisor.master(MASTER).restraint().orElseThrow();
    long left = wait.until() - supervisor.localNow();

    assertThat(status())
        .contains(wait.reason(), "another " + left / 1_000 + " s", "sentinel failover p");
    assertThat(WhatIf.of(supervisor.view(), MASTER, supervisor.localNow()).orElseThrow().obstacle())
        .contains(new Restraint(wait.kind(), left, wait.details()));
    assertThat(events())
        .anyMatch(e -> e.contains(wait.reason()) && e.endsWith("command=\"sentinel failover p\""));

    force();
    awaitMaster(replica, FAILOVER_MILLIS);
    assertThat(events())
        .anyMatch(e -> e.matches("\\+failover-overrides .*by=\"an operator\".*empty.*"));
  }

  @Test
  void thePeersKnowTheEpochOfAForcedFailoverBeforeTheyCanSeeItsPromotion() {
    SimulatedDataServer replica = cacheThatRestartedEmpty(SETTINGS);
    world.run(6_000);

    force();
    world.runUntil("the replica is promoted", replica::isMaster, FAILOVER_MILLIS);

    assertThat(world.supervisors()).allMatch(s -> s.view().currentEpoch().value() == 1);
  }

  @Test
  void theTimeInWhichTheMasterTakesWritesIsNotUsedUp() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.members().forEach(member -> world.network.cut(member, master));
    world.run(2 * DELAY_MILLIS);
    master.kill();
    world.data(2).kill();
    world.data(2).restart();
    world.run(DELAY_MILLIS / 2);
    assertThat(world.data(2).isMaster()).isFalse();

    awaitMaster(world.data(2), DELAY_MILLIS / 2 + FAILOVER_MILLIS);
  }

  @Test
  void theDeadlineCountsFromWhenAReplicaIsBack() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.servers().forEach(SimulatedHost::kill);
    world.run(10 * DELAY_MILLIS);
    world.data(2).restart();
    world.run(DELAY_MILLIS / 2);
    master.restart();
    world.run(DELAY_MILLIS);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  @Test
  void aFormerMasterTakesOverWhenItsSuccessorDiesBeforeItsFullSync() {
    SimulatedDataServer former = start(1, SETTINGS);
    former.pause();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    former.failSyncs(SimulatedDataServer.SyncFault.ENDLESS);
    former.resume();
    former.write(world.newWrite());
    world.runUntil("it is demoted", () -> !former.isMaster(), 5_000);
    world.run(2_000);
    world.data(2).kill();

    awaitMaster(former, DELAY_MILLIS + FAILOVER_MILLIS);
  }

  @Test
  void anOperatorPromotesAReplicaThatLostItsMasterLongBeforeTheSupervisorsStarted() {
    start(1, SETTINGS).kill();
    world.supervisors().forEach(SimulatedHost::kill);
    world.run(60_000);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(5_000);
    assertThat(status()).contains("for too long", "sentinel failover p");

    force();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
  }
}
