package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What compose files, playbooks and hooks do to a group ends no worse than with Redis Sentinel. */
final class RoutinesTest extends StockScenario {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaThatReturnsAsAMasterAndIsWrittenToIsDemoted(boolean hasOldFile) {
    start(2, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    replica.isAppendOnly = hasOldFile;
    replica.kill();
    replica.forgetMaster();
    replica.restart(hasOldFile ? StartupData.OLD : StartupData.EMPTY);
    replica.write(world.newWrite());
    long keys = replica.data().keys();

    world.runUntil("it is a replica again", replica::isLinked, 12_000);

    assertThat(events()).anyMatch(e -> e.matches("\\+slave-data-discarded .* keys " + keys));
  }

  @Test
  void supervisorsThatKnowTheMasterByTwoAddressesFailItOverTogether() {
    world = SimulationRun.of(1, 2, 2, SETTINGS);
    Endpoint other = new Endpoint("10.0.9.1", 6379);
    world.addAddress(world.data(1), other);
    DurableState.Primary monitored =
        new DurableState.Primary(
            MASTER, other, Epoch.ZERO, Epoch.ZERO, SETTINGS, List.of(), List.of());
    world.begin(world.addSupervisor("a".repeat(40), List.of(monitored)));
    world.runUntil("all know the group", world::isDiscoveryComplete, 20_000);
    world.run(3_000);
    assertThat(status()).doesNotContain("hello-ignored");

    world.supervisor(1).kill();
    world.data(1).kill();

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void supervisorsFollowServersThatStartInTheirFirstRoles(boolean keepAddresses) {
    SimulatedDataServer first = failOverOnce();
    world.supervisors().forEach(SimulatedHost::kill);
    world.servers().forEach(SimulatedHost::kill);

    first.forgetMaster();
    first.restart();
    if (keepAddresses) {
      world.data(2).restart();
      world.data(2).replicaOf(Optional.of(first.address));
    } else {
      new SimulatedDataServer(
          world, MASTER, "p3", new Endpoint("10.0.0.3", 6379), Optional.of(first.address));
    }
    world.supervisors().forEach(SimulatedHost::restart);

    awaitMaster(first, 2 * FAILOVER_MILLIS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void supervisorsThatKnowOnlyAReplicaReportItAndChangeNothing(boolean isLinkBroken) {
    SimulatedDataServer named = failOverOnce();
    world.supervisors().forEach(SimulatedHost::kill);
    if (isLinkBroken) {
      world.data(2).kill();
    }
    world.supervisors().forEach(SimulatedSupervisor::restartWithFirstState);
    world.run(30_000 + DELAY_MILLIS);

    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.run(FAILOVER_MILLIS);

    assertThat(replies).singleElement().asString().contains("NOGOODSLAVE");
    assertThat(named.isMaster()).isFalse();
    assertThat(world.supervisor(1).view().primaries().values())
        .allMatch(master -> master.address().equals(named.address) && master.replicas().isEmpty());
    assertThat(status()).contains("do not manage", "'sentinel monitor' line", "REPLICAOF NO ONE");
  }

  @Test
  void aSupervisorThatKnowsOnlyAReplicaLearnsTheMasterFromItsPeers() {
    failOverOnce();
    world.supervisor(1).kill();

    world.supervisor(1).restartWithFirstState();

    awaitMaster(world.data(2), 3 * FAILOVER_MILLIS);
  }

  @Test
  void aResetDuringAFailoverKeepsTheReplicasThatStillFollowTheDeadMaster() {
    start(3, SETTINGS).kill();
    world.runUntil(
        "a replica is promoted",
        () -> events().stream().anyMatch(e -> e.startsWith("+promoted-slave")),
        FAILOVER_MILLIS);

    for (long at = 0; at < 300; at += 20) {
      world.scheduler.in(at, () -> sendToAll(id -> new Event.Reset(id, List.of(MASTER))));
    }
    world.run(500);

    assertThat(world.supervisors())
        .flatMap(supervisor -> supervisor.view().primaries().values())
        .allMatch(master -> master.replicas().size() >= 2);
    world.runUntil(
        "both other replicas follow the new master",
        () -> world.servers().stream().skip(1).filter(SimulatedDataServer::isLinked).count() == 2,
        10_000);
  }

  @Test
  void repeatedResetsDoNotPreventAFailover() {
    start(2, SETTINGS).kill();

    for (long at = 300; at < FAILOVER_MILLIS; at += 300) {
      world.scheduler.in(at, () -> sendToAll(id -> new Event.Reset(id, List.of(MASTER))));
    }

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatAHookHasPausedIsFailedOverAtOnce() {
    SimulatedDataServer master = start(1, SETTINGS.withDownAfterMillis(60_000));
    master.isPausedByClient = true;
    world.run(2_500);

    force();

    awaitMaster(world.data(2), 1_000);
    world.runUntil("the paused master is demoted", () -> !master.isMaster(), 100);
  }

  @Test
  void aMasterThatHasJustReturnedStaysWhenTheQuorumIsLowered() {
    SimulatedDataServer master = start(2, SETTINGS.withDownAfterMillis(5_000).withQuorum(4));
    master.kill();
    world.run(8_500);

    master.restart();
    sendToAll(id -> new Event.Set(id, MASTER, List.of("quorum", "2")));
    world.run(5_000);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCommandStraightAfterASyncSucceeds(boolean isSwitchover) {
    start(1, SETTINGS.withDownAfterMillis(30_000));
    SimulatedDataServer replica = world.data(2);
    world.configureReplication(60_000, 2_500, 1_000);
    replica.kill();
    replica.restart(StartupData.EMPTY);
    world.runUntil("the replica is in sync", replica::isLinked, 10_000);

    List<EngineReply> replies = new ArrayList<>();
    world
        .supervisor(1)
        .ask(
            id ->
                isSwitchover
                    ? new Event.Switchover(id, MASTER, Optional.of(replica.address), 5_000)
                    : new Event.ForceFailover(id, MASTER),
            replies::add);
    world.run(FAILOVER_MILLIS);

    assertThat(replies).containsExactly(EngineReply.OK);
    assertThat(world.allAgreeOn(replica)).isTrue();
  }

  /** Each change of role closes a node's connections, and a young one is not replaced at once. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCommandStraightAfterTwoSwitchoversSucceeds(boolean isSwitchover) {
    SimulatedDataServer first = start(2, SETTINGS.withDownAfterMillis(5_000));
    List<EngineReply> replies = new ArrayList<>();
    for (SimulatedDataServer to : List.of(world.data(2), first)) {
      world
          .supervisor(1)
          .ask(
              id -> new Event.Switchover(id, MASTER, Optional.of(to.address), 5_000), replies::add);
      world.run(400);
      assertThat(world.allAgreeOn(to)).isTrue();
    }

    world.supervisor(2).ask(plannedFailover(isSwitchover), replies::add);
    world.run(FAILOVER_MILLIS);

    assertThat(replies).containsExactly(EngineReply.OK, EngineReply.OK, EngineReply.OK);
    assertThat(first.isMaster()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPlannedFailoverIsRefusedAtOnceIfTheMasterHasJustDied(boolean isSwitchover) {
    start(2, SETTINGS.withDownAfterMillis(5_000)).kill();
    world.run(50);

    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(plannedFailover(isSwitchover), replies::add);
    world.run(50);

    assertThat(replies).singleElement().asString().contains("NOGOODPRIMARY");
  }

  @Test
  void aFailoverIsRefusedSoonIfTheOnlyReplicaHangs() {
    start(1, SETTINGS.withDownAfterMillis(30_000));
    world.data(2).pause();
    world.run(6_000);

    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.run(1_100);

    assertThat(replies).singleElement().asString().contains("NOGOODSLAVE");
  }

  /** Returns the first master of a pair, which is now the replica. */
  private SimulatedDataServer failOverOnce() {
    SimulatedDataServer first = start(1, SETTINGS);
    force();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    world.run(5_000);
    return first;
  }

  private static LongFunction<Event> plannedFailover(boolean isSwitchover) {
    return id ->
        isSwitchover
            ? new Event.Switchover(id, MASTER, Optional.empty(), 5_000)
            : new Event.HandOver(id, MASTER);
  }

  private void sendToAll(LongFunction<Event> command) {
    world.supervisors().forEach(supervisor -> supervisor.ask(command, reply -> {}));
  }
}
