package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two leaders in a row are partitioned after they save a new configuration and before they can
 * publish it. The remaining supervisor voted for both, and receives the older configuration first.
 */
final class SupersededFailoverTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(10_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void noAcknowledgedWriteIsLostWhenTheOlderConfigurationArrivesFirst(long seed) {
    World world = World.of(seed, 3, 2, SETTINGS);
    AcknowledgedWrites writes = new AcknowledgedWrites(world);
    DataServer master = world.data(1);
    world.until("all supervisors know the group", world::isAcquainted, 15_000);
    world.run(3_000);
    writes.writeUntilAcknowledged(master);
    world.run(65_000); // Replicas distrust a master during its first minute.

    LeaderPartitions partitions = new LeaderPartitions(world);
    world.observe(partitions);
    world.isolate(master);
    world.until("two leaders have been partitioned", () -> partitions.count == 2, 60_000);
    for (int i = 0; i < 200; i++) {
      world.servers().forEach(writes::write);
      world.run(100);
    }

    world.network.heal();
    writes.assertAllSurvive();
  }

  /** Partitions each of two leaders, with the master that it names, when it saves its result. */
  private static final class LeaderPartitions implements Observer {
    private final World world;
    private long newestEpoch;
    private int count;

    LeaderPartitions(World world) {
      this.world = world;
      this.newestEpoch = world.supervisor(1).promises(PRIMARY).configEpoch();
    }

    @Override
    public void saved(Member leader, DurableState before, DurableState after) {
      long epoch = leader.promises(PRIMARY).configEpoch();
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
