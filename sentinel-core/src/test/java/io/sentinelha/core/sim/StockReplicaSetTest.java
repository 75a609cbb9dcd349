package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.health.HealthChecks;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that leave and join a lossless group of Redis servers, whose clients use proxies. */
final class StockReplicaSetTest {

  /** The master notices a dead machine after 3 s, and a member leaves after 3 s more. */
  private static final long LEAVES_MILLIS = 10_000;

  private LosslessGroup group = LosslessGroup.of(3);
  private SimulationRun world = group.world;

  private void start(int servers, int confirmations) {
    PrimarySettings usual = LosslessGroup.SETTINGS;
    PrimarySettings settings =
        usual.withGuard(usual.enforcedGuard().withSyncReplicas(confirmations));
    world = SimulationRun.of(7, servers == 5 ? 5 : 3, servers - 1, settings);
    group = new LosslessGroup(world);
    for (SimulatedDataServer server : world.servers()) {
      LosslessGroup.makeStock(server);
      server.setGuard(settings.enforcedGuard());
      server.barrier = Optional.of(new SimulatedBarrier(world, server));
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(server(1));
    world.run(3_000);
    group.forgetEvents();
  }

  private SimulatedDataServer server(int number) {
    return group.server(number);
  }

  private void powerOffMachine(int number) {
    server(number).powerOff();
    world.supervisor(number).powerOff();
  }

  private void awaitMembers(int... numbers) {
    List<Endpoint> wanted = Arrays.stream(numbers).mapToObj(n -> server(n).address).toList();
    world.runUntil(
        "the members are " + wanted,
        () ->
            world.supervisors().stream()
                .filter(SimulatedHost::isRunning)
                .allMatch(s -> s.master(MASTER).stock().orElseThrow().members().equals(wanted)),
        LEAVES_MILLIS);
  }

  private SimulatedDataServer awaitWrites() {
    int before = group.writes.count();
    for (int i = 0; i < 100 && group.writes.count() == before; i++) {
      group.writeEverywhere(100);
    }
    assertThat(group.writes.count()).isGreaterThan(before);
    SimulatedDataServer master =
        world.servers().stream()
            .filter(s -> s.isRunning() && s.isMaster())
            .findFirst()
            .orElseThrow();
    group.writes.assertAllAreOn(master);
    world.run(3_000);
    return master;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void theMasterRestartsAgainAndAgainWhileMachinesAreDead(int servers) {
    start(servers, servers / 2);
    powerOffMachine(servers);
    if (servers == 5) {
      powerOffMachine(4);
      awaitMembers(1, 2, 3);
    } else {
      awaitMembers(1, 2);
    }

    for (StartupData data : List.of(StartupData.DATA, StartupData.EMPTY, StartupData.OLD)) {
      SimulatedDataServer master = awaitWrites();
      master.kill();
      master.restart(data);
    }
    for (int i = 0; i < 2; i++) {
      awaitWrites();
      assertThat(group.switchOver(Optional.empty())).isEqualTo(EngineReply.OK);
    }
    awaitWrites();
    group.assertRecovers();
  }

  @ParameterizedTest
  @EnumSource(names = {"DATA", "EMPTY"})
  void aMachineThatReturnsJoinsAgain(StartupData data) {
    start(3, 1);
    powerOffMachine(3);
    awaitMembers(1, 2);
    awaitWrites();

    server(3).restart(data);
    world.supervisor(3).restart();
    world.runUntil("it has synced", server(3)::isLinked, 10_000);
    awaitMembers(1, 2, 3);
    powerOffMachine(2);
    awaitWrites();
  }

  @Test
  void theSetOutlastsARestartOfAllSupervisors() {
    start(3, 1);
    server(3).kill();
    awaitMembers(1, 2);
    world.run(1_000);
    Stream.concat(world.supervisors().stream(), Stream.of(server(1))).forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    server(1).restart(StartupData.EMPTY);

    assertThat(awaitWrites()).isSameAs(server(2));
  }

  @Test
  void aReplicaThatMayAloneHaveAWriteIsAwaited() {
    start(3, 1);
    server(2).streamDelayMillis = 600_000;
    group.writes.writeUntilAcknowledged(server(1));
    server(3).powerOff();
    world.run(2 * LEAVES_MILLIS);
    server(1).powerOff();

    group.writes.assertNoneIsAcknowledgedFor(10_000);
    assertThat(server(2).promotions).isZero();
    server(2).streamDelayMillis = 0;
    group.assertRecovers();
  }

  @Test
  void aFormerMemberConfirmsNothingForAProxyThatIsCutOff() {
    start(3, 1);
    world.isolate(server(3));
    awaitMembers(1, 2);
    world.isolate(server(1));
    world.network.restore(server(1), server(3));

    world.runUntil("the member takes over", server(2)::isMaster, 10_000);
    group.writes.assertNoneIsAcknowledgedFor(5_000);
    assertThat(server(3).isLinked()).isTrue();
    group.assertRecovers();
  }

  @Test
  void aFormerMemberThatIsAheadIsPreferred() {
    start(3, 1);
    world.isolate(server(3));
    awaitMembers(1, 2);
    world.network.cut(server(1), server(2));
    world.supervisors().forEach(s -> world.network.cut(s, server(1)));
    world.supervisors().forEach(SimulatedHost::pause);
    world.network.restore(server(1), server(3));
    server(1).barrier = Optional.empty(); // As with a client's own WAIT.
    group.writes.writeUntilAcknowledged(server(1));

    server(1).kill();
    world.network.heal();
    world.supervisors().forEach(SimulatedHost::resume);

    world.runUntil(
        "a replica takes over", () -> server(2).isMaster() || server(3).isMaster(), 60_000);
    group.writes.assertAllAreOn(server(3));
    assertThat(server(2).promotions).isZero();
  }

  @Test
  void theLastReplicaDoesNotLeave() {
    start(3, 1);
    server(3).kill();
    awaitMembers(1, 2);
    server(2).kill();
    world.run(2 * LEAVES_MILLIS);
    awaitMembers(1, 2);

    server(3).restart();
    awaitWrites();
    awaitMembers(1, 3);
  }

  @Test
  void aFlappingReplicaStopsNoWrite() {
    start(3, 1);
    group.forgetEvents();
    for (int i = 0; i < 6; i++) {
      server(3).kill();
      for (int step = 0; step < 120; step++) {
        if (step == 10 + 15 * i) {
          server(3).restart();
        }
        int before = group.writes.count();
        group.writes.write(server(1));
        world.run(100);
        assertThat(group.writes.count()).isGreaterThan(before);
      }
    }
    assertThat(group.events()).contains("+replica-set").doesNotContain("+selected-slave", "+odown");
  }

  @Test
  void aHealthyGroupHoldsNoElection() {
    start(3, 1);
    world.run(60_000);
    assertThat(group.events()).doesNotContain("+try-failover");
  }

  @Test
  void noMemberLeavesWithoutTheRightToCloseConnections() {
    start(3, 1);
    server(1).refusesClientList = true;
    server(3).kill();
    world.run(30_000);

    awaitMembers(1, 2, 3);
    assertThat(world.supervisors())
        .anyMatch(s ->
            s.master(MASTER).stock().orElseThrow().whyMembersStay().orElse("").contains("NOPERM"));
    awaitWrites();
  }

  @Test
  void aDeadMemberCostsTheSpareFailureAlsoAfterItHasLeft() {
    start(3, 1);
    assertThat(toleratedFailures()).isOne();

    server(3).kill();
    world.runUntil("no further failure is tolerated", () -> toleratedFailures() == 0, 10_000);
    awaitMembers(1, 2);
    assertThat(toleratedFailures()).isZero();
  }

  private int toleratedFailures() {
    SimulatedSupervisor supervisor = world.supervisor(1);
    HealthVerdict verdict =
        HealthChecks.report(supervisor.view(), supervisor.localNow()).masters().getFirst();
    return verdict.toleratedFailures(verdict.master().stock().orElseThrow());
  }

  @Test
  void aReplicaThatHasSkippedACommandLeaves() {
    start(3, 1);
    server(2).setPriority(1);
    server(2).hasSkippedCommands = true;
    world.run(11_000);
    awaitMembers(1, 3);
    server(1).kill();
    server(1).restart(StartupData.EMPTY);

    assertThat(awaitWrites()).isSameAs(server(3));
  }

  @Test
  void aSwitchoverThatCannotFinishGivesTheMasterItsRoleBack() {
    start(5, 1);
    List.of(server(4), server(5)).forEach(SimulatedHost::kill);
    world.run(1_500);
    world
        .supervisor(1)
        .onNotice((leader, notice) -> {
          if (notice.event().equals("+slave-detached")) {
            server(2).kill();
          }
        });

    assertThat(group.switchOver(Optional.of(server(2))).toString()).contains("ABORTED");
    assertThat(awaitWrites()).isSameAs(server(1));
    assertThat(group.events()).containsOnlyOnce("+selected-slave");
    assertThat(world.supervisor(1).notices).noneMatch(notice -> notice.event().equals("+odown"));
  }
}
