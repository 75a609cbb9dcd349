package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wrong choice of the master costs time, but not the better copy. */
final class BetterCopyTest extends StockScenario {

  private static final long WAIT_MILLIS = DELAY_MILLIS + 5 * FAILOVER_MILLIS;

  /** A write that only the master and the replicas that stayed in sync have. */
  private int lateWrite;

  private void startWithAppendOnlyFiles(int replicas) {
    start(replicas, SETTINGS);
    world.servers().forEach(server -> server.isAppendOnly = true);
  }

  /** These hosts go down, the group goes on for a while, and then the power fails. */
  private void cutPowerLongAfter(SimulatedHost... early) {
    List.of(early).forEach(SimulatedHost::kill);
    world.run(30_000);
    lateWrite = world.writes() - 1;
    world.run(10_000);
    world.servers().stream().filter(SimulatedHost::isRunning).forEach(SimulatedHost::kill);
    world.supervisors().stream().filter(SimulatedHost::isRunning).forEach(SimulatedHost::kill);
  }

  private void assertIsSpared(SimulatedDataServer node) {
    assertThat(node.data().contains(lateWrite)).isTrue();
    assertThat(node.write(world.newWrite())).isNotEqualTo(SimulatedDataServer.WriteResult.TAKEN);
    assertThat(world.supervisor(2).master(MASTER).leftAlone())
        .containsEntry(node.address, LeftAlone.ONLY_COPY);
  }

  @Test
  void aReplicaThatOnceSkippedACommandWinsAgainstOneThatIsBehind() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.data(2).hasSkippedCommands = true;
    world.network.cut(master, world.data(3));
    world.run(5_000);
    int write = world.writes() - 1;

    master.kill();
    world.run(20_000);

