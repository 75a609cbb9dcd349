package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master that answers is replaced only on proof that it has lost data. */
final class AnsweringMasterTest extends StockScenario {

  @Test
  void aMasterWhoseKeysExpiredDuringItsRestartStays() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.isAppendOnly = true;
    master.addExpiringKeys(5_000);
    world.run(11_000);
    cutReplicas();
    master.kill();
    master.restart();
    master.expire(5_000);
    world.run(10_000);

    assertThat(events()).noneMatch(e -> e.startsWith("+sdown master"));
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, true"})
  void replicasThatRestartedWithTheirFilesReplaceAMasterThatLostItsDisk(
      boolean isAppendOnly, boolean supervisorsRestart) {
    SimulatedDataServer master = start(2, SETTINGS);
    long keys = master.data().keys();
    world.servers().forEach(server -> server.isAppendOnly = isAppendOnly);
    world.servers().forEach(SimulatedHost::kill);
    if (supervisorsRestart) {
      world.supervisors().forEach(SimulatedHost::kill);
      world.supervisors().forEach(SimulatedHost::restart);
    }
    cutReplicas();
    world.run(3_000);
    world.servers().stream().skip(1).forEach(SimulatedDataServer::restart);
    master.restart(StartupData.EMPTY);

    awaitAnotherMaster(FAILOVER_MILLIS);
    world.network.heal();
    world.run(10_000);
    assertThat(world.servers()).allMatch(server -> server.data().keys() >= keys);
  }

  @Test
  void aMasterThatLostItsDataAcknowledgesNothingWhileTheLeaderIsSlow() {
    SimulatedDataServer master = start(2, SETTINGS);
    cutReplicas();
    world.supervisors().forEach(s -> s.delayDisk(500));
    master.kill();
    master.restart(StartupData.EMPTY);
    world.runUntil(
        "it is marked as down", () -> world.supervisor(1).master(MASTER).node().isDown(), 1_000);
    world.run(10);

    assertThat(master.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.WAITS);
    awaitAnotherMaster(5_000);
  }

  @Test
  void aMasterThatStaysIsResumedEvenIfAnElectionIsStillOpen() {
    SimulatedDataServer master = start(2, SETTINGS.withMaxFailoverDelayMillis(0));
    cutReplicas();
    world.supervisors().forEach(s -> s.failDisk(true));
    master.kill();
    master.restart(StartupData.EMPTY);
    world.runUntil(
        "all are candidates",
        () -> world.supervisors().stream().allMatch(s -> s.isFailingOver(MASTER)),
        3_000);

    world.network.heal();
    world.runUntil(
        "it is up",
        () -> world.supervisors().stream().noneMatch(s -> s.master(MASTER).node().isDown()),
        5_000);
    world.run(50);

    assertThat(master.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);
  }
}
