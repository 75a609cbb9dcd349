package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.stock.Obstacle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Append-only files that a full sync has left incomplete, and that no server repairs by itself. */
final class StockFileRepairTest {

  private static final String NO_FSYNC = "no-appendfsync-on-rewrite";

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @Test
  void aReplicaWithAStoppedFileIsPassedOver() {
    second.setPriority(1);
    world.run(11_000);
    killMasterDuringLoadOf(second);

    world.runUntil("a replica takes over", () -> second.isMaster() || third.isMaster(), 10_000);

    assertThat(second.isMaster()).isFalse();
  }

  @Test
  void aStoppedFileIsStartedBeforeItsServerIsPromoted() {
    second.aof.rewriteMillis = 5_000;
    third.aof.rewriteMillis = 5_000;
    killMasterDuringLoadOf(second, third);

    world.runUntil("a replica takes over", () -> second.isMaster() || third.isMaster(), 15_000);
    group.writeEverywhere(1_000);
    List.of(second, third).forEach(SimulatedHost::kill);

    group.assertRecovers();
  }

  @Test
  void aStoppedFileIsStartedAfterAPartialSync() {
    second.aof.loadsWithoutDisk = true;
    second.aof.snapshotArrives(second.data(), world.scheduler.now());

    world.run(12_000);

    assertThat(second.aof.outdatedContent()).isEmpty();
  }

  @Test
  void aFileThatAnOperatorTurnsOffStaysOffAndIsNotAwaited() {
    List.of(second, third).forEach(replica -> replica.isAppendOnly = false);
    world.run(11_000);
    first.kill();

    world.runUntil("a replica takes over", () -> second.isMaster() || third.isMaster(), 3_000);
    assertThat(group.events()).doesNotContain("+aof-fix");
  }

  @Test
  void theWritesThatTheDualChannelLeftOutSurviveAPowerCut() {
    second.aof.hasDualChannel = true;
    restartAndSync(second);
    group.writes.writeUntilAcknowledged(first);
    world.run(4_000);
    assertThat(group.switchOver(Optional.of(second))).isEqualTo(EngineReply.OK);
    group.writes.writeUntilAcknowledged(second);
    world.servers().forEach(SimulatedHost::kill);

    group.assertRecovers();
  }

  @Test
  void oneLongRewriteServesAllSupervisorsAndIsNotRepeated() {
    second.aof.hasDualChannel = true;
    second.aof.rewriteMillis = 5_000;
    restartAndSync(second);

    group.writeEverywhere(30_000);

    assertThat(second.aof.outdatedContent()).isEmpty();
    assertThat(second.aof.state(world.scheduler.now()).rewrites()).isOne();
  }

  @Test
  void aServerThatRewritesItsFileGetsNoCommand() {
    restartAndSync(second);
    assertThat(group.switchOver(Optional.empty())).isEqualTo(EngineReply.OK);
    world.run(11_000);

    assertThat(group.events()).doesNotContain("+aof-fix");
  }

  @Test
  void aFileThatMayNotBeRewrittenIsNotAwaited() {
    for (SimulatedDataServer replica : List.of(second, third)) {
      replica.aof.hasDualChannel = true;
      replica.aof.refusesRewrite = true;
      restartAndSync(replica);
    }
    assertThat(group.status())
        .contains("not-in-effect", "cannot run BGREWRITEAOF on 10.0.0.2:6379, 10.0.0.3:6379");
    first.kill();

    world.runUntil("a replica takes over", () -> second.isMaster() || third.isMaster(), 3_000);
  }

  @Test
  void aFileIsNotTrustedIfConfigIsDenied() {
    first.config.isDenied = true;
    world.run(11_000);
    assertThat(group.status()).contains("not-in-effect", "cannot run CONFIG GET on 10.0.0.1:6379");
    group.writeWithout(first, third);
    List.of(first, second).forEach(SimulatedHost::kill);
    List.of(first, second).forEach(SimulatedHost::restart);

    group.writes.assertNoneIsAcknowledgedFor(5_000);
    assertThat(group.obstacle()).contains(Obstacle.COPIES_UNORDERED);
  }

  @Test
  void theSettingsThatTheFileNeedsAreKept() {
    second.config.startFromFile(Map.of(NO_FSYNC, "yes", "aof-use-rdb-preamble", "no"));
    third.config.startFromFile(Map.of(NO_FSYNC, "yes"));
    third.syncsEveryWrite = false;

    world.run(21_000);

    assertThat(second.config.saved())
        .isEqualTo(Map.of(NO_FSYNC, "no", "aof-use-rdb-preamble", "yes"));
    assertThat(third.config.running()).containsEntry(NO_FSYNC, "yes");
    assertThat(group.status()).doesNotContain("cannot run");
  }

  @Test
  void aReplicaWhoseRewriteFailsPassesOnItsWrites() {
    first.refusesClientList = true; // So it stays a member.
    failRewriteOf(second);
    group.writeWithout(first, third);
    first.kill();
    first.restart(StartupData.OLD);

    group.assertRecovers();
    assertThat(second.isMaster()).isFalse();
    assertThat(group.events()).contains("+slave-copies");
  }

  @Test
  void aLongCopyFromSuchAReplicaIsNotInterrupted() {
    third.kill();
    failRewriteOf(second);
    world.run(5_000);
    group.writes.writeUntilAcknowledged(first);
    world.configureReplication(60_000, 1, 1_000);
    first.fetchMillis = 30_000;
    first.kill();
    first.restart(StartupData.EMPTY);

    world.runUntil("the master has its role again", first::isMaster, 50_000);
    group.writes.assertAllAreOn(first);
    assertThat(group.events()).containsOnlyOnce("+slave-copies");
  }

  @Test
  void aMemberWhoseRewriteFailsIsInTheSetOnlyWhileWritesDependOnIt() {
    failRewriteOf(second);
    awaitMembers(first, third);

    third.kill();
    awaitMembers(first, second);
    group.writes.writeUntilAcknowledged(first);

    third.restart();
    awaitMembers(first, third);

    second.aof.failsUntil = world.scheduler.now();
    awaitMembers(first, second, third);
  }

  @Test
  void theGroupWaitsIfEveryRewriteFails() {
    failRewriteOf(second);
    failRewriteOf(third);
    world.run(5_000);
    first.kill();
    group.writes.assertNoneIsAcknowledgedFor(5_000);
    assertThat(group.obstacle()).contains(Obstacle.FILE_REWRITE);

    third.aof.failsUntil = world.scheduler.now();

    world.runUntil("the repaired replica takes over", third::isMaster, 15_000);
    group.assertRecovers();
  }

  private void awaitMembers(SimulatedDataServer... servers) {
    List<Endpoint> members = Stream.of(servers).map(server -> server.address).toList();
    world.runUntil("the set is " + members, () -> group.stock().members().equals(members), 15_000);
  }

  private void killMasterDuringLoadOf(SimulatedDataServer... replicas) {
    for (SimulatedDataServer replica : replicas) {
      replica.aof.loadsWithoutDisk = true;
      replica.aof.snapshotArrives(replica.data(), world.scheduler.now());
    }
    first.kill();
  }

  private void failRewriteOf(SimulatedDataServer replica) {
    replica.aof.failsUntil = Long.MAX_VALUE;
    restartAndSync(replica);
  }

  private void restartAndSync(SimulatedDataServer replica) {
    replica.kill();
    replica.restart();
    world.runUntil("it has synced", replica::isLinked, 8_000);
    world.run(1_100);
  }
}
