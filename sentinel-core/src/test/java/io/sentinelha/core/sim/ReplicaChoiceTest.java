package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.sim.SimulatedDataServer.SyncFault;
import io.sentinelha.core.sim.check.ErasureChecker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Empty, syncing and lagging replicas of stock servers: status, what-if and the failover agree. */
final class ReplicaChoiceTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(5_000).withFailoverTimeoutMillis(60_000);

  private static SimulationRun group(int replicas, PrimarySettings settings) {
    SimulationRun world = SimulationRun.of(1, 3, replicas, settings);
    world.configureReplication(60_000, 300, 1_000);
    world.addClient(SimulationRun.MASTER, true, 200);
    world.observe(
        new ErasureChecker(
            world, new ErasureChecker.Bounds(settings, 10_000, false), InvariantViolation.END_RUN));
    world.runUntil("the supervisors have met", world::isDiscoveryComplete, 30_000);
    world.run(12_000);
    return world;
  }

  private static Forecast whatIf(SimulationRun world) {
    SimulatedSupervisor asked = world.supervisor(1);
    return WhatIf.of(asked.view(), SimulationRun.MASTER, asked.localNow()).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "UNLOADABLE, false, empty",
    "UNLOADABLE, true, empty",
    "ENDLESS, false, its full sync is unfinished"
  })
  void aMasterThatIsDownForSecondsKeepsItsData(SyncFault fault, boolean upgraded, String reason) {
    SimulationRun world = group(1, SETTINGS);
    SimulatedDataServer master = world.data(1);
    world.data(2).failSyncs(fault);
    if (upgraded) {
      master.kill();
      master.restart();
    }
    world.run(12_000);
    PrimaryView status = world.supervisor(1).master(SimulationRun.MASTER);
    String doubt = status.eligibilityOf(status.replicas().get(0)).doubt().orElse("");
    assertThat(doubt).startsWith(reason);
    assertThat(status.promotable()).isZero();
    assertThat(whatIf(world).obstacle().orElseThrow().reason()).contains(doubt);
    assertThat(whatIf(world).awaitedMillis()).isEqualTo(60_000);

    long writes = master.data().writes();
    master.kill();
    world.run(20_000);
    master.restart();
    world.run(20_000);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(master.data().writes()).isGreaterThan(writes);
  }

  @ParameterizedTest
  @CsvSource({"UNLOADABLE", "ENDLESS"})
  void anyReplicaReplacesAMasterThatStaysAway(SyncFault fault) {
    SimulationRun world = group(1, SETTINGS);
    world.data(2).failSyncs(fault);
    world.run(12_000);
    world.data(1).kill();
    world.run(55_000);
    assertThat(world.data(2).isMaster()).isFalse();
    world.run(20_000);
    assertThat(world.data(2).isMaster()).isTrue();
  }

  @Test
  void supervisorsThatNeverSawTheMasterDoNotPromoteAFlushedReplica() {
    SimulationRun world = group(1, SETTINGS);
    world.data(2).failSyncs(SyncFault.UNLOADABLE);
    world.run(3_000);
    world.data(1).kill();
    world.members().forEach(SimulatedSentinel::kill);
    world.members().forEach(SimulatedSentinel::restart);
    world.run(30_000);
    assertThat(world.data(2).isMaster()).isFalse();
  }

  /** The partitioned replica reports its link as up all the time. */
  @ParameterizedTest
  @CsvSource({"2000, 2", "30000, 3"})
  void aPreferredReplicaThatIsBehindTakesOverAfterTheFurthestOne(
      long partitionedMillis, int forecast) {
    SimulationRun world = group(2, SETTINGS);
    world.data(2).setPriority(1);
    world.run(11_000);
    world.network.cut(world.data(1), world.data(2));
    world.run(partitionedMillis);
    assertThat(whatIf(world).promoted()).contains(world.data(forecast).address);
    int last = world.writes() - 1;

    world.data(1).kill();

    world.runUntil("the switchover", () -> world.allAgreeOn(world.data(2)), 15_000);
    world.run(120_000);
    assertThat(world.data(2).data().contains(last)).isTrue();
    assertThat(world.data(2).promotions).isOne();
    assertThat(world.data(3).promotions).isOne();
  }
}
