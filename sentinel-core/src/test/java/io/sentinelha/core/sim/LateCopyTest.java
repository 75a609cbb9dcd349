package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A master restarts with less data, and another copy shows up only later. */
final class LateCopyTest extends StockScenario {

  private SimulatedDataServer startWithSyncDelay(int replicas) {
    SimulatedDataServer master = start(replicas, SETTINGS);
    world.servers().forEach(server -> server.syncDelayMillis = 5_000);
    return master;
  }

  @Test
  void aDemotedNodeProvesNoLoss() {
    SimulatedDataServer master = startWithSyncDelay(1);
    SimulatedDataServer tenant = world.data(2);
    tenant.kill();
    tenant.giveAddressAway(true);
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(15_000);

    tenant.replicaOf(Optional.of(master.address));
    world.run(15_000);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(tenant.isLinked()).isTrue();
  }

  @Test
  void theWritesOfAMasterThatWentOnWithLessAreNotItsLastOnes() {
    SimulatedDataServer master = startWithSyncDelay(1);
    SimulatedDataServer replica = world.data(2);
    replica.kill();
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(5_000);
    int write = world.writes() - 1;
    world.run(25_000);

    replica.restart();
    awaitMaster(replica, DELAY_MILLIS);
    world.run(30_000);

    assertThat(master.data().contains(write)).isTrue();
    assertThat(world.supervisor(1).master(MASTER).leftAlone()).containsKey(master.address);
  }

  @Test
  void aReplicaThatKeptRunningBeatsOneThatWasAwayWhileTheSupervisorsWereDown() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.data(2).isAppendOnly = true;
    world.supervisors().forEach(SimulatedHost::kill);
    world.data(2).kill();
    world.run(6_000);
    int write = world.writes() - 5;
    master.kill();
    world.data(2).restart();
    world.run(15_000);
    world.supervisors().forEach(SimulatedHost::restart);

    awaitAnotherMaster(2 * DELAY_MILLIS);
    world.run(15_000);

    assertThat(List.of(world.data(2), world.data(3))).allMatch(s -> s.data().contains(write));
  }

  @Test
  void aSparedReplicaDoesNotCopyItsFormerMaster() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer spared = world.data(2);
    spared.setPriority(0);
    Dataset snapshot = master.data().copy();

    world.data(3).kill();
    world.run(30_000);
    int write = world.writes() - 1;
    world.run(1_000);
    master.kill();
    world.data(3).restart();
    awaitMaster(world.data(3), 2 * DELAY_MILLIS);
    world.run(5_000);

    master.replaceFile(snapshot);
    master.restart(StartupData.OLD);
    world.run(60_000);

    assertThat(spared.data().contains(write)).isTrue();
  }

  @Test
  void aSuccessorThatRestartsDuringItsFailoverErasesNoReplica() {
    SimulatedDataServer master = startWithSyncDelay(3);
    SimulatedDataServer successor = world.data(2);
    successor.setPriority(1);
    world.supervisor(3).kill();
    world.network.cut(successor, world.data(4));
    world.run(2_000);
    int write = world.writes() - 5;
    master.kill();
    world.runUntil("a replica has moved", () -> follows(world.data(3), successor), DELAY_MILLIS);
    world.run(500);

    successor.kill();
    successor.restart(StartupData.EMPTY);
    world.run(240_000);

    assertThat(world.data(3).data().contains(write)).isTrue();
  }

  @Test
  void aReplicaThatFollowedAnUnseenRestartErasesNoOtherCopy() {
    SimulatedDataServer master = start(2, SETTINGS.withDownAfterMillis(5_000));
    SimulatedDataServer complete = world.data(2);
    world.network.cut(master, world.data(3));
    world.run(200);
    Dataset snapshot = master.data().copy();
    world.run(1_000);
    int write = world.writes() - 3;
    world.isolate(master);
    master.kill();
    master.replaceFile(snapshot);

    master.restart(StartupData.OLD);
    world.network.restore(master, world.data(3));
    world.run(2_500);
    master.addKeys(3);
    world.run(200);
    master.kill();
    awaitMaster(world.data(3), 2 * DELAY_MILLIS);
    world.run(DELAY_MILLIS);

    assertThat(complete.data().contains(write)).isTrue();
  }

  @Test
  void aReplicaThatHasWaitedLongStillReplacesAMasterWithLess() {
    SimulatedDataServer master = startWithSyncDelay(1);
    int write = world.writes() - 5;
    world.supervisor(1).kill();
    world.supervisor(2).kill();
    master.kill();
    world.run(60_000);

    master.restart(StartupData.EMPTY);
    world.run(1_000);
    world.supervisor(2).restart();
    world.run(2 * DELAY_MILLIS);

    assertThat(world.servers()).allMatch(server -> server.data().contains(write));
  }

  /** The replica's link still looks up when the supervisors first see the restarted master. */
  @Test
  void aReplicaIsWatchedUntilItHasCopiedTheRestartedMaster() {
    SimulatedDataServer master = startWithSyncDelay(1);
    SimulatedDataServer replica = world.data(2);
    int write = world.writes() - 5;
    world.network.cut(master, replica);
    world.supervisors().forEach(SimulatedHost::kill);
    master.powerOff();
    master.restart(StartupData.EMPTY);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(1_500);

    world.network.restore(master, replica);
    world.run(DELAY_MILLIS);

    assertThat(replica.data().contains(write)).isTrue();
  }

  @Test
  void aReplicaWithAnotherServersFileErasesNoWriteOfARestartedMaster() {
    SimulatedDataServer master = startWithSyncDelay(1);
    SimulatedDataServer replica = world.data(2);
    replica.kill();
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(3_000);
    int write = world.writes() - 3;

    replica.restart(StartupData.FOREIGN);
    world.run(30_000);

    assertThat(master.data().contains(write)).isTrue();
  }

  private static boolean follows(SimulatedDataServer replica, SimulatedDataServer master) {
    return replica.follows().equals(Optional.of(master.address));
  }

  @Test
  void aReplicaThatWasPromotedByHandIsSparedBesideAnOlderSnapshot() {
    SimulatedDataServer master = start(1, SETTINGS);
    Dataset snapshot = master.data().copy();
    world.run(10_000);
    int write = world.writes() - 5;
    world.supervisors().forEach(SimulatedHost::kill);
    master.kill();
    master.replaceFile(snapshot);
    world.data(2).promoteByHand();

    master.restart(StartupData.OLD);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(30_000);

    assertThat(world.data(2).data().contains(write)).isTrue();
  }

  @Test
  void supervisorsThatStartAfterTheMasterSeeThatItsSnapshotIsOld() {
    SimulatedDataServer master = startWithSyncDelay(2);
    Dataset snapshot = master.data().copy();
    world.run(10_000);
    int write = world.writes() - 1;
    world.run(1_000);
    world.supervisors().forEach(SimulatedHost::kill);
    master.kill();
    master.replaceFile(snapshot);

    master.restart(StartupData.OLD);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(30_000);

    assertThat(world.servers()).allMatch(server -> server.data().contains(write));
  }
}
