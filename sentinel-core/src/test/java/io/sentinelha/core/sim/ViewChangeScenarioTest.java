package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.LosslessGroup.SETTINGS;
import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.testkit.Slow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when supervisors start a view change, and how they recover from an interrupted one. */
final class ViewChangeScenarioTest {

  private final LosslessGroup group = LosslessGroup.of(3);
  private final SimulationRun world = group.world;
  private final AcknowledgedWrites writes = group.writes;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  private static Term promised(SimulatedDataServer server) {
    return server.participant.state().promised();
  }

  @Test
  void theFirstViewKeepsTheMasterAndHasEveryServer() {
    group.awaitFullReplicaSet();
    world.run(20_000);

    assertThat(first.isLeading()).isTrue();
    assertThat(group.events())
        .containsOnlyOnce("+master-affirmed")
        .doesNotContain("+switch-master");
    writes.writeUntilAcknowledged(first);
  }

  @ParameterizedTest
  @CsvSource({"LOSSLESS, false", "LINEARIZABLE, true"})
  void everyServerGetsTheSettingsOfTheLevel(WriteSafety level, boolean syncReads) {
    PrimarySettings settings = SETTINGS.withWriteSafety(level);
    LosslessGroup other = new LosslessGroup(SimulationRun.of(7, 3, 2, settings));
    other.world.servers().forEach(server -> server.setGuard(Guard.OFF));

    other.start();

    assertThat(other.world.servers())
        .extracting(SimulatedDataServer::guard)
        .containsOnly(new Guard(1, 3, 1, syncReads));
  }

  @Test
  void aLagThatIsSetAloneReplacesThatOfTheLevel() {
    PrimarySettings settings = SETTINGS.withGuard(new Guard(0, 5));

    LosslessGroup other = new LosslessGroup(SimulationRun.of(7, 3, 2, settings)).start();

    assertThat(other.server(1).guard()).isEqualTo(new Guard(1, 5, 1));
  }

  @Test
  void aMasterThatRestartsWithItsDataStaysWithoutAFailover() {
    group.start();
    Term before = promised(first);

    first.kill();
    first.restart();

    group.awaitMaster(first, 3_000);
    assertThat(promised(first)).isGreaterThan(before);
    group.assertRecovers();
    assertThat(group.events()).contains("+master-affirmed").doesNotContain("+selected-slave");
  }

  @Test
  void aMasterThatOnlyItsReplicasCannotReachIsReplacedWithoutLoss() {
    second.setPriority(1);
    group.start();
    for (SimulatedDataServer replica : List.of(second, third)) {
      world.network.cut(first, replica);
      world.network.cut(replica, first);
    }
    writes.write(first);

    group.awaitMaster(second, 20_000);

    writes.writeUntilAcknowledged(second);
    group.assertRecovers();
  }

  private void pauseFailovers() {
    world
        .supervisor(1)
        .ask(id -> new Event.PauseFailovers(id, MASTER, 60_000, 0, 0, "upgrade"), reply -> {});
    world.run(1_000);
  }

  @Test
  void whileFailoversArePausedARestartedMasterResumes() {
    group.start();
    pauseFailovers();
    first.kill();
    world.run(10_000);

    first.restart();

    group.awaitMaster(first, 4_000);
    writes.writeUntilAcknowledged(first);
    assertThat(group.events()).doesNotContain("+selected-slave");
  }

  @ParameterizedTest
  @EnumSource(names = {"OLD", "EMPTY"})
  void whileFailoversArePausedAMasterThatLostWritesNeitherResumesNorIsReplaced(StartupData with) {
    group.start();
    pauseFailovers();
    writes.writeUntilAcknowledged(first);
    first.kill();
    first.restart(with);
    assertThat(writes.missingOn(first)).isNotEmpty();

    writes.assertNoneIsAcknowledgedFor(50_000);

    assertThat(group.events()).doesNotContain("+selected-slave");
    group.assertRecovers();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void anotherSupervisorTakesOverFromADeadLeader(boolean afterLead, boolean masterReturns) {
    second.setPriority(1);
    group.start();
    Term before = promised(first);
    first.pause();
    SimulatedSupervisor leader = group.awaitEvent("+elected-leader");
    world.runUntil(
        "the leader's requests have arrived",
        () -> afterLead ? second.isLeading() : promised(second).isAfter(before),
        1_000);
    leader.kill();
    assertThat(group.events()).doesNotContain("+promoted-slave");
    assertThat(second.isLeading()).isEqualTo(afterLead);
    if (masterReturns) {
      first.resume();
    }

    SimulatedDataServer master = masterReturns && !afterLead ? first : second;
    group.awaitMaster(master, 5_000);

    writes.writeUntilAcknowledged(master);
    group.assertRecovers();
  }

  /** The server that promised the epoch to the first leader is away while the second one leads. */
  @Test
  void supervisorsThatLostTheirStateMayUseAnEpochTwice() {
    group.start();
    Term established = promised(first);
    world.supervisors().forEach(supervisor -> world.network.cut(supervisor, first));
    world.supervisors().forEach(supervisor -> world.network.cut(supervisor, second));
    world.runUntil("one server has promised", () -> promised(third).isAfter(established), 10_000);
    Term abandoned = promised(third);
    third.kill();
    world.supervisors().forEach(SimulatedSupervisor::kill);
    world.network.heal();
    world.supervisors().forEach(SimulatedSupervisor::restartWithFirstState);
    world.run(5_000);
    first.kill();
    first.restart();
    group.awaitMaster(first, 5_000);
    writes.writeUntilAcknowledged(first);

    assertThat(promised(first).epoch()).isEqualTo(abandoned.epoch());
    assertThat(promised(first)).isNotEqualTo(abandoned);
    group.assertRecovers();
    group.awaitFullReplicaSet();
  }

  @Test
  void supervisorsThatLostTheirStateAndNameAFormerMasterLoseNoWrite() {
    second.setPriority(1);
    group.start();
    world.isolate(first);
    group.awaitMaster(second, 5_000);
    writes.writeUntilAcknowledged(second);

    world.supervisors().forEach(SimulatedSupervisor::kill);
    world.network.heal();
    world.supervisors().forEach(SimulatedSupervisor::restartWithFirstState);
    for (int i = 0; i < 100; i++) {
      world.servers().forEach(writes::write);
      world.run(100);
    }

    group.assertRecovers();
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "3, 2", "2, 1", "2, 2"})
  void aServerThatLostItsDiskIsReplacedInTheReplicaSet(int servers, int lost) {
    LosslessGroup other = LosslessGroup.of(servers).start();
    SimulatedDataServer server = other.server(lost);
    String formerId = server.participant.state().id();
    server.kill();

    server.restart(StartupData.EMPTY);

    other.awaitFullReplicaSet();
    assertThat(server.participant.state().view().orElseThrow().hasMember(formerId)).isFalse();
    other.assertRecovers();
  }

