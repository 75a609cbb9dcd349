package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.config.StateChanges;
import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the saved record of the copies says, and what restarted supervisors do with it. */
final class SavedRecordTest extends StockScenario {

  @Test
  void aSnapshotWithoutAPositionIsOlderThanTheReplicas() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.servers().forEach(server -> server.syncDelayMillis = 5_000);
    Dataset snapshot = master.data().withoutHistory(world.newId());
    world.run(10_000);
    int write = world.writes() - 5;
    world.supervisors().forEach(SimulatedHost::kill);
    master.kill();
    master.replaceFile(snapshot);

    master.restart(StartupData.OLD);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(30_000);

    assertThat(world.servers()).allMatch(server -> server.data().contains(write));
  }

  @Test
  void aFormerMasterIsSparedBesideASnapshotFromBeforeItsFailover() {
    SimulatedDataServer former = start(1, SETTINGS);
    SimulatedDataServer successor = world.data(2);
    Dataset snapshot = successor.data().copy();
    world.run(20_000);
    int write = world.writes() - 5;
    former.kill();
    awaitMaster(successor, FAILOVER_MILLIS);
    world.run(5_000);
    world.supervisors().forEach(SimulatedHost::kill);
    successor.kill();
    successor.replaceFile(snapshot);
    successor.restart(StartupData.OLD);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(90_000);

    former.restart();
    world.run(30_000);

    assertThat(former.data().contains(write)).isTrue();
    assertThat(world.supervisor(1).master(MASTER).leftAlone()).containsKey(former.address);
  }

  @Test
  void theLagOfAReplicaCountsTowardItsTimeOutOfSync() {
    start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    world.supervisors().forEach(s -> s.tune(Map.of(TunablePeriod.INFO_PERIOD, 1_000L)));
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    replica.streamDelayMillis = 4_000;
    world.run(20_000);
    assertThat(savedStateOf(replica)).isEqualTo(CopyState.CURRENT);

    replica.kill();
    world.run(6_000);

    assertThat(savedStateOf(replica)).isEqualTo(CopyState.COVERED);
  }

  @Test
  void aRestartedReplicaDoesNotOutrankOneThatStillReceivesWrites() {
    SimulatedDataServer master =
        start(2, SETTINGS.withDownAfterMillis(3_000).withMaxFailoverDelayMillis(0));
    world.servers().forEach(server -> server.isAppendOnly = true);
    SimulatedDataServer restarted = world.data(2);
    SimulatedDataServer linked = world.data(3);
    world.network.cut(master, linked);
    world.run(20_000);
    assertThat(savedStateOf(linked)).isEqualTo(CopyState.COVERED);

    world.supervisors().forEach(supervisor -> world.network.cut(master, supervisor));
    world.network.cut(master, restarted);
    restarted.kill();
    restarted.restart();
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    world.network.restore(master, linked);

    awaitAnotherMaster(10_000);
    assertThat(linked.isMaster()).isTrue();
  }

  @Test
  void aReplicaThatHasCaughtUpIsSparedDespiteTheRecordOfASupervisorThatWasAway() {
    SimulatedDataServer master = start(2, SETTINGS.withMaxFailoverDelayMillis(0));
    world.servers().forEach(server -> server.isAppendOnly = true);
    SimulatedDataServer caughtUp = world.data(2);
    SimulatedDataServer reloaded = world.data(3);
    caughtUp.kill();
    world.supervisor(2).kill();
    world.run(20_000);
    reloaded.kill();
    world.supervisor(3).kill();
    world.supervisor(1).kill();
    caughtUp.restart();
    world.run(3_000);
    int write = world.writes() - 5;
    assertThat(caughtUp.data().contains(write)).isTrue();

    master.kill();
    reloaded.restart();
    world.supervisor(2).restart();
    world.supervisor(3).restart();
    awaitAnotherMaster(10_000);
    world.run(30_000);

    assertThat(caughtUp.data().contains(write)).isTrue();
  }

  private CopyState savedStateOf(SimulatedDataServer node) {
    DurableState.Primary saved = world.supervisor(1).disk().primaries().getFirst();
    return requireNonNull(saved.copies().get(node.address)).state();
  }

  @Test
  void aCleanRestartOfAllNeedsNoOperator() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.supervisors().forEach(SimulatedHost::kill);
    world.servers().forEach(SimulatedHost::kill);
    master.restart();
    world.data(2).restart();
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(90_000);

    world.data(3).forgetMaster();
    world.data(3).restart();
    world.run(30_000);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(world.data(3).follows()).contains(master.address);
  }

  @Test
  void aSupervisorThatWasAwayErasesNothingForTheStaleNodeInItsLine() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.servers().forEach(server -> server.isAppendOnly = true);
    SimulatedDataServer stale = world.data(2);
    SimulatedSupervisor away = world.supervisor(2);
    stale.kill();
    away.kill();
    world.run(30_000);
    int write = world.writes() - 5;
    world.supervisors().forEach(SimulatedHost::kill);
    master.kill();
    stale.restart();
    stale.replicaOf(Optional.empty());

    LineChange line = new LineChange(LineChange.Stage.OPEN, stale.address);
    away.restartWith(StateChanges.changeLine(away.disk(), MASTER, line));
    world.run(500);
    world.supervisor(3).restart();
    world.run(30_000);

    assertThat(world.data(3).data().contains(write)).isTrue();
  }
}
