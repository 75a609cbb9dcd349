package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Replies that no longer describe a server, in a lossless group of Redis servers. */
final class StockLateReplyTest {
  /** A server whose replies are late is not marked as down in these scenarios. */
  private static final int DOWN_AFTER = 60_000;

  private final SimulationRun world =
      SimulationRun.of(7, 3, 2, LosslessGroup.SETTINGS.withDownAfterMillis(DOWN_AFTER));
  private final LosslessGroup group = new LosslessGroup(world);
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  StockLateReplyTest() {
    world.servers().forEach(LosslessGroup::makeStock);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(first);
    world.run(12_000);
    group.forgetEvents();
  }

  @Test
  void aServerThatRestartsAfterItsFenceIsNotPromoted() {
    group.writeWithout(first, third);
    second.setPriority(0);
    third.pause();
    first.replicaOf(Optional.of(NodeSnapshot.NO_MASTER)); // As after an aborted switchover.
    SimulatedSupervisor leader = group.awaitEvent("+elected-leader");
    world.run(200);

    first.kill();
    first.restart(StartupData.EMPTY);
    first.pause();
    world.runUntil(
        "the leader has reconnected",
        () -> first.inboundConnections.stream().anyMatch(c -> c.client == leader),
        2_000);
    world.run(50);
    third.resume();
    world.run(50);
    first.resume();
    world.run(100);

    assertThat(first.promotions).isZero();
    second.setPriority(100);

    group.assertRecovers();
  }

  @Test
  void theAnswerToAnEarlierFenceDoesNotConfirmALaterOne() {
    third.setPriority(1);
    world.supervisors().forEach(s -> world.network.cut(s, first));
    world.run(DOWN_AFTER - 2_000);
    world.supervisors().forEach(s -> world.network.cutOneWay(second, s));
    SimulatedSupervisor leader = group.awaitEvent("+elected-leader");
    world.run(200);
    world.supervisors().forEach(s -> world.network.cutOneWay(s, second));
    group.forgetEvents();

    second.replicaOf(Optional.of(first.address)); // As when a peer has re-elected the master.
    group.writes.writeUntilAcknowledged(first);
    world.runUntil(
        "the leader tries again",
        () -> leader.notices.stream().anyMatch(n -> n.event().equals("+elected-leader")),
        25_000);
    world.network.restoreOneWay(second, leader);
    world.run(1_000);

    group.assertRecovers();
  }

  @Test
  void aSlowCommitNeedsNoSecondElection() {
    first.kill();
    first.restart();
    SimulatedSupervisor leader = group.awaitEvent("+selected-slave");
    List<SimulatedSupervisor> peers =
        world.supervisors().stream().filter(s -> s != leader).toList();
    peers.forEach(SimulatedHost::pause);
    world.run(1_500);
    peers.forEach(SimulatedHost::resume);

    world.runUntil("a replica is attached", () -> second.isLinked() || third.isLinked(), 10_000);
    assertThat(group.events()).doesNotContain("+affirm-master");
  }

  @Test
  void aServerThatTheLeaderHasLostSinceItsElectionIsPromotedOnlyAfterTheCommit() {
    group.writeWithout(first, third);
    first.kill();
    first.restart();
    SimulatedSupervisor leader = group.awaitEvent("+try-failover");
    List<SimulatedSupervisor> peers =
        world.supervisors().stream().filter(s -> s != leader).toList();
    peers.forEach(peer -> world.network.cutOneWay(peer, leader));
    List.copyOf(second.inboundConnections).forEach(SimulatedConnection::reset);
    world.run(300);
    world.network.heal();

    group.awaitEvent("+selected-slave");
    peers.forEach(SimulatedHost::pause);
    world.run(1_000);

    assertThat(second.promotions).isZero();
    group.assertRecovers();
    assertThat(second.promotions).isOne();
  }

  @Test
  void aLateInfoDoesNotShowWhenAReplicaStopped() {
    second.replication().stopFollowing();
    first.replication().forgetLinked(second);
    world.network.cut(first, second);
    world.supervisors().forEach(s -> world.network.cutOneWay(first, s));
    world.run(1_100);
    world.network.restore(first, second);
    group.writeWithout(first, third);

    second.kill();
    first.kill();
    world.run(1_500);
    world.network.heal();
    world.run(500);

    group.assertRecovers();
  }

  @Test
  void anInfoFromBeforeItsRestartDoesNotMakeAReplicaAWitness() {
    world.servers().forEach(server -> server.isAppendOnly = false);
    world.run(11_000);
    first.refusesInfo = true;
    world.run(10);
    Dataset snapshot = second.data().copy();
    group.writeWithout(first, third);

    second.replace(snapshot);
    second.kill();
    second.streamDelayMillis = 600_000;
    second.restart();
    second.replicaOf(Optional.of(first.address)); // A leader would read the master's INFO first.
    world.runUntil("it is attached", second::isLinked, 5_000);
    world.run(1_500);
    world.isolate(first);
    second.streamDelayMillis = 0;
    world.run(DOWN_AFTER + 10_000);

    first.refusesInfo = false;
    group.assertRecovers();
  }
}
