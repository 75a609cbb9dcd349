package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whether a young master without keys has lost them, or its clients have deleted them. */
final class StockEmptyMasterTest {

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer master = group.server(1);
  private final SimulatedDataServer stopped = group.server(3);

  StockEmptyMasterTest() {
    master.addKeys(500);
    world.run(500);
  }

  private void flushWithoutOneReplica() {
    StockTruth.check(world, group.writes);
    stopped.kill();
    master.append(Dataset.FLUSH);
    master.stats.saved(master.data());
    world.supervisors().forEach(SimulatedHost::kill);
  }

  @Test
  void aMasterWithASavedRunIdHasNotRestarted() {
    flushWithoutOneReplica();
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(2_000);
    group.writes.writeUntilAcknowledged(master);
    stopped.restart();

    world.runUntil("the replica has a link", stopped::isLinked, 10_000);
    assertThat(world.servers()).allMatch(server -> server.promotions == 0);
    group.writes.assertAllAreOn(stopped);
  }

  @Test
  void aSupervisorThatHasNeverSeenTheMasterAsksItsPeersBeforeItSparesAReplica() {
    flushWithoutOneReplica();
    stopped.restart();
    world.supervisor(1).restartOnNewDisk(List.of(group.server(2).address, stopped.address));
    world.run(200);

    world.supervisors().stream().skip(1).forEach(SimulatedHost::restart);

    world.runUntil("the replica has a link", stopped::isLinked, 15_000);
    assertThat(group.events()).doesNotContain("+slave-left-alone");
  }

  @Test
  void supervisorsWithoutStateKeepBothCopies() {
    flushWithoutOneReplica();
    world
        .supervisors()
        .forEach(s -> s.restartOnNewDisk(List.of(group.server(2).address, stopped.address)));
    world.run(4_000);
    group.writes.writeUntilAcknowledged(master);
    stopped.restart();
    world.run(15_000);

    SimulatedDataServer present = master.isMaster() ? master : group.server(2);
    group.writes.writeUntilAcknowledged(present);
    group.writes.assertAllAreOn(present);
    assertThat(stopped.data().keys()).isGreaterThan(500);
  }

  @Test
  void aNewProcessWithItsRoleIsCaughtEvenAfterItHasFedAReplica() {
    world.network.cut(master, stopped);
    world.supervisors().forEach(SimulatedHost::kill);
    master.startsWithoutRole = false;
    master.kill();
    master.restart(StartupData.EMPTY);
    world.supervisors().forEach(s -> world.network.cut(s, stopped));
    world.run(3_000);
    assertThat(group.server(2).data().sharesIdWith(master.data())).isTrue();
    for (int start = 0; start < 2; start++) {
      world.supervisors().forEach(SimulatedHost::kill);
      world.supervisors().forEach(SimulatedHost::restart);
      world.run(2_500);
    }
    world.supervisors().forEach(s -> world.network.restore(s, stopped));

    world.runUntil("the replica with the data is the master", stopped::isMaster, 15_000);
    group.writes.assertAllAreOn(stopped);
  }

  @Test
  void aMasterThatStartsFromASnapshotWithoutKeysIsNotBlank() {
    StockTruth.check(world, group.writes);
    world.servers().forEach(server -> server.isAppendOnly = false);
    world.servers().forEach(server -> server.syncsEveryWrite = false);
    List<SimulatedDataServer> successors = List.of(group.server(2), master);
    successors.forEach(next -> world.network.cut(next, stopped));
    for (SimulatedDataServer next : successors) {
      group.switchOver(Optional.of(next));
      world.runUntil(next + " is the master", () -> world.allAgreeOn(next), 15_000);
      world.run(3_000);
    }
    master.append(Dataset.FLUSH);
    master.replaceFile(master.data());
    master.kill();
    master.restart(StartupData.OLD);
    world.run(1_000);

    group.assertRecovers();
  }
}
