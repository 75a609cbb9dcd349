package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No REPLICAOF erases a server that belongs elsewhere, or data that the master started without. */
final class LeftAloneTest extends StockScenario {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOnlyCopyIsLeftAloneUntilOneCommandDecides(boolean keepsOldData) {
    SimulatedDataServer successor = cacheThatRestartedEmpty(SETTINGS);
    SimulatedDataServer former = world.data(1);
    awaitMaster(successor, DELAY_MILLIS + FAILOVER_MILLIS);
    world.run(120_000); // The successor has more keys by now.
    former.restart();
    world.run(30_000);
    assertThat(former.data().contains(1)).isTrue();
    assertThat(former.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.WAITS);
    assertThat(status()).contains("left-alone", "--keep 10.0.0.1:6379", "--keep 10.0.0.2:6379");

    SimulatedDataServer kept = keepsOldData ? former : successor;
    world.supervisor(1).ask(id -> new Event.KeepCopy(id, MASTER, kept.address), reply -> {});
    world.run(15_000);

    assertThat(world.allAgreeOn(kept)).isTrue();
    assertThat(world.servers()).allMatch(server -> server.data().contains(1) == keepsOldData);
    assertThat(kept.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);
    assertThat(status()).doesNotContain("left-alone");
  }

  @Test
  void theOnlyCopyIsRememberedOnAMasterThatWasOnceAReplica() {
    SimulatedDataServer first = start(1, SETTINGS);
    SimulatedDataServer second = world.data(2);
    force();
    awaitMaster(second, FAILOVER_MILLIS);
    world.run(5_000);
    second.kill();
    first.kill();
    first.restart(StartupData.EMPTY);
    awaitMaster(first, DELAY_MILLIS + FAILOVER_MILLIS);
    world.run(120_000);
    second.restart();
    world.run(30_000);

    assertThat(second.data().contains(1)).isTrue();
  }

  @Test
  void aSupervisorThatMissedThePromotionOfAnEmptyReplicaSparesTheOnlyCopy() {
    SimulatedDataServer successor = cacheThatRestartedEmpty(SETTINGS);
    SimulatedDataServer former = world.data(1);
    world.run(DELAY_MILLIS / 2);
    world.isolate(world.supervisor(1));
    world.runUntil("it is promoted", successor::isMaster, DELAY_MILLIS);
    world.run(120_000); // The successor has more keys by now.
    // It reads the successor's INFO before it hears of the failover.
    world.network.heal();
    world.supervisors().stream().skip(1).forEach(SimulatedHost::pause);
    world.run(3_000);
    world.supervisors().stream().skip(1).forEach(SimulatedHost::resume);
    awaitMaster(successor, 10_000);

    former.restart();
    world.run(30_000);

    assertThat(former.data().contains(1)).isTrue();
  }

  @Test
  void aFormerMasterIsSparedIfItsSuccessorWasNeverSeenInSync() {
    SimulatedDataServer former = start(1, SETTINGS);
    SimulatedDataServer successor = world.data(2);
    cutReplicas();
    successor.kill();
    successor.restart(StartupData.EMPTY);
    world.run(2_000);
    world.supervisors().forEach(supervisor -> world.network.cut(supervisor, successor));
    world.network.restore(successor, former);
    world.runUntil("it has the data", successor::isLinked, 10_000);
    former.kill();
    successor.promoteByHand();
    world.network.heal();
    awaitMaster(successor, DELAY_MILLIS + 5 * FAILOVER_MILLIS);

    former.restart();
    world.run(15_000);

    assertThat(former.isMaster()).isTrue();
    assertThat(former.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.WAITS);
  }

  @Test
  void aReplicaThatHangsIsNotSentToAnEmptyMasterBeforeItsDataIsKnown() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer hanging = world.data(2);
    hanging.pause();
    master.kill();
    world.data(3).kill();
    world.data(3).restart(StartupData.EMPTY);
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    awaitMaster(world.data(3), DELAY_MILLIS + FAILOVER_MILLIS);
    world.run(100);

    hanging.resume();
    world.run(30_000);

