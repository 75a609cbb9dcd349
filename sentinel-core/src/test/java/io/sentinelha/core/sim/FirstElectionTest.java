package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.quorum.Epoch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Saving a vote takes longer than supervisors need to agree, yet one election is enough. */
final class FirstElectionTest {

  private static final long SAVE_MILLIS = 100;

  @ParameterizedTest
  @CsvSource({"3, 2", "3, 3", "5, 3", "5, 5"})
  void supervisorsThatLoseTheMasterTogetherElectOneLeader(int supervisors, int quorum) {
    PrimarySettings settings =
        PrimarySettings.defaults(quorum).withDownAfterMillis(5_000).withRefusedDownAfterMillis(300);
    for (long seed = 1; seed <= 10; seed++) {
      SimulationRun world = SimulationRun.of(seed, supervisors, 2, settings);
      world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
      world.run(11_000);
      world.supervisors().forEach(supervisor -> supervisor.delayDisk(SAVE_MILLIS));

      world.data(1).kill();
      world.runUntil(
          "a failover",
          () -> world.allAgreeOn(world.data(2)) || world.allAgreeOn(world.data(3)),
          20_000);

      assertThat(world.supervisor(1).master(MASTER).configEpoch())
          .as("seed %d", seed)
          .isEqualTo(new Epoch(1));
    }
  }

  /** The guarantees of a lossless group begin with its first view. */
  @ParameterizedTest
  @CsvSource({"3", "4", "5"})
  void aLosslessGroupGetsItsFirstViewSoonEvenIfEveryVoteIsNeeded(int supervisors) {
    for (long seed = 1; seed <= 10; seed++) {
      SimulationRun world =
          SimulationRun.of(seed, supervisors, 2, LosslessGroup.SETTINGS.withQuorum(supervisors));
      LosslessGroup group = new LosslessGroup(world);
      world.supervisors().forEach(supervisor -> supervisor.delayDisk(SAVE_MILLIS));
      world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
      group.writes.writeUntilAcknowledged(group.server(1));

      world.runUntil("the first view, seed " + seed, group.server(1)::isLeading, 3_000);
    }
  }
}
