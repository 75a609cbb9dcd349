package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests failovers on disks so slow that saving a vote takes seconds. */
final class SlowDisksTest {

  @ParameterizedTest
  @CsvSource({"1, 1200", "2, 1200", "3, 1200", "4, 2500", "5, 2500"})
  void deadMasterIsReplacedDespiteSlowSaves(long seed, long saveMillis) {
    SimulationRun world =
        SimulationRun.of(seed, 3, 2, PrimarySettings.defaults(2).withDownAfterMillis(5_000));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000);
    world.supervisors().forEach(supervisor -> supervisor.delayDisk(saveMillis));
    world.data(1).kill();
    world.run(60_000);

    assertThat(world.servers())
        .filteredOn(SimulatedDataServer::isAlive)
        .anyMatch(world::allAgreeOn);
    assertThat(world.supervisor(1).master(SimulationRun.MASTER).configEpoch().value())
        .as("the number of elections")
        .isLessThanOrEqualTo(2);
  }

  @Test
  void aCandidateWaitsForTheAnswersOfPeersThatAreUp() {
    SimulationRun world =
        SimulationRun.of(1, 3, 2, PrimarySettings.defaults(2).withDownAfterMillis(5_000));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000);
    world.data(1).kill();
    world.runUntil(
        "an election begins",
        () -> world.supervisors().stream().anyMatch(SlowDisksTest::isCandidate),
        10_000);
    SimulatedSupervisor candidate =
        world.supervisors().stream().filter(SlowDisksTest::isCandidate).findFirst().orElseThrow();

    world.supervisors().stream().filter(s -> s != candidate).forEach(SimulatedHost::pause);
    world.run(1_600); // Too short for tilt mode.
    world.supervisors().stream().filter(s -> s != candidate).forEach(SimulatedHost::resume);
    world.run(100);

    assertThat(candidate.notices).noneMatch(n -> n.event().equals("-failover-abort-not-elected"));
  }

  private static boolean isCandidate(SimulatedSupervisor supervisor) {
    return supervisor.master(SimulationRun.MASTER).isFailingOver();
  }

  @Test
  void aSwitchoverWaitsForVotesThatAreSlowToSave() {
    LosslessGroup group = LosslessGroup.of(3).start();
    group.world.supervisors().stream().skip(1).forEach(voter -> voter.delayDisk(1_200));

    assertThat(group.switchOver(Optional.empty())).isEqualTo(EngineReply.OK);
  }
}
