package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two leaders in a row are partitioned after they save a new configuration and before they can
 * publish it. The remaining supervisor voted for both, and receives the older configuration first.
 */
final class SupersededFailoverTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void noAcknowledgedWriteIsLostWhenTheOlderConfigurationArrivesFirst(long seed) {
    LosslessGroup group =
        new LosslessGroup(SimulationRun.of(seed, 3, 2, LosslessGroup.SETTINGS)).start();
    SimulationRun world = group.world;
    AcknowledgedWrites writes = group.writes;
    SimulatedDataServer master = group.server(1);

    LeaderPartitions partitions = new LeaderPartitions(world);
    world.observe(partitions);
    world.isolate(master);
    world.runUntil("two leaders have been partitioned", () -> partitions.count == 2, 60_000);
    for (int i = 0; i < 200; i++) {
      world.servers().forEach(writes::write);
      world.run(100);
    }
    assertThat(partitions.wasOlderConfigurationAdopted).isTrue();

    world.network.heal();
    writes.assertAllSurvive();
  }

  /** Partitions each of two leaders, with the master that it names, when it saves its result. */
  private static final class LeaderPartitions implements SimulationObserver {
    private final SimulationRun world;
    private long newestEpoch;
    private int count;
    private boolean wasOlderConfigurationAdopted;

    LeaderPartitions(SimulationRun world) {
      this.world = world;
      this.newestEpoch = world.supervisor(1).persistedState(MASTER).configEpoch();
    }

    @Override
    public void saved(SimulatedSentinel leader, DurableState before, DurableState after) {
      long epoch = leader.persistedState(MASTER).configEpoch();
      wasOlderConfigurationAdopted |=
          count == 2
              && epoch > before.primaries().get(0).configEpoch().value()
              && epoch < newestEpoch
              && leader.persistedState(MASTER).leaderEpoch() >= newestEpoch;
      if (count < 2 && epoch > newestEpoch) {
        newestEpoch = epoch;
        count++;
        SimulatedDataServer named =
            world.server(leader.persistedState(MASTER).address()).orElseThrow();
        partition(List.of(leader, named));
      }
    }

    private void partition(List<SimulatedHost> minority) {
      for (SimulatedHost a : world.allHosts()) {
        for (SimulatedHost b : world.allHosts()) {
          if (minority.contains(a) != minority.contains(b)) {
            world.network.cutOneWay(a, b);
          }
        }
      }
      for (SimulatedHost a : world.allHosts()) {
        for (SimulatedHost b : world.allHosts()) {
          if (minority.contains(a) == minority.contains(b)) {
            world.network.restoreOneWay(a, b);
          }
        }
      }
    }
  }
}
