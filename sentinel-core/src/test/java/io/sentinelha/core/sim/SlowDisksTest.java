package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.ArrayList;
import java.util.List;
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
  void votersDoNotInterruptAViewChangeThatFollowsALongDrain() {
    PrimarySettings settings = LosslessGroup.SETTINGS.withDownAfterMillis(10_000);
    LosslessGroup group = new LosslessGroup(SimulationRun.of(7, 3, 2, settings)).start();
    SimulationRun world = group.world;
    SimulatedDataServer target = group.server(2);
    target.pause();
    group.writes.writeUntilAcknowledged(group.server(1));
    world
        .supervisor(1)
        .onNotice((who, notice) -> {
          if (notice.event().equals("+selected-slave")) {
            target.pause();
          }
        });
    List<EngineReply> replies = new ArrayList<>();
    Optional<Endpoint> to = Optional.of(target.address);

    world
        .supervisor(1)
        .ask(id -> new Event.Switchover(id, SimulationRun.MASTER, to, 10_000), replies::add);
    world.run(2_000);
    target.resume();
    group.awaitEvent("+selected-slave");
    world.supervisors().forEach(s -> s.feed(new Event.Refresh(SimulationRun.MASTER, 0)));
    world.run(1_000);
    target.resume();

    group.awaitMaster(target, 5_000);
    assertThat(group.events()).doesNotContain("+affirm-master");
    assertThat(replies).containsExactly(EngineReply.OK);
  }

  @Test
  void aSwitchoverWaitsForVotesThatAreSlowToSave() {
    LosslessGroup group = LosslessGroup.of(3).start();
    group.world.supervisors().stream().skip(1).forEach(voter -> voter.delayDisk(1_200));

    assertThat(group.switchOver(Optional.empty())).isEqualTo(EngineReply.OK);
  }
}
