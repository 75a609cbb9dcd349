package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.SkipMemory;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.stock.Obstacle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which errors on a replica are a gap in its data, and what ends one. */
final class StockGapsTest {

  /** A replica's INFO period, and a round of summaries. */
  private static final long NOTICED_MILLIS = 12_000;

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer master = group.server(1);
  private final SimulatedDataServer preferred = group.server(2);
  private final SimulatedDataServer other = group.server(3);

  StockGapsTest() {
    StockTruth.check(world, group.writes);
    world.servers().forEach(server -> server.stats.moduleVersion = "1");
    preferred.setPriority(1);
  }

  private void skipAWrite() {
    assertThat(preferred.data().skipLast(_ -> true)).isTrue();
    preferred.stats.commandSkipped();
    world.run(NOTICED_MILLIS);
  }

  private void restartSupervisors() {
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(3_000);
  }

  private void restartPreferred(StartupData with) {
    preferred.kill();
    preferred.restart(with);
    world.runUntil("it has a link", preferred::isLinked, 10_000);
    world.run(NOTICED_MILLIS);
  }

  private void assertSuccessorIs(SimulatedDataServer successor) {
    master.kill();
    master.restart(StartupData.EMPTY);
    world.runUntil(successor + " is the master", successor::isMaster, 10_000);
    group.writes.assertAllAreOn(successor);
  }

  @Test
  void aReplicaOfAReplicaWithAGapMayHaveCopiedIt() {
    skipAWrite();

    other.replicaOf(Optional.of(preferred.address));
    world.run(NOTICED_MILLIS);

    SkipMemory saved = world.supervisor(1).disk().primaries().getFirst().stock().skips();
    assertThat(saved.of(other.address)).get().matches(saved::showGap);
  }

  @Test
  void anEarlierFailureOfAModuleExcusesNoSkip() {
    master.stats.moduleCommandFailed(false);
    preferred.stats.moduleCommandFailed(false); // A client has sent it to the replica.
    world.run(2 * NOTICED_MILLIS);

    skipAWrite();

    assertSuccessorIs(other);
  }

  @Test
  void theReplicasOfARestartedMasterInheritNoErrorFromItsFile() {
    master.kill();
    master.restart();
    master.stats.commandSkipped();

    world.runUntil("a replica takes over", preferred::isMaster, 10_000);
    group.writes.assertAllAreOn(preferred);
  }

