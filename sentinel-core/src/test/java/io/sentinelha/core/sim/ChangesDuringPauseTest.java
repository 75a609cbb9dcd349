package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pause keeps what an operator does to the servers, but is no consent to a loss. */
final class ChangesDuringPauseTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(2_000).withFailoverTimeoutMillis(10_000);

  private final SimulationRun world = SimulationRun.of(1, 3, 2, SETTINGS);
  private final SimulatedDataServer master = world.data(1);

  ChangesDuringPauseTest() {
    world.addClient(MASTER, true, 20);
    world.runUntil("all know the group", world::isDiscoveryComplete, 15_000);
    world.run(13_000);
  }

  private void pauseFor(long millis) {
    world
        .supervisor(1)
        .ask(id -> new Event.PauseFailovers(id, MASTER, millis, 0, 0, ""), reply -> {});
  }

  /** The replicas keep the newer data, as while they wait for a full sync. */
  private void restartMaster(StartupData with, long downMillis) {
    world.network.cut(master, world.data(2));
    world.network.cut(master, world.data(3));
    master.kill();
    world.run(downMillis);
    master.restart(with);
  }

  /** A master delays a full sync for longer than this, so the replicas are reconnected after it. */
  private void restartInPause(StartupData with, long downMillis) {
    pauseFor(600_000);
    world.run(500);
    restartMaster(with, downMillis);
    world.run(3_000);
    world.network.heal();
  }

  @ParameterizedTest
  @CsvSource({
    "OLD, 100, false",
    "OLD, 5000, false",
    "OLD, 100, true",
    "EMPTY, 100, false",
    "EMPTY, 100, true"
  })
  void aMasterWithLessDataIsHeldBackUntilAReplicaCanTakeOver(
      StartupData with, long downMillis, boolean supervisorsRestart) {
    long writes = world.data(2).data().writes();
    restartInPause(with, downMillis);
    world.run(90_000);
    assertThat(master.follows()).contains(NodeSnapshot.NO_MASTER);
    assertThat(world.servers()).noneMatch(server -> server.isLinked() || server.isMaster());
    if (supervisorsRestart) {
      world.supervisors().forEach(SimulatedSupervisor::kill);
      world.supervisors().forEach(SimulatedSupervisor::restart);
      world.run(5_000);
    }

    pauseFor(0);
    world.run(20_000);
    if (supervisorsRestart) {
      // They cannot tell any more why the replicas' links have been down for so long.
      assertThat(master.isMaster()).isFalse();
      world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
      world.run(20_000);
    }

    assertThat(master.isMaster()).isFalse();
    assertThat(world.servers()).filteredOn(SimulatedDataServer::isMaster).hasSize(1);
    assertThat(List.of(world.data(2), world.data(3)))
        .allMatch(
            server -> server.data().writes() > writes && server.data().contains((int) writes));
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aSnapshotWithoutAReplicationIdIsBehindButAnAppendOnlyFileIsNot(boolean isSnapshot) {
    pauseFor(600_000);
    world.run(500);
    master.isAppendOnly = true; // For a start without a replication ID.
    restartMaster(StartupData.OLD, 100);
    master.isAppendOnly = !isSnapshot;

    world.run(3_000);

    assertThat(master.isMaster()).isEqualTo(!isSnapshot);
  }

  @Test
  void aHeldBackMasterGoesOnOnceAllReplicasHaveRestartedEmptyToo() {
    restartInPause(StartupData.EMPTY, 100);
    restartEmpty(world.data(2));
    assertThat(master.isMaster()).isFalse();

    restartEmpty(world.data(3));

    assertThat(master.isMaster()).isTrue();
    assertThat(world.servers()).allMatch(server -> server == master || server.isLinked());
    assertThat(world.supervisor(1).master(MASTER).status()).isEqualTo("ok");
  }

  private void restartEmpty(SimulatedDataServer replica) {
    replica.kill();
    replica.restart(StartupData.EMPTY);
    world.run(10_000);
  }

  @Test
  void aMasterWithAllItsDataGoesOn() {
    restartInPause(StartupData.DATA, 5_000);
    world.run(70_000);

    assertThat(master.roleChanges).isZero();
    assertThat(world.servers()).allMatch(server -> server == master || server.isLinked());
  }

  @ParameterizedTest
  @CsvSource({"100, 0", "100, 2000", "5000, 0", "5000, 2000"})
  void aMasterOnABackupStaysIfTheOperatorKeepsIt(long downMillis, long resumedAfterMillis) {
    restartInPause(StartupData.OLD, downMillis);
    assertThat(master.data().writes()).isLessThan(world.data(2).data().writes());

    world.supervisor(1).ask(id -> new Event.KeepCopy(id, MASTER, master.address), reply -> {});
    world.run(resumedAfterMillis);
    pauseFor(0);
    world.run(20_000);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(world.servers())
        .allMatch(server -> server == master || (server.promotions == 0 && server.isLinked()));
  }

  @Test
  void aMasterThatComesBackEmptyIsReplacedAfterThePause() {
    pauseFor(600_000);
    world.run(500);
    restartMaster(StartupData.EMPTY, 100);
    world.run(2_000);
    pauseFor(0);

    world.runUntil("a replica takes over", () -> !master.isMaster(), 5_000);
  }

  @Test
  void aDetachedReplicaReplacesAMasterThatTheRestoreLeftEmpty() {
    pauseFor(600_000);
    world.run(500);
    SimulatedDataServer detached = world.data(2);
    detached.replicaOf(Optional.empty());
    long writes = detached.data().writes();
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(3_000);
    world.data(3).kill();
    world.data(3).restart(StartupData.EMPTY);

    pauseFor(0);
    world.run(30_000);

    assertThat(world.allAgreeOn(detached)).isTrue();
    assertThat(world.servers()).allMatch(server -> server.data().writes() >= writes);
  }

  @Test
  void aPauseThatIsSavedSlowlyIsNotReportedAsFailed() {
    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).delayDisk(60_000);
    world
        .supervisor(1)
        .ask(id -> new Event.PauseFailovers(id, MASTER, 600_000, 0, 0, ""), replies::add);
    world.run(2_500);
    assertThat(replies).as("the save is still under way").isEmpty();

    world.run(120_000);
    assertThat(replies).singleElement().isNotInstanceOf(EngineReply.Refused.class);
  }

  @Test
  void staleRestartAfterThePauseTriggersAFailover() {
    pauseFor(600_000);
    world.run(500);
    pauseFor(0);
    world.run(100);
    restartMaster(StartupData.OLD, 100);

    world.runUntil("a replica takes over", () -> !master.isMaster(), 5_000);
  }

  @Test
  void aDetachedReplicaIsReattachedOnlyWhenThePauseEnds() {
    pauseFor(600_000);
    world.run(500);
    world.data(2).replicaOf(Optional.empty());
    world.data(3).replicaOf(Optional.of(world.data(2).address));
    world.run(60_000);
    assertThat(world.data(2).roleChanges + world.data(3).roleChanges).isZero();

    pauseFor(0);
    world.run(20_000);
    assertThat(world.data(2).follows()).contains(master.address);
    assertThat(world.data(3).follows()).contains(master.address);
  }

  @Test
  void aFailoverDuringThePauseDemotesTheOldMasterButSparesTheDetachedReplica() {
    pauseFor(600_000);
    world.run(500);
    world.data(3).replicaOf(Optional.empty());
    world.run(11_000);
    master.kill();
    world.run(3_000);
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
    world.runUntil("the failover ends", () -> world.allAgreeOn(world.data(2)), 5_000);
    master.restart();
    world.run(30_000);

    assertThat(master.follows()).contains(world.data(2).address);
    assertThat(world.data(3).roleChanges).isZero();
  }

  @Test
  void aLosslessGroupSparesADetachedReplicaUnlessWritesNeedIt() {
    LosslessGroup group = LosslessGroup.of(3).start();
    group
        .world
        .supervisor(1)
        .ask(id -> new Event.PauseFailovers(id, MASTER, 600_000, 0, 0, ""), reply -> {});
    group.world.run(500);
    group.server(3).replicaOf(Optional.empty());
    group.world.run(30_000);
    assertThat(group.server(3).isMaster()).isTrue();

    group.server(2).kill();
    group.world.runUntil("it is reattached", group.server(3)::isLinked, 15_000);
  }
}
