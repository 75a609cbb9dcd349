package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A lossless group of Redis servers whose every message takes a second on average, as on overloaded
 * machines. No step fits its first deadline then, but a later attempt must succeed.
 */
final class StockSlowGroupTest {

  private static final int PATIENCE_MILLIS = 240_000;

  private static LosslessGroup slowGroup(long seed) {
    var settings =
        LosslessGroup.SETTINGS.withDownAfterMillis(15_000).withFailoverTimeoutMillis(60_000);
    var group = new LosslessGroup(SimulationRun.of(seed, 3, 2, settings));
    group.world.servers().forEach(LosslessGroup::makeStock);
    group.world.runUntil("the group is known", group.world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(group.server(1));
    group.world.run(10_000);
    group.world.network.latencyUpTo(2_000);
    return group;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 4, 5})
  void aRestartedReplicaGetsItsRole(long seed) {
    LosslessGroup group = slowGroup(seed);
    SimulatedDataServer replica = group.server(3);
    replica.kill();
    replica.restart(StartupData.OLD);

    group.world.runUntil("the replica is attached", replica::isLinked, PATIENCE_MILLIS);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 4, 5})
  void aDeadMasterIsReplaced(long seed) {
    LosslessGroup group = slowGroup(seed);
    group.server(1).kill();

    SimulatedDataServer second = group.server(2);
    SimulatedDataServer third = group.server(3);
    group.world.runUntil(
        "one replica replicates from the other",
        () -> (second.isMaster() && third.isLinked()) || (third.isMaster() && second.isLinked()),
        PATIENCE_MILLIS);
    assertThat(group.events()).doesNotContain("+failover-unsafe");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 4, 5})
  void aDeadReplicaLeavesTheSet(long seed) {
    LosslessGroup group = slowGroup(seed);
    group.server(3).kill();

    group.world.runUntil(
        "two members are left", () -> group.stock().members().size() == 2, PATIENCE_MILLIS);
  }
}