  @Test
  void anErrorThatTheMasterHasTooIsNoGap() {
    StockErrorFaults.failEverywhere(master);
    world.run(NOTICED_MILLIS);
    assertThat(group.status()).doesNotContain("replica-incomplete");
    assertThat(group.stock().inSync()).hasSize(3);

    master.stats.reset();
    restartSupervisors();
    StockErrorFaults.failEverywhere(master);
    assertSuccessorIs(preferred);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void errorsBeforeAFullSyncStayEndedWhenTheSupervisorsRestart(boolean skipsMeanwhile) {
    skipAWrite();
    preferred.replication().overflow();
    world.run(NOTICED_MILLIS);
    StockErrorFaults.failEverywhere(master);
    world.run(NOTICED_MILLIS);
    assertThat(group.stock().inSync()).hasSize(3);

    world.supervisors().forEach(SimulatedHost::kill);
    StockErrorFaults.failEverywhere(master);
    if (skipsMeanwhile) {
      preferred.stats.commandSkipped();
    }
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(NOTICED_MILLIS);

    assertThat(group.events().contains("+resync")).isEqualTo(skipsMeanwhile);
    assertThat(group.stock().inSync()).hasSize(3);
  }

  private void cutPower() {
    world.allHosts().forEach(SimulatedHost::kill);
    world.allHosts().forEach(SimulatedHost::restart);
  }

  @Test
  void aHarmlessErrorThatTheFilesRepeatAfterAPowerCutIsNoGap() {
    StockErrorFaults.failEverywhere(master);
    world.run(NOTICED_MILLIS);

    cutPower();

    assertThat(master.stats.unexpectedErrors()).isEqualTo(1);
    group.assertRecovers();
  }

  @Test
  void anyOtherErrorInTheFilesNeedsAnOperatorAfterAPowerCut() {
    cutPower();
    world.servers().forEach(server -> server.stats.commandSkipped());
    world.run(NOTICED_MILLIS);

    assertThat(group.obstacle()).contains(Obstacle.WRITES_SKIPPED);
  }

  @Test
  void theMastersErrorIsKnownBeforeAReplicaReportsIt() {
    StockErrorFaults.failEverywhere(master);
    world.run(1_200);

    assertSuccessorIs(preferred);
  }

  @Test
  void anErrorThatTheMasterWasNotSeenToHaveNeedsAnOperator() {
    List.of(preferred, other).forEach(replica -> replica.stats.moduleCommandFailed(true));
    master.kill();
    master.restart(StartupData.EMPTY);
    world.run(5_000);

    assertThat(group.obstacle()).contains(Obstacle.WRITES_SKIPPED);
  }

  @Test
  void aHarmlessErrorDoesNotExcuseASkippedCommand() {
    StockErrorFaults.failEverywhere(master);
    skipAWrite();

    assertSuccessorIs(other);
  }

  @Test
  void aGapOutlastsAResetAndARestartOfAllSupervisors() {
    skipAWrite();
    preferred.stats.reset();
    world.run(NOTICED_MILLIS);
    restartSupervisors();

    assertThat(group.status()).contains("replica-incomplete");
    assertSuccessorIs(other);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aLeaderThatHasMissedAGapLearnsOfItFromItsVoters(int absent) {
    world.supervisor(absent).kill();
    skipAWrite();
    preferred.stats.reset();
    world.supervisor(absent).restart();
    world.run(3_000);

    assertSuccessorIs(other);
  }

  @Test
  void aResetOnCompleteReplicasRaisesNothing() {
    StockErrorFaults.failEverywhere(master);
    world.run(NOTICED_MILLIS);
    world.servers().forEach(server -> server.stats.reset());
    world.run(NOTICED_MILLIS);

    assertThat(group.status()).doesNotContain("replica-incomplete");
    assertSuccessorIs(preferred);
  }

  @Test
  void aGapOutlastsARestartFromASnapshot() {
    preferred.isAppendOnly = false;
    skipAWrite();
    restartPreferred(StartupData.DATA);

    assertThat(preferred.data().hasGap()).isTrue();
    assertSuccessorIs(other);
  }

  @Test
  void aSnapshotFromBeforeTheFullSyncStillHasTheGap() {
    preferred.isAppendOnly = false;
    skipAWrite();
    Dataset withGap = preferred.data().copy();
    preferred.replication().overflow();
    world.run(NOTICED_MILLIS);
    preferred.kill();
    preferred.replaceFile(withGap);

    restartPreferred(StartupData.OLD);

    assertThat(preferred.data().hasGap()).isFalse();
    assertSuccessorIs(preferred);
  }

  @Test
  void aSnapshotFromBeforeAnEmptyStartStillHasTheGap() {
    preferred.isAppendOnly = false;
    skipAWrite();
    Dataset withGap = preferred.data().copy();
    restartPreferred(StartupData.EMPTY);

    preferred.kill();
    preferred.replaceFile(withGap);
    restartPreferred(StartupData.OLD);

    assertThat(preferred.data().hasGap()).isFalse();
    assertSuccessorIs(preferred);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failedCallsOfClientsExplainNoErrorAfterTheSupervisorsRestart(boolean skipsMeanwhile) {
    master.stats.moduleCommandFailed(false);
    preferred.stats.moduleCommandFailed(false);
    world.run(2 * NOTICED_MILLIS);

    world.supervisors().forEach(SimulatedHost::kill);
    if (skipsMeanwhile) {
      preferred.stats.commandSkipped();
    } else {
      StockErrorFaults.failEverywhere(master);
    }
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(NOTICED_MILLIS);

    assertThat(group.events().contains("+resync")).isEqualTo(skipsMeanwhile);
    assertThat(group.stock().inSync()).hasSize(3);
  }

  @Test
  void aReplicaWithErrorsOfUnknownAgeGetsOneFullSync() {
    world.supervisors().forEach(SimulatedHost::kill);
    preferred.kill();
    preferred.restart();
    preferred.stats.commandSkipped();
    preferred.replicaOf(Optional.of(master.address));
    world.run(NOTICED_MILLIS);

    world.supervisors().forEach(SimulatedHost::restart);
    world.run(3 * NOTICED_MILLIS);

    assertThat(group.events()).containsOnlyOnce("+resync");
    assertThat(group.stock().inSync()).hasSize(3);
    assertSuccessorIs(preferred);
  }

  @Test
  void aRestartFromAnAppendOnlyFileEndsAGapByItsFullSync() {
    skipAWrite();
    restartPreferred(StartupData.DATA);

    assertSuccessorIs(preferred);
  }

  @Test
  void aSupervisorThatHasMissedTheFullSyncLearnsOfItFromItsPeers() {
    preferred.isAppendOnly = false;
    skipAWrite();
    world.supervisor(1).kill();
    restartPreferred(StartupData.EMPTY);
    world.supervisor(1).restart();
    world.run(NOTICED_MILLIS);

    assertThat(group.stock().inSync()).hasSize(3);
    assertSuccessorIs(preferred);
  }
}
