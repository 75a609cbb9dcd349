package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.stock.Obstacle;
import io.sentinelha.testkit.Computes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Append-only files that are incomplete or have no keys, in a lossless group of Redis servers. */
@Computes
final class StockFilesTest {

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @Test
  void allServersCrashSoonAfterAFullSyncAndAFailover() {
    syncFully(second);
    syncFully(third);
    group.writes.writeUntilAcknowledged(first);
    first.kill();
    group.writeEverywhere(5_000);
    second.kill();
    third.kill();

    group.assertRecovers();
  }

  @Test
  void theFailoverFollowsTheEndOfTheRewrite() {
    syncFully(second);
    group.writeWithout(first, third);
    first.kill();
    first.restart(StartupData.OLD);

    world.runUntil("the replica takes over", second::isMaster, 22_000);
    group.assertRecovers();
  }

  @Test
  void aSwitchoverPassesOverAnIncompleteFile() {
    second.setPriority(1);
    syncFully(second);

    assertThat(group.switchOver(Optional.of(second)).toString()).contains("append-only file");
    assertThat(third.isLinked()).isTrue();
    assertThat(group.switchOver(Optional.empty())).isEqualTo(EngineReply.OK);
    assertThat(third.isMaster()).isTrue();
  }

  @Test
  void anOrdinaryRewriteDelaysNoFailover() {
    for (SimulatedDataServer server : world.servers()) {
      server.aof.rewriteMillis = 60_000;
      server.aof.rewrite(world.scheduler.now());
    }
    first.kill();
    first.restart();

    world.runUntil("a replica takes over", () -> second.isMaster() || third.isMaster(), 500);
  }

  @Test
  void deletedKeysDoNotReturnFromALaggingReplica() {
    group.writeWithout(first, third);
    first.append(Dataset.FLUSH);
    world.run(20);
    world.servers().forEach(SimulatedHost::kill);

    group.assertRecovers();
  }

  @Test
  void aMasterThatDeletesItsKeysIsNotTakenForANewDisk() {
    second.kill();
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedSupervisor::restart);
    world.run(500);
    group.writes.writeUntilAcknowledged(first);
    world.network.cut(first, second);
    world.network.cut(first, third);
    first.append(Dataset.FLUSH);
    second.restart();
    world.run(5_000);