    assertThat(hanging.data().contains(1)).isTrue();
  }

  @Test
  void aReplicaThatRestartsAfterAnUnconfirmedPromotionIsStillAMember() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    master.kill();
    while (events().stream().noneMatch(e -> e.startsWith("+selected-slave"))) {
      world.run(1);
    }
    world.isolate(replica);
    replica.promoteByHand(); // As if only the reply were lost.
    replica.kill();
    master.restart();
    world.run(5_000);
    world.network.heal();
    assertThat(world.allAgreeOn(master)).isTrue();

    replica.restart();

    world.runUntil("it is a replica again", replica::isLinked, 30_000);
  }

  @Test
  void aNodeThatAFailedLeaderPromotedIsStillAMemberAfterEverythingRestarts() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    master.isAppendOnly = true;
    master.kill();
    while (!replica.isMaster()) {
      world.run(1);
    }
    world.supervisors().forEach(SimulatedHost::kill);

    // An append-only file has no replication ID, so the two have none in common.
    master.restart();
    world.supervisors().forEach(SimulatedHost::restart);

    world.runUntil("it is a replica again", replica::isLinked, 30_000);
  }

  @Test
  void theOnlyCopyIsNoLongerSparedOnceAnotherCopyIsTheMaster() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer spared = world.data(2);
    SimulatedDataServer restored = world.data(3);
    world.network.cut(master, spared);
    spared.setPriority(0);
    world.run(11_000);
    restored.setPriority(0);
    master.kill();
    master.restart(StartupData.EMPTY);
    world.runUntil(
        "one replica has copied it",
        () -> restored.isLinked() && !restored.data().contains(1),
        5_000);
    world.run(1_200); // The supervisors see that, and the replica has not saved yet.

    world.network.cut(master, restored);
    restored.kill();
    restored.restart(StartupData.OLD);
    restored.setPriority(1);
    world.run(3_000);

    master.kill();
    awaitMaster(restored, DELAY_MILLIS + 2 * FAILOVER_MILLIS);

    world.runUntil(
        "it replicates", () -> spared.follows().equals(Optional.of(restored.address)), 5_000);
  }

  @Test
  void aFormerMasterThatReturnsFromItsAppendOnlyFileIsDemoted() {
    SimulatedDataServer former = start(1, SETTINGS);
    former.isAppendOnly = true;
    former.kill();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    former.restart();

    world.runUntil("it replicates", former::isLinked, 5_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUnrelatedServerAtAReplicasAddressIsNeitherPausedNorErasedNorPromoted(
      boolean supervisorsRestart) {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer other = world.data(2);
    other.setPriority(1);
    other.kill();
    world.run(4_000);
    other.giveAddressAway();
    if (supervisorsRestart) {
      world.supervisors().forEach(SimulatedHost::kill);
      world.supervisors().forEach(SimulatedHost::restart);
    }
    world.run(30_000);
    assertThat(status()).contains("left-alone", "remove-replica");

    master.kill();
    awaitMaster(world.data(3), FAILOVER_MILLIS);
    world.run(30_000);

    assertThat(other.isUnrelated()).isTrue();
    assertThat(other.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);
  }

  @Test
  void aReplicaThatCopiedAnUnrelatedServerNeitherEndsTheWaitNorMakesThatServerAMember() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer other = world.data(2);
    SimulatedDataServer replica = world.data(3);
    other.kill();
    other.giveAddressAway();
    world.run(3_000);
    replica.replicaOf(Optional.of(other.address));
    world.run(11_000);
    master.kill();
    replica.replicaOf(Optional.of(master.address));

    world.run(DELAY_MILLIS);
    assertThat(replica.isMaster()).isFalse();
    awaitMaster(replica, FAILOVER_MILLIS);
    world.run(30_000);

    assertThat(other.isMaster()).isTrue();
  }

  @Test
  void aServerThatSeemsUnrelatedIsTheLastResortAndTheFormerMasterIsThenKept() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer other = world.data(2);
    other.kill();
    other.giveAddressAway();
    world.run(3_000);
    master.kill();
    world.run(DELAY_MILLIS);
    assertThat(world.allAgreeOn(master)).isTrue();

    awaitMaster(other, FAILOVER_MILLIS);
    master.restart();
    world.run(30_000);
    assertThat(master.data().contains(1)).isTrue();
  }

  @Test
  void aMasterThatCannotSaveIsNotReplacedByAnUnrelatedServer() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer other = world.data(2);
    other.kill();
    other.giveAddressAway();
    world.run(3_000);
    master.cannotSave = true;
    world.run(2 * DELAY_MILLIS);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(events()).noneMatch(event -> event.startsWith("+selected-slave"));
  }

  @Test
  void anUnrelatedServerDoesNotBecomeAMemberByRestartingBeforeItIsRecognized() {
    SimulatedDataServer master = start(2, SETTINGS.withDownAfterMillis(5_000));
    SimulatedDataServer other = world.data(2);
    master.pause();
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(500);
    other.kill();
    other.giveAddressAway();
    world.run(1_500);
    other.kill();
    other.restart();
    world.run(1_500);
    master.resume();
    world.run(30_000);

    assertThat(other.isMaster()).isTrue();
  }

  @Test
  void aReplicaThatForgotItsMasterIsNotUnrelatedBecauseOfItsOwnReplica() {
    start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    replica.isAppendOnly = true;
    world.run(11_000);
    world.addGroup("chained", 0);
    world.dataOf("chained").get(0).replicaOf(Optional.of(replica.address));
    world.run(11_000);
    replica.kill();
    replica.forgetMaster();
    replica.restart();

    world.runUntil("it is a replica again", replica::isLinked, 15_000);
  }

  @Test
  void aNonVoterDoesNotConfirmTheConfigurationForAnEarlyDemotion() {
    SimulatedDataServer former = start(1, SETTINGS);
    former.kill();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    SimulatedSupervisor voter = world.supervisor(1);
    Electorate voters =
        new Electorate(
            0,
            Epoch.ZERO,
            List.of(voter.runId(), "d".repeat(40), "e".repeat(40)),
            List.of(),
            0,
            false);
    voter.ask(id -> new Event.Voters(voters), reply -> {});
    former.restart();
    world.supervisors().stream().skip(1).forEach(s -> world.network.cut(s, former));
    world.run(7_000);

    assertThat(former.isMaster()).isTrue();
  }

  @Test
  void anUnrelatedServerIsNotErasedBeforeTheMasterHasLoadedItsData() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer other = world.data(2);
    other.kill();
    other.giveAddressAway();
    master.kill();
    world.supervisors().forEach(SimulatedHost::kill);
    master.restart();
    master.loadFor(12_000);
    world.supervisors().forEach(SimulatedHost::restart);

    world.run(30_000);

    assertThat(other.isMaster()).isTrue();
    assertThat(status()).contains("left-alone");
  }

  @Test
  void statusAdvisesRemovingADeadReplicaOnlyWhileTheMasterWorks() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.data(2).kill();
    world.run(FAILOVER_MILLIS);
    assertThat(status()).contains("replica-down", "remove-replica");

    master.kill();
    world.run(FAILOVER_MILLIS);

    assertThat(status()).contains("replica-down").doesNotContain("remove-replica");
  }
}