  @Test
  void aNewReplicaJoinsTheReplicaSetWithoutAnElection() {
    group.start();

    group.addServer().setGuard(SETTINGS.enforcedGuard());

    group.awaitFullReplicaSet();
    assertThat(group.events()).doesNotContain("+try-failover");
  }

  @Test
  void afterAllMachinesRebootedWithOldFilesTheGroupWaitsForAllServers() {
    group.start().writeWithout(first, second);
    world.run(6_000); // Every server saves.
    world.servers().forEach(SimulatedDataServer::powerOff);
    world.network.heal();
    first.restart(StartupData.OLD);
    second.restart(StartupData.OLD);

    writes.assertNoneIsAcknowledgedFor(20_000);

    third.restart(StartupData.OLD);
    world.runUntil(
        "a master", () -> world.servers().stream().anyMatch(SimulatedDataServer::isLeading), 4_000);
    group.assertRecovers();
  }

  /** The supervisors remember a view in which the empty servers are no members. */
  @Test
  void afterTheOtherMembersWereReplacedAForcedFailoverGoesOnWithoutTheLastOne() {
    group.start();
    world.servers().forEach(SimulatedDataServer::kill);
    world.run(3_000);
    first.restart(StartupData.EMPTY);
    second.restart(StartupData.EMPTY);
    second.replicaOf(Optional.of(first.address));
    world.run(20_000);
    assertThat(world.servers()).noneMatch(SimulatedDataServer::isLeading);

    group.forceFailover();

    world.runUntil("a master", () -> first.isLeading() || second.isLeading(), 4_000);
    assertThat(group.events()).contains("+failover-unsafe");
  }

  /** Each digit is a server of release fba73d48. */
  @ParameterizedTest
  @ValueSource(strings = {"123", "1", "2", "3", "23"})
  @Slow
  void whileAServerMakesNoPromisesFailoversUseFences(String oldServers) {
    oldServers.chars().forEach(n -> group.server(n - '0').participant.isOldRelease = true);
    third.setPriority(1);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(5_000);
    group.writeWithout(first, third);
    second.powerOff();
    first.kill();
    world.run(10_000);
    assertThat(third.promotions).isZero();

    second.restart();

    world.runUntil(
        "the replica with the last write is master", () -> world.allAgreeOn(second), 10_000);
    assertThat(List.of(second, third)).allMatch(server -> server.fence.epoch() > 0);
    group.assertRecovers();
    assertThat(world.servers()).allMatch(server -> promised(server).equals(Term.NONE));

    world.servers().forEach(server -> server.participant.isOldRelease = false);
    group.awaitFullReplicaSet();
    group.assertRecovers();
  }

  /** As when a pod of another group is given the address of a replica that is gone. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServerOfAnotherGroupAtAKnownAddressIsLeftAlone(boolean supervisorsSawItFirst) {
    group.start();
    View own = third.participant.state().view().orElseThrow();
    third.kill();
    third.restart(StartupData.FOREIGN);
    third.replicaOf(Optional.empty());
    third.participant.leadAnotherGroup(own.era() + 1);
    ServerState foreign = third.participant.state();
    int orders = third.roleChanges;
    world.run(supervisorsSawItFirst ? 15_000 : 0);

    first.kill();
    first.restart();

    group.awaitMaster(first, 5_000);
    writes.writeUntilAcknowledged(first);
    world.run(30_000);
    assertThat(third.participant.state()).isEqualTo(foreign);
    assertThat(third.roleChanges).isEqualTo(orders);
  }

  @Test
  void aGroupOfThirtyServersPromotesTheOnlyReplicaWithTheLastWrite() {
    LosslessGroup large = LosslessGroup.of(30).start();
    SimulatedDataServer[] others =
        large.world.servers().subList(1, 29).toArray(SimulatedDataServer[]::new);
    large.writeWithout(large.server(1), others);

    large.server(1).kill();

    large.awaitMaster(large.server(30), 4_000);
    large.writes.writeUntilAcknowledged(large.server(30));
    large.writes.assertAllAreOn(large.server(30));
  }

  @Test
  void anIsolatedMasterIsAskedForItsPromiseIfTheOthersAreNoQuorum() {
    LosslessGroup four = LosslessGroup.of(4).start();
    SimulatedDataServer master = four.server(1);
    for (int n = 2; n <= 4; n++) {
      four.world.network.cut(master, four.server(n));
    }
    four.server(2).kill();
    four.server(2).restart(SimulatedDataServer.StartupData.EMPTY);
    four.awaitEvent("+master-isolated");
    four.world.run(10_000);

    four.assertRecovers();
  }
}