    assertThat(second.promotions).isZero();
  }

  @Test
  void aFileWithoutKeysOrWritesLeavesTheChoiceToTheOperator() {
    world.servers().forEach(SimulatedHost::kill);
    first.restart(StartupData.EMPTY);
    first.kill();
    world.servers().forEach(SimulatedHost::restart);
    group.writes.assertNoneIsAcknowledgedFor(5_000);

    group.keep(second);
    group.writes.assertAllSurvive();
  }

  @Test
  void aNewDiskIsNotTakenForDeletedKeys() {
    world.servers().forEach(SimulatedHost::kill);
    List.of(first, third).forEach(server -> server.restart(StartupData.EMPTY));
    group.assertRecovers();
  }

  @Test
  void theFileWithMoreKeysDoesNotEraseTheOneWithTheLastWrites() {
    first.addExpiringKeys(50);
    world.run(1_000);
    third.kill();
    first.expire(50);
    group.writes.writeUntilAcknowledged(first);
    List.of(first, second).forEach(SimulatedHost::kill);
    first.restart(StartupData.EMPTY);
    List.of(second, third).forEach(SimulatedHost::restart);

    group.writes.assertNoneIsAcknowledgedFor(15_000);
    group.writes.assertAllAreOn(second);
    assertThat(group.obstacle()).contains(Obstacle.COPIES_UNORDERED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aForcedFailoverDoesNotGuessBetweenCopies(boolean hasKeptRunning) {
    onlySecondHasTheLastWrite(hasKeptRunning);
    assertThat(group.stock().outage().orElseThrow().keptByForce()).isEmpty();

    assertThat(
            WhatIf.of(world.supervisor(1).view(), MASTER, world.scheduler.now())
                .orElseThrow()
                .replicas())
        .extracting(Forecast.ReplicaForecast::reason)
        .containsOnly("not shown to have every acknowledged write");

    group.forceFailover();
    group.writes.assertNoneIsAcknowledgedFor(11_000);
    group.writes.assertAllAreOn(second);
    group.keep(second);

    group.writes.assertAllSurvive();
    assertThat(group.events()).doesNotContain("+slave-copies");
  }

  @Test
  void aForcedFailoverDoesNotPromoteANewDiskOverReplicasOfPriorityZero() {
    world.servers().forEach(SimulatedHost::kill);
    first.restart(StartupData.EMPTY);
    for (SimulatedDataServer replica : List.of(second, third)) {
      replica.restart();
      replica.setPriority(0);
    }
    group.writes.assertNoneIsAcknowledgedFor(11_000);

    group.forceFailover();
    group.writes.assertNoneIsAcknowledgedFor(5_000);
    group.writes.assertAllAreOn(third);

    // With one copy left, there is nothing to choose.
    third.kill();
    world.run(3_000);
    group.forceFailover();
    group.awaitEvent("+slave-copies");
    world.run(10_000);
    group.writes.assertAllAreOn(second);

    group.keep(second);
    group.writes.writeUntilAcknowledged(second);
    group.writes.assertAllAreOn(second);
  }

  /** The third has more keys, the second has restarted, and the first has lost its disk. */
  private void onlySecondHasTheLastWrite(boolean doesThirdKeepRunning) {
    first.addExpiringKeys(50);
    world.run(1_000);
    world.network.cut(first, third);
    first.expire(50);
    group.writes.writeUntilAcknowledged(first);
    List<SimulatedDataServer> replicas =
        doesThirdKeepRunning ? List.of(second) : List.of(second, third);
    first.kill();
    replicas.forEach(SimulatedHost::kill);
    world.network.heal();
    first.restart(StartupData.EMPTY);
    replicas.forEach(SimulatedHost::restart);
    group.writes.assertNoneIsAcknowledgedFor(5_000);
    assertThat(group.obstacle()).contains(Obstacle.COPIES_UNORDERED);
  }

  @Test
  void aWitnessThatMayNotBePromotedPassesOnItsWrites() {
    second.setPriority(0);
    world.run(11_000);
    group.writeWithout(first, third);
    first.kill();
    first.restart(StartupData.OLD);
    group.assertRecovers();
    assertThat(second.isMaster()).isFalse();
    assertThat(group.events()).contains("+slave-copies");
  }

  @Test
  void aLongCopyIsNotInterrupted() {
    List.of(second, third).forEach(replica -> replica.setPriority(0));
    world.run(11_000);
    world.configureReplication(60_000, 1, 1_000);
    first.fetchMillis = 30_000;
    first.kill();
    first.restart(StartupData.EMPTY);
    world.runUntil("the master has its role again", first::isMaster, 50_000);
    group.writes.assertAllAreOn(first);
    assertThat(group.events()).containsOnlyOnce("+slave-copies");
  }

  @Test
  void aReplicaThatLacksOnlyUnconfirmedWritesOutranksAnOldFile() {
    stopThirdWithKeysThatExpire();
    world.network.cut(first, second);
    group.writeEverywhere(1_200);
    first.kill();
    first.restart(StartupData.EMPTY);

    group.assertRecovers();
  }

  @Test
  void aFileOfUnknownAgeDoesNotEraseTheReplicaThatKeptRunning() {
    first.refusesClientList = true; // So the stopped replica stays a member.
    stopThirdWithKeysThatExpire();
    first.kill();
    world.supervisors().forEach(SimulatedHost::kill);
    first.restart(StartupData.EMPTY);
    third.restart();
    world.supervisors().forEach(SimulatedHost::restart);
    group.writes.assertNoneIsAcknowledgedFor(10_000);

    group.keep(second);

    group.writes.assertAllSurvive();
  }

  @Test
  void aReplicaWithDeletedKeysGetsItsRoleBack() {
    stopThirdWithKeysThatExpire();
    first.append(Dataset.FLUSH);
    world.run(20);
    first.kill();
    first.restart(StartupData.EMPTY);
    world.run(1_000);

    group.assertRecovers();
  }

  @Test
  void aForcedFailoverToAnIncompleteFileIsCalledUnsafe() {
    third.setPriority(0);
    world.run(11_000);
    syncFully(second);

    group.forceFailover();
    group.awaitEvent("+promoted-slave");

    assertThat(group.events()).contains("+failover-unsafe");
  }

  private void stopThirdWithKeysThatExpire() {
    first.addExpiringKeys(50);
    world.run(1_000);
    third.kill();
    world.run(10_000);
    first.expire(50);
    group.writeEverywhere(1_000);
    world.run(2_000);
  }

  private void syncFully(SimulatedDataServer replica) {
    replica.aof.rewriteMillis = 20_000;
    replica.kill();
    replica.restart();
    world.runUntil("it has synced", replica::isLinked, 8_000);
    world.run(1_100);
  }
}
