package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.testkit.Computes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Supervisors that have missed or lost a part of the past of a lossless group of Redis servers. */
@Computes
final class StockMemoryTest {

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @ParameterizedTest
  @CsvSource({"1,false", "2,false", "3,false", "1,true", "2,true", "3,true"})
  void aLeaderCountsAServerThatJoinedWhileItWasDown(int number, boolean replacesAnother) {
    SimulatedSupervisor absent = world.supervisor(number);
    absent.kill();
    SimulatedDataServer added = group.addServer();
    LosslessGroup.makeStock(added);
    world.run(3_000);
    if (replacesAnother) {
      remove(third);
    }
    group.writeWithout(first, second, third);
    world.network.cut(absent, first);
    absent.restart();
    world.run(500);
    assertThat(absent.disk().primaries().get(0).replicas()).contains(added.address);
    first.kill();

    group.awaitEvent("+selected-slave");
    world.run(3_000);
    assertThat(added.isMaster()).isTrue();
    assertThat(world.supervisors())
        .allMatch(s -> s.replicasOf(SimulationRun.MASTER) == (replacesAnother ? 2 : 3));
  }

  @Test
  void aPeerDoesNotBringBackAServerThatWasSplitOff() {
    world.supervisor(3).kill();
    third.promoteByHand();
    first.replication().forgetLinked(third);
    for (SimulatedSupervisor supervisor : world.supervisors().subList(0, 2)) {
      supervisor.ask(id -> new Event.Reset(id, List.of(SimulationRun.MASTER)), reply -> {});
    }
    world.run(5_000);
    world.supervisor(3).restart();
    world.run(20_000);

    assertThat(third.isMaster()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMajorityWithoutStateDoesNotReturnToAReplacedMaster(boolean othersAnswer) {
    replaceIsolatedMaster();
    world.supervisors().forEach(SimulatedHost::kill);
    world.network.heal();
    if (!othersAnswer) {
      world.isolate(second);
      third.kill();
      third.restart();
    }
    startWithoutState(2, 3);
    group.writeEverywhere(15_000);

    group.assertRecovers();
  }

  @Test
  void aSupervisorWithoutStateAndOneThatMissedTheFailoverAreNoMajority() {
    world.supervisor(1).kill();
    replaceIsolatedMaster();
    world.supervisor(2).kill();
    world.supervisor(3).kill();
    world.network.heal();
    world.supervisor(1).restart();
    startWithoutState(2);
    group.writeEverywhere(15_000);

    group.assertRecovers();
  }

  @Test
  void aHigherEpochFromBeforeTheLossOfStateDoesNotUndoAFailover() {
    for (SimulatedDataServer next : List.of(second, first, second, first)) {
      assertThat(group.switchOver(Optional.of(next))).isEqualTo(EngineReply.OK);
      world.run(3_000);
    }
    world.supervisors().forEach(SimulatedHost::kill);
    startWithoutState(2, 3);
    world.run(5_000);
    replaceIsolatedMaster();
    world.run(10_000); // The connections with its demotion time out.
    world.network.heal();
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      world.network.cut(supervisor, second);
      world.network.cut(supervisor, third);
    }
    world.supervisor(1).restart();
    world.run(5_000);
    assertThat(world.supervisor(2).addressOf(SimulationRun.MASTER)).contains(first.address);
    assertThat(world.supervisor(2).disk().primaries().get(0).stock().vouches()).isFalse();

    group.assertRecovers();
  }

  @Test
  void aPingInFlightDoesNotAbortThePromotionOfAMasterWithoutARole() {
    world.servers().forEach(SimulatedHost::kill);
    world.servers().forEach(SimulatedHost::restart);
    group.awaitEvent("+selected-slave");
    first.pause();
    world.run(500);
    first.resume();
    world.run(100);

    assertThat(group.events())
        .contains("+master-affirmed")
        .doesNotContain("-failover-abort-slave-timeout");
  }

  @Test
  void supervisorsWithoutStateDoNotTakeTwoServersForTheWholeGroup() {
    group.writeWithout(first, second);
    world.supervisors().forEach(SimulatedHost::kill);
    first.kill();
    first.restart(StartupData.EMPTY);
    world.supervisor(2).restartOnNewDisk(List.of(second.address));
    world.supervisor(3).restartOnNewDisk(List.of(second.address));
    world.run(10_000);

    assertThat(second.promotions).isZero();
    group.assertRecovers();
  }

  @Test
  void aMasterThatKeptRunningOutranksTheLargerFileOfItsPredecessor() {
    world.supervisor(1).kill();
    replaceIsolatedMaster();
    List.of(first, third, world.supervisor(2), world.supervisor(3)).forEach(SimulatedHost::kill);
    world.network.heal();
    List.of(first, third, world.supervisor(1), world.supervisor(2)).forEach(SimulatedHost::restart);
    world.run(15_000);

    assertThat(first.promotions).isZero();
    group.assertRecovers();
  }

  @Test
  void aMachineRebootsWhileAnotherIsDown() {
    List.of(second, third, world.supervisor(2), world.supervisor(3)).forEach(SimulatedHost::kill);
    second.restart();
    world.supervisor(2).restart();

    world.runUntil("its server is attached", second::isLinked, 5_000);
  }

  @Test
  void theOrderOfTwoMastersOutlastsARestartOfAllSupervisors() {
    replaceIsolatedMaster();
    world.supervisors().forEach(SimulatedHost::kill);
    second.kill();
    second.restart(StartupData.EMPTY);

    group.assertRecovers();
  }

  @Test
  void theOrderOfTwoMastersWithoutACommonIdOutlastsItToo() {
    group.writeWithout(first, third);
    List.of(first, second).forEach(SimulatedHost::kill);
    List.of(first, second).forEach(SimulatedHost::restart);
    group.writes.writeUntilAcknowledged(first);
    world.run(2_000);
    world.supervisors().forEach(SimulatedHost::kill);
    first.kill();
    first.restart(StartupData.EMPTY);

    group.assertRecovers();
  }

  @Test
  void serversWithSnapshotsStayWitnessesInARestartOfAllSupervisors() {
    world.servers().forEach(server -> server.isAppendOnly = false);
    world.supervisors().forEach(SimulatedHost::kill);
    first.kill();

    world.supervisors().forEach(SimulatedHost::restart);

    world.runUntil("a replica takes over", () -> second.isMaster() || third.isMaster(), 10_000);
    group.assertRecovers();
  }

  /** The first server stays a master, with more unconfirmed writes than the second confirms. */
  private void replaceIsolatedMaster() {
    group.writeWithout(first, third);
    world.isolate(first);
    for (int i = 0; i < 500; i++) {
      group.writes.write(first);
    }
    group.writes.writeUntilAcknowledged(second);
    world.run(1_000);
  }

  @Test
  void aReplacedSupervisorThatAnswersLastGetsTheReplicaSetInOneElection() {
    third.kill();
    third.restart();
    world.run(10_000);
    world.supervisor(3).kill();
    world.run(20_100);
    group.forgetEvents();

    startWithoutState(3);
    group.awaitEvent("+affirm-master");
    world.supervisor(3).pause();
    group.awaitEvent("+master-affirmed");
    world.supervisor(3).resume();
    world.run(30_000);

    assertThat(group.events()).containsOnlyOnce("+master-affirmed");
    assertThat(world.supervisor(3).disk().primaries().get(0).stock().replicaSet()).isPresent();
  }

  private void startWithoutState(int... supervisors) {
    for (int number : supervisors) {
      world.supervisor(number).restartOnNewDisk(List.of(second.address, third.address));
    }
  }

  private void remove(SimulatedDataServer replica) {
    replica.kill();
    String address = replica.address.toString();
    world.supervisors().stream()
        .filter(SimulatedHost::isRunning)
        .findFirst()
        .orElseThrow()
        .ask(
            id -> new Event.RemoveNode(id, SimulationRun.MASTER, Removal.Kind.REPLICA, address, 1),
            reply -> {});
    world.run(3_000);
  }
}
