package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.LosslessGroup.SETTINGS;
import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A lossless group is created once, unless all its members have been replaced. */
final class GroupCreationTest {

  private final LosslessGroup group = LosslessGroup.of(3).start();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  private static void rebuild(SimulatedDataServer server) {
    server.participant.startsAfresh = true;
    server.restart(StartupData.EMPTY);
  }

  private static Optional<View> savedBy(SimulatedSupervisor supervisor) {
    return supervisor.disk().primaries().get(0).view();
  }

  private void assertNoMasterIsElected() {
    for (int i = 0; i < 300; i++) {
      world.run(100);
      assertThat(world.servers()).noneMatch(SimulatedDataServer::isLeading);
    }
  }

  @Test
  void aRebuiltMachineAndANewReplicaWaitForTheMembers() {
    List.of(third, world.supervisor(3), first, world.supervisor(1)).forEach(SimulatedHost::kill);
    rebuild(first);
    world.supervisor(1).restartWithFirstState();
    group.addServer().setGuard(SETTINGS.enforcedGuard());

    assertNoMasterIsElected();

    group.assertRecovers();
  }

  @Test
  void supervisorsThatRestartWhileNoMemberRunsRememberTheGroup() {
    world.allHosts().forEach(SimulatedHost::kill);
    rebuild(first);
    group.addServer().setGuard(SETTINGS.enforcedGuard());
    world.supervisors().forEach(SimulatedSupervisor::restart);

    assertNoMasterIsElected();

    group.assertRecovers();
  }

  /** The periodic INFO comes too late to tell the candidate what its voter has learned. */
  @Test
  void aCandidateLearnsOfTheGroupFromItsVoter() {
    world.allHosts().forEach(SimulatedHost::kill);
    rebuild(first);
    SimulatedSupervisor candidate = world.supervisor(1);
    SimulatedSupervisor voter = world.supervisor(2);
    world.network.cut(candidate, world.supervisor(3));
    world.network.cut(world.supervisor(3), candidate);
    candidate.restartWithFirstState();
    voter.restartWithFirstState();
    world.run(5_000);
    candidate.tune(Map.of(TunablePeriod.INFO_PERIOD, 3_600_000L));
    world.supervisor(3).restart();
    world.runUntil("the voter has learned", () -> savedBy(voter).isPresent(), 30_000);
    world.supervisor(3).kill();
    assertThat(savedBy(candidate)).isEmpty();

    group.addServer().setGuard(SETTINGS.enforcedGuard());
    world.run(3_000);
    candidate.feed(new Event.Refresh(MASTER, 0));

    assertNoMasterIsElected();
    assertThat(savedBy(candidate)).isEqualTo(savedBy(voter));
  }

  @Test
  void aRestoreOnAllServersCreatesTheGroupAgain() {
    Optional<View> before = savedBy(world.supervisor(1));
    world.servers().forEach(SimulatedDataServer::kill);
    world.run(3_000);

    List.of(first, second, third).forEach(GroupCreationTest::rebuild);

    group.awaitFullReplicaSet();
    world.run(15_000);
    assertThat(group.events()).doesNotContain("+failover-unsafe");
    assertThat(world.supervisors())
        .map(supervisor -> savedBy(supervisor).orElseThrow().sets())
        .containsOnly(second.participant.state().view().orElseThrow().sets())
        .doesNotContain(before.orElseThrow().sets());
  }
}
