package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lossless group of redis-server nodes keeps the writes that WAIT confirmed. */
final class LosslessRedisTest {

  private final LosslessGroup group = LosslessGroup.of(3);
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @BeforeEach
  void start() {
    world.servers().forEach(server -> server.isAlwaysRedis = true);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(first);
    world.run(13_000);
  }

  private void hideMaster() {
    world.supervisors().forEach(supervisor -> world.network.cut(first, supervisor));
  }

  private void writeEverywhere(long millis, long interval) {
    for (long left = millis; left > 0; left -= interval) {
      world.servers().forEach(group.writes::write);
      world.run(interval);
    }
  }

  @Test
  void masterThatOnlyTheSupervisorsLostConfirmsNothingAfterTheSelection() {
    hideMaster();
    writeEverywhere(4_000, 1);

    assertThat(second.promotions + third.promotions).isOne();
    group.assertRecovers();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"+slave-detached", "+selected-slave", "+promoted-slave", "+slave-reconf-sent"})
  void masterReturnsWhileTheLeaderIsPartitioned(String event) {
    hideMaster();
    SimulatedSupervisor leader = group.awaitEvent(event);
    world.network.heal();
    world.isolate(leader);
    writeEverywhere(30_000, 50);

    group.writes.writeUntilAcknowledged(
        world.servers().stream().filter(SimulatedDataServer::isMaster).findFirst().orElseThrow());
    group.assertRecovers();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"+slave-detached", "+selected-slave", "+promoted-slave", "+slave-reconf-sent"})
  void nextLeaderFinishesTheFailover(String event) {
    group.writeWithout(first, third);
    first.powerOff();
    group.awaitEvent(event).powerOff();
    writeEverywhere(30_000, 50);

    group.writes.writeUntilAcknowledged(second);
    group.assertRecovers();
  }

  /** A Redis that connects to itself with TLS 1.3 stops answering for seconds. */
  @Test
  void fencedReplicaHasNoServerToConnectTo() {
    first.powerOff();
    group.awaitEvent("+selected-slave");

    assertThat(second.follows().orElseThrow().port()).isZero();
    assertThat(third.follows().orElseThrow().port()).isZero();
  }

  @Test
  void replicaThatRestartedFromAnAofDoesNotCountTowardTheQuorum() {
    group.writeWithout(first, third);
    first.kill();
    second.kill();
    second.lacksReplicationId = true;
    second.restart();
    world.run(30_000);

    assertThat(third.promotions).isZero();
    assertThat(group.events()).contains("-failover-abort-unsafe");
    second.lacksReplicationId = false;
    group.assertRecovers();
  }

  @Test
  void masterThatOnlyItsReplicasLostIsReplaced() {
    world.network.cut(first, second);
    world.network.cut(first, third);

    group.awaitEvent("+switch-master");
    group.assertRecovers();
  }

  @Test
  void masterThatRestartedEmptyIsReplaced() {
    for (int i = 0; i < 5; i++) {
      group.writes.writeUntilAcknowledged(first);
    }
    world.run(11_000);
    world.network.cut(first, second);
    world.network.cut(first, third);
    first.kill();
    first.restart(SimulatedDataServer.StartupData.EMPTY);

    group.awaitEvent("+switch-master");
    group.assertRecovers();
  }
}
