package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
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
    LosslessGroup group = new LosslessGroup(World.of(seed, 3, 2, LosslessGroup.SETTINGS)).start();
    World world = group.world;
    AcknowledgedWrites writes = group.writes;
    DataServer master = group.server(1);

    LeaderPartitions partitions = new LeaderPartitions(world);
    world.observe(partitions);
    world.isolate(master);
    world.until("two leaders have been partitioned", () -> partitions.count == 2, 60_000);
    for (int i = 0; i < 200; i++) {
      world.servers().forEach(writes::write);
      world.run(100);
    }
    assertThat(partitions.wasOlderConfigurationAdopted).isTrue();

    world.network.heal();
    writes.assertAllSurvive();
  }

  /** Partitions each of two leaders, with the master that it names, when it saves its result. */
  private static final class LeaderPartitions implements Observer {
    private final World world;
    private long newestEpoch;
    private int count;
    private boolean wasOlderConfigurationAdopted;

    LeaderPartitions(World world) {
      this.world = world;
      this.newestEpoch = world.supervisor(1).promises(PRIMARY).configEpoch();
    }

    @Override
    public void saved(Member leader, DurableState before, DurableState after) {
      long epoch = leader.promises(PRIMARY).configEpoch();
      wasOlderConfigurationAdopted |=
          count == 2
              && epoch > before.primaries().get(0).configEpoch().value()
              && epoch < newestEpoch
              && leader.promises(PRIMARY).leaderEpoch() >= newestEpoch;
      if (count < 2 && epoch > newestEpoch) {
        newestEpoch = epoch;
        count++;
        DataServer named = world.server(leader.promises(PRIMARY).address()).orElseThrow();
        partition(List.of(leader, named));
      }
    }

    private void partition(List<Host> minority) {
      for (Host a : world.everybody()) {
        for (Host b : world.everybody()) {
          if (minority.contains(a) != minority.contains(b)) {
            world.network.cutWay(a, b);
          }
        }
      }
      for (Host a : world.everybody()) {
        for (Host b : world.everybody()) {
          if (minority.contains(a) == minority.contains(b)) {
            world.network.mendWay(a, b);
          }
        }
      }
    }
  }
}