    assertThat(List.of(world.data(2), world.data(3))).allMatch(r -> r.data().contains(write));
  }

  /** The stale replica's own supervisor still has it on record as current. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void afterAPowerCutTheReplicaThatWasCurrentWinsAndTheMasterRejoins(int stale) {
    startWithAppendOnlyFiles(2);
    SimulatedDataServer current = world.data(5 - stale);
    cutPowerLongAfter(world.data(stale), world.supervisor(stale));

    List.of(world.data(2), world.data(3), world.supervisor(2), world.supervisor(3))
        .forEach(SimulatedHost::restart);
    awaitMaster(current, WAIT_MILLIS);
    world.data(1).restart();

    world.runUntil("the former master replicates", world.data(1)::isLinked, 20_000);
    assertThat(world.servers()).allMatch(server -> server.data().contains(lateWrite));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aStaleReplicaTakesOverButErasesNoCopyThatReturns(int staleSupervisor) {
    startWithAppendOnlyFiles(2);
    cutPowerLongAfter(world.data(2), world.supervisor(staleSupervisor));
    world.data(2).restart();
    world.supervisors().forEach(SimulatedHost::restart);
    awaitMaster(world.data(2), WAIT_MILLIS);
    world.run(5_000);
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);

    world.data(1).restart();
    world.data(3).restart();
    world.run(240_000);

    assertIsSpared(world.data(1));
    assertIsSpared(world.data(3));
  }

  @Test
  void aCopyStaysSparedThroughTheNextFailover() {
    startWithAppendOnlyFiles(2);
    cutPowerLongAfter(world.data(2), world.data(3));
    world.data(2).restart();
    world.supervisors().forEach(SimulatedHost::restart);
    awaitMaster(world.data(2), WAIT_MILLIS);
    world.data(3).restart(StartupData.EMPTY);
    world.runUntil("the empty replica has synchronized", world.data(3)::isLinked, 240_000);
    world.run(12_000);
    world.data(2).kill();
    awaitMaster(world.data(3), WAIT_MILLIS);

    world.data(1).restart();
    world.run(30_000);

    assertIsSpared(world.data(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void afterAnOrdinaryCrashTheMasterRejoinsFromItsAppendOnlyFile(int replicas) {
    startWithAppendOnlyFiles(replicas);
    world.data(1).kill();
    awaitAnotherMaster(FAILOVER_MILLIS);
    world.run(30_000);
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);

    world.data(1).restart();

    world.runUntil("the former master replicates", world.data(1)::isLinked, 20_000);
  }

  @Test
  void aReplicaThatIsDownIsSparedAsSoonAsTheMasterRestartsWithLess() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.data(2).kill();
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(3_000);

    assertThat(world.supervisor(1).master(MASTER).leftAlone()).containsKey(world.data(2).address);
  }

  @Test
  void aMasterThatRestartsEmptyRejoinsAlthoughItsReplicasHaveRestartedToo() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.servers().forEach(server -> server.syncDelayMillis = 5_000);
    Dataset snapshot = master.data().copy();
    world.run(30_000);
    world.servers().forEach(SimulatedHost::kill);
    world.servers().forEach(server -> server.replaceFile(snapshot));
    master.restart(StartupData.EMPTY);
    master.write(world.newWrite());
    world.run(4_000);
    world.data(2).restart(StartupData.OLD);
    world.data(3).restart(StartupData.OLD);

    awaitAnotherMaster(WAIT_MILLIS);

    world.runUntil("the former master replicates", master::isLinked, 30_000);
  }

  @Test
  void aSparedMasterThatReturnsEmptyRejoinsAlthoughAClientWritesToItFirst() {
    SimulatedDataServer successor = cacheThatRestartedEmpty(SETTINGS);
    SimulatedDataServer former = world.data(1);
    awaitMaster(successor, WAIT_MILLIS);

    former.restart(StartupData.EMPTY);
    former.write(world.newWrite());

    world.runUntil("the former master replicates", former::isLinked, 20_000);
  }

  @Test
  void afterAPowerCutAMastersOlderSnapshotErasesNoReplica() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.servers().forEach(server -> server.syncDelayMillis = 5_000);
    Dataset snapshot = master.data().copy();
    cutPowerLongAfter();
    master.replaceFile(snapshot);

    master.restart(StartupData.OLD);
    List.of(world.data(2), world.data(3)).forEach(SimulatedHost::restart);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(60_000);

    assertThat(world.servers()).allMatch(server -> server.data().contains(lateWrite));
  }

  /** The former master wakes up, and still lists its successor as a replica. */
  @Test
  void aMastersOutdatedListOfReplicasMakesNoCopyCurrent() {
    SimulatedDataServer former = start(1, SETTINGS);
    SimulatedDataServer successor = world.data(2);
    former.pause();
    awaitMaster(successor, WAIT_MILLIS);
    world.run(10_000);
    lateWrite = world.writes() - 1;
    world.run(30_000);
    successor.powerOff();
    former.resume();
    awaitMaster(former, WAIT_MILLIS);
    world.run(1_000);

    successor.restart();
    world.run(30_000);

    assertIsSpared(successor);
  }

  @Test
  void aWorkingMasterStaysIfOnlyAnIncompleteReplicaCatchesUp() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.data(2).hasSkippedCommands = true;
    world.run(11_000);
    world.network.cut(master, world.data(3));
    world.run(1_000);

    force();
    world.run(20_000);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  @Test
  void aSupervisorThatMissedAFailoverErasesNothingOnItsOwn() {
    startWithAppendOnlyFiles(2);
    world.data(2).setPriority(1);
    cutPowerLongAfter(world.data(1), world.supervisor(1));

    List.of(world.data(1), world.supervisor(1), world.data(3)).forEach(SimulatedHost::restart);
    world.run(240_000);

    assertThat(world.data(3).data().contains(lateWrite)).isTrue();
  }

  @Test
  void anUnrelatedServerThatTakesOverErasesNoCopy() {
    SimulatedDataServer master = start(1, SETTINGS.withMaxFailoverDelayMillis(0));
    master.isAppendOnly = true;
    lateWrite = world.writes() - 5;
    world.supervisors().forEach(SimulatedHost::kill);
    world.data(2).kill();
    world.data(2).giveAddressAway(false);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(1_000);
    master.kill();
    awaitMaster(world.data(2), WAIT_MILLIS);

    master.restart();
    world.run(30_000);

    assertIsSpared(master);
  }

  @Test
  void aFailoverThatIsForcedRightAfterAStartUsesThePeersRecord() {
    start(2, SETTINGS.withDownAfterMillis(5_000));
    world.servers().forEach(server -> server.isAppendOnly = true);
    world.data(3).setPriority(0);
    world.data(2).kill();
    world.supervisor(1).kill();
    world.run(30_000);
    lateWrite = world.writes() - 1;
    world.run(10_000);
    world.data(1).kill();
    world.data(2).restart();
    world.supervisor(1).restart();
    world.run(1_000);

    force();
    world.run(30_000);

    assertIsSpared(world.data(3));
  }

  @Test
  void aSavedRecordDoesNotVouchForAnotherServerAtThatAddress() {
    SimulatedDataServer master = start(2, SETTINGS);
    lateWrite = world.writes() - 5;
    world.supervisors().forEach(SimulatedHost::kill);
    world.data(2).kill();
    world.data(2).giveAddressAway(true);
    master.kill();
    world.run(60_000);

    world.supervisors().forEach(SimulatedHost::restart);
    awaitMaster(world.data(2), WAIT_MILLIS);
    world.run(30_000);

    assertIsSpared(world.data(3));
  }

  /** The moments cover each order of the master's and the replica's INFO replies. */
  @Test
  void aMasterThatIsReplacedRightAfterAFullSyncRejoins() {
    for (int moment = 0; moment < 1_000; moment += 200) {
      SimulatedDataServer master =
          start(1, SETTINGS.withFailsOverAtOnce(true).withWriteSafety(WriteSafety.GUARDED));
      SimulatedDataServer replica = world.data(2);
      replica.kill();
      master.syncDelayMillis = 5_000;
      replica.streamDelayMillis = 2_000;
      world.run(3_000 + moment);
      replica.restart(StartupData.EMPTY);
      world.runUntil("the replica has synchronized", replica::isLinked, 20_000);
      master.addKeys(3);
      world.run(moment);

      force();
      awaitMaster(replica, WAIT_MILLIS);

      world.runUntil("the former master replicates", master::isLinked, 30_000);
    }
  }

  @Test
  void aMasterThatWasPartitionedWithASupervisorRejoins() {
    SimulatedDataServer master = start(2, SETTINGS);
    List<SimulatedHost> minority = List.of(master, world.supervisor(1));
    for (SimulatedHost other : world.allHosts()) {
      if (!minority.contains(other)) {
        minority.forEach(host -> world.network.cut(host, other));
      }
    }
    world.run(60_000);

    world.network.heal();

    world.runUntil("the former master replicates", master::isLinked, 20_000);
  }

  @Test
  void aStandaloneServerAtAReplicasAddressKeepsItsKeys() {
    start(2, SETTINGS);
    SimulatedDataServer tenant = world.data(3);
    tenant.kill();
    world.run(5_000);

    tenant.giveAddressAway(true);
    world.run(60_000);

    assertThat(tenant.isMaster()).isTrue();
    assertThat(tenant.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);
  }
}
