package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.report.StatusJson;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts in a lossless group of Redis servers. */
final class StockRestartTest {

  private final LosslessGroup group = LosslessGroup.of(3);
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  private void start(String persistence) {
    for (SimulatedDataServer server : world.servers()) {
      server.isAlwaysRedis = true;
      server.startsWithoutRole = true;
      server.isAppendOnly = !persistence.equals("snapshot");
      server.syncsEveryWrite = persistence.equals("always");
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    for (int i = 0; i < 10; i++) {
      group.writes.writeUntilAcknowledged(first);
    }
    world.scheduler.runUntil(16_000); // The servers have just saved, and do so every 5 s.
  }

  private static void restart(SimulatedDataServer server, StartupData with) {
    server.kill();
    server.restart(with);
  }

  private void assertWaits() {
    group.writes.assertNoneIsAcknowledgedFor(15_000);
    assertThat(world.servers()).allMatch(server -> server.promotions == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "everysec"})
  void aMasterThatRestartsIsReplacedBeforeDownAfter(String persistence) {
    start(persistence);
    group.writeWithout(first, third);
    restart(first, StartupData.OLD);

    world.runUntil("a replica takes over", () -> second.isMaster() && third.isLinked(), 900);
    group.assertRecovers();
  }

  @ParameterizedTest
  @CsvSource({
    "always,EMPTY,true",
    "always,OLD,true",
    "snapshot,OLD,true",
    "always,EMPTY,false",
    "everysec,OLD,false",
    "snapshot,OLD,false"
  })
  void theOnlyCopyOutlastsTheWaitForAStoppedReplica(
      String persistence, String data, boolean startWithRole) {
    start(persistence);
    world.servers().forEach(server -> server.startsWithoutRole = !startWithRole);
    third.kill();
    world.run(10_000);
    group.writes.writeUntilAcknowledged(first);
    first.kill();
    world.run(3_000);
    first.restart(StartupData.valueOf(data));

    assertWaits();
    group.assertRecovers();
  }

  @Test
  void aReplicaIsNoWitnessUntilItsPartialSyncHasCaughtUp() {
    start("snapshot");
    group.writeWithout(first, third);
    second.streamDelayMillis = 60_000;
    restart(second, StartupData.OLD);
    world.runUntil("its link is up", second::isLinked, 5_000);
    world.run(1_100);
    world.isolate(first);

    assertWaits();
    second.streamDelayMillis = 0;
    group.assertRecovers();
  }

  @Test
  void aReplicaThatHasCaughtUpIsAWitnessAgain() {
    start("snapshot");
    restart(second, StartupData.OLD);
    world.runUntil("its link is up", second::isLinked, 5_000);
    first.kill();

    group.awaitEvent("+switch-master");
    group.assertRecovers();
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "everysec", "always"})
  void everythingRestartsWithItsDisk(String persistence) {
    start(persistence);
    group.writeWithout(first, third);
    world.allHosts().forEach(SimulatedHost::powerOff);

    group.assertRecovers();
  }

  @Test
  void aCompleteFileIsPreferredToAWitnessThatMayLag() {
    start("always");
    group.writeWithout(first, third);
    restart(first, StartupData.DATA);
    restart(second, StartupData.DATA);

    group.assertRecovers();
  }

  @Test
  void aWitnessIsPreferredToAFileThatMayBeShort() {
    start("everysec");
    group.writes.writeUntilAcknowledged(first);
    restart(first, StartupData.OLD);
    restart(second, StartupData.OLD);

    group.assertRecovers();
  }

  @Test
  void emptyServersWithoutRolesFormAGroup() {
    start("everysec");
    world.allHosts().forEach(SimulatedHost::kill);
    world.servers().forEach(server -> server.restart(StartupData.EMPTY));
    world.supervisors().forEach(SimulatedHost::restart);

    new AcknowledgedWrites(world).assertAllSurvive();
    assertThat(first.isMaster()).isTrue();
  }

  @Test
  void aSwitchoverNeedsOnlyTheMasterAndItsTarget() {
    start("everysec");
    third.kill();
    world.run(3_000);

    assertThat(group.switchOver(Optional.of(second))).isEqualTo(EngineReply.OK);
    group.writes.writeUntilAcknowledged(second);
    group.assertRecovers();
  }

  @Test
  void statusNamesTheAwaitedServerAndAnOperatorCanEndTheWait() {
    start("everysec");
    third.kill();
    restart(first, StartupData.EMPTY);
    assertWaits();

    SimulatedSupervisor supervisor = world.supervisor(1);
    assertThat(StatusJson.of(HealthReport.of(supervisor.view(), supervisor.localNow()), "", 0))
        .contains("waits for " + third.address + ",", "left only on " + third.address);
    group.forceFailover();
    group.awaitEvent("+failover-unsafe");
    group.writes.writeUntilAcknowledged(second);
    group.writes.assertAllAreOn(second);
  }

  @Test
  void drawnFaultsLoseNoWrite() {
    assertThat(
            LongStream.rangeClosed(1, 60)
                .mapToObj(StockRun::of)
                .filter(run -> !run.hasPassed())
                .map(RunOutcome::message))
        .isEmpty();
  }
}
