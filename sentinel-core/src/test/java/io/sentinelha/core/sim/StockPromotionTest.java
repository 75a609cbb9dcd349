package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.testkit.Computes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What unfinished failovers leave behind in a lossless group of Redis servers. */
@Computes
final class StockPromotionTest {

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @Test
  void aDelayedDemotionDoesNotGiveAReplacedMasterAReplica() {
    replaceFirstBySecond();
    SimulatedSupervisor earlierLeader = group.awaitEvent("+selected-slave");
    group.forgetEvents();
    world.isolate(earlierLeader);
    world.isolate(second);
    world.run(900);
    world.supervisors().stream()
        .filter(s -> s != earlierLeader)
        .forEach(s -> world.network.restore(s, first));
    group.awaitEvent("+selected-slave");

    world.supervisors().forEach(s -> world.network.cut(s, first));
    world.network.restore(earlierLeader, first);
    world.network.restore(second, first);
    group.writeEverywhere(4_000);

    group.assertRecovers();
  }

  @Test
  void aServerThatWasPromotedTwiceUnseenIsNotTakenForAnOldOne() {
    group.writeWithout(first, third);
    world.isolate(second);
    first.kill();
    promoteAndFence(second);
    promoteAndFence(second);
    world.network.heal();

    world.run(10_000);

    assertThat(third.promotions).isZero();
    group.writes.assertAllAreOn(second);
  }

  @Test
  void aServerThatWasPromotedTwiceTakesOverAfterARestartOfAllSupervisors() {
    group.writeWithout(first, third);
    world.isolate(third);
    first.kill();
    for (int i = 0; i < 2; i++) {
      promoteAndFence(second);
      world.run(3_000);
    }
    world.supervisors().forEach(SimulatedHost::kill);
    first.restart(StartupData.EMPTY);

    group.assertRecovers();
  }

  @Test
  void aFencedMasterWithoutKeysIsNotTakenForANewDisk() {
    group.writeWithout(first, third);
    first.append(Dataset.FLUSH);
    first.replicaOf(Optional.of(NodeSnapshot.NO_MASTER));
    world.supervisors().forEach(SimulatedHost::kill);
    second.kill();
    second.restart(StartupData.EMPTY);

    group.assertRecovers();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aMasterThatWasLastSeenEmptyHasStillInheritedWrites(int number) {
    SimulatedSupervisor observer = world.supervisor(number);
    world.network.cut(first, second);
    second.kill();
    second.restart(StartupData.EMPTY);
    world.run(3_000);
    world.network.cut(observer, second);
    world.network.restore(first, second);
    world.runUntil("it has synced", second::isLinked, 30_000);
    world.run(3_000);
    group.writeWithout(first, third);
    third.streamDelayMillis = 60_000;
    world.isolate(first);
    world.runUntil("it is promoted", second::isMaster, 60_000);
    world.network.restore(observer, second);
    world.run(2_500);
    second.kill();
    world.network.heal();
    world.run(15_000);
    third.streamDelayMillis = 0;

    group.assertRecovers();
  }

  @Test
  void aMasterThatWentOnFromItsFileFailsBeforeItReportsItsNewId() {
    group.writeWithout(first, third);
    first.kill();
    second.kill();
    first.restart();
    second.restart();
    group.awaitEvent("+master-affirmed");
    first.refusesInfo = true;
    group.writes.writeUntilAcknowledged(first);

    first.kill();
    first.refusesInfo = false;
    first.restart(StartupData.EMPTY);

    group.assertRecovers();
  }

  @Test
  void aPromotionThatWasNotCommittedDoesNotMakeAReplicaAPredecessor() {
    group.writeWithout(first, third);
    world.isolate(first);
    SimulatedSupervisor leader = group.awaitEvent("+selected-slave");
    List<SimulatedSupervisor> peers =
        world.supervisors().stream().filter(s -> s != leader).toList();
    peers.forEach(SimulatedHost::kill);
    world.run(3_000);
    world.isolate(leader);
    world.isolate(second);
    peers.forEach(peer -> world.network.restore(peer, first));
    third.streamDelayMillis = 600_000;
    world.network.restore(first, third);
    peers.forEach(SimulatedHost::restart);
    world.runUntil("the first master stays", third::isLinked, 30_000);
    world.network.restore(leader, first);
    world.network.restore(leader, third);
    world.run(5_000);

    second.setPriority(0);
    first.kill();
    world.network.heal();
    world.run(10_000);
    second.setPriority(100);
    third.streamDelayMillis = 0;

    group.assertRecovers();
  }

  @Test
  void anOutdatedInfoOfAnEmptiedMasterDoesNotRankItsReplicas() {
    second.setPriority(0);
    world.run(11_000);
    world.network.cut(first, third);
    first.refusesInfo = true;
    for (int i = 0; i < 2; i++) {
      first.replicaOf(Optional.of(NodeSnapshot.NO_MASTER));
      first.replicaOf(Optional.empty());
    }
    group.writes.writeUntilAcknowledged(first);

    first.kill();
    first.refusesInfo = false;
    first.restart(StartupData.EMPTY);
    world.run(10_000);

    group.writes.assertAllAreOn(second);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPlannedChangeGivesNoRoleToAMasterThatRestartsMeanwhile(boolean isCoordinated) {
    group.writeWithout(first, third);
    third.setPriority(0);
    second.aof.rewriteMillis = 5_000;
    second.aof.fullSyncEnded(second.data(), second.data(), world.scheduler.now());
    world.run(1_500);
    world
        .supervisor(1)
        .ask(
            id ->
                isCoordinated
                    ? new Event.HandOver(id, MASTER)
                    : new Event.Switchover(id, MASTER, Optional.empty(), 10_000),
            reply -> {});
    world.runUntil("writes are paused", first::areWritesPaused, 2_000);
    world.run(100);

    first.kill();
    first.restart(StartupData.EMPTY);
    world.run(100);
    second.setPriority(0);
    world.supervisor(1).feed(new Event.Refresh(MASTER, 0));
    world.run(3_000);

    world.servers().stream()
        .filter(s -> s != second && s.isMaster())
        .forEach(group.writes::assertAllAreOn);
    group.assertRecovers();
  }

  @Test
  void aLateInfoFromAnEarlierPromotionDoesNotRankTheServers() {
    SimulatedSupervisor observer = world.supervisor(3);
    third.setPriority(0);
    group.writeWithout(first, third);
    world.isolate(first);
    second.replicaOf(Optional.empty());
    world.network.cutOneWay(second, observer);
    observer.feed(new Event.Refresh(MASTER, 0));
    group.writes.writeUntilAcknowledged(second);
    world.supervisors().forEach(s -> world.network.cutOneWay(s, second));
    second.kill();
    world.run(3_000);

    world.network.restoreOneWay(second, observer);
    world.run(500);
    world.network.restore(first, observer);
    world.run(20_000);

    assertThat(first.promotions).isZero();
    third.setPriority(100);
    group.assertRecovers();
  }

  private void replaceFirstBySecond() {
    group.writeWithout(first, third);
    world.isolate(first);
    group.writes.writeUntilAcknowledged(second);
  }

  /** As when a leader fails after its promotion, and the next one begins again. */
  private static void promoteAndFence(SimulatedDataServer server) {
    server.replicaOf(Optional.empty());
    server.append(Dataset.MESSAGE);
    server.replicaOf(Optional.of(NodeSnapshot.NO_MASTER));
  }
}
