package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hellos that name an unknown master: of another group, or of failovers that were missed. */
final class ForeignHelloTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);
  private static final Endpoint OTHER_MASTER = new Endpoint("10.8.0.1", 6379);
  private static final Endpoint OTHER_SUPERVISOR = new Endpoint("10.8.1.1", 26379);

  private final SimulationRun world = SimulationRun.of(1, 3, 1, SETTINGS);

  ForeignHelloTest() {
    world.runUntil("all know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
  }

  private static String hello(Endpoint master, long epoch) {
    return new HelloMessage(OTHER_SUPERVISOR, "f".repeat(40), epoch, MASTER, master, epoch)
        .format();
  }

  private void publish(SimulatedDataServer server, String hello) {
    for (int i = 0; i < 3; i++) {
      server.publish(hello);
      world.run(2_000);
    }
  }

  private String status() {
    SimulatedSupervisor asked = world.supervisor(1);
    return StatusJson.of(HealthChecks.report(asked.view(), asked.localNow()), "", 0);
  }

  private void agreeOnMembers() {
    List<String> ids = world.supervisors().stream().map(SimulatedSupervisor::runId).toList();
    Electorate members = new Electorate(1, Epoch.ZERO, ids, List.of(), 0, false);
    world.supervisors().forEach(supervisor -> supervisor.feed(new Event.Voters(members)));
  }

  private SimulatedDataServer addReplica(int n, SimulatedDataServer master) {
    Endpoint address = new Endpoint("10.0.0." + n, 6379);
    SimulatedDataServer added =
        new SimulatedDataServer(world, MASTER, MASTER + n, address, Optional.of(master.address));
    world.run(12_000);
    return added;
  }

  private void failOver(SimulatedDataServer from, SimulatedDataServer to) {
    from.kill();
    world.runUntil(to + " is the master", () -> world.allAgreeOn(to), 20_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherGroupsMasterIsReportedAndNotFollowed(boolean withMembers) {
    if (withMembers) {
      agreeOnMembers();
    }
    publish(world.data(1), hello(OTHER_MASTER, 5));
    world.run(30_000);

    assertThat(world.allAgreeOn(world.data(1))).isTrue();
    assertThat(world.data(1).isMaster()).isTrue();
    assertThat(world.supervisor(1).peersOf(MASTER)).isEqualTo(2);
    assertThat(world.supervisor(1).view().currentEpoch()).isEqualTo(Epoch.ZERO);
    assertThat(world.supervisor(1).notices)
        .extracting(Notice::event)
        .containsOnlyOnce("-hello-ignored");
    assertThat(status()).contains("hello-ignored", OTHER_MASTER.toString());
    world.run(300_000);
    assertThat(status()).doesNotContain("hello-ignored");
  }

  @Test
  void earlierHellosDoNotMakeTheSenderTrusted() {
    publish(world.data(1), hello(OTHER_MASTER, 0));
    world.data(1).kill();
    publish(world.data(2), hello(OTHER_MASTER, 5));

    assertThat(world.allAgreeOn(world.data(2))).isTrue();
  }

  @Test
  void aReplicaThatWasMovedToAnotherGroupProvesNothing() {
    world.data(2).replicaOf(Optional.of(OTHER_MASTER));
    publish(world.data(2), hello(OTHER_MASTER, 5));

    assertThat(world.allAgreeOn(world.data(1))).isTrue();
  }

  @Test
  void onePeerThatNowMonitorsAnotherGroupIsNotFollowedEvenWhenTheMasterFailsLater() {
    SimulatedSupervisor moved = world.supervisor(3);
    moved.kill();
    String hello =
        new HelloMessage(moved.address, moved.runId(), 5, MASTER, OTHER_MASTER, 5).format();
    for (int i = 0; i < 4; i++) {
      publish(world.data(1), hello);
    }
    assertThat(world.allAgreeOn(world.data(1))).isTrue();

    failOver(world.data(1), world.data(2));
  }

  @Test
  void withAMemberListOnlyVotersMoveTheMaster() {
    agreeOnMembers();
    publish(world.data(1), hello(world.data(2).address, 5));

    assertThat(world.allAgreeOn(world.data(1))).isTrue();
    assertThat(status()).contains("neither a cluster member");
  }

  /** Supervisor 3 misses three failovers, after which none of the nodes that it knew is left. */
  private SimulatedDataServer replaceAllNodes() {
    world.supervisor(3).kill();
    failOver(world.data(1), world.data(2));
    SimulatedDataServer third = addReplica(3, world.data(2));
    failOver(world.data(2), third);
    SimulatedDataServer fourth = addReplica(4, third);
    failOver(third, fourth);
    return fourth;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSupervisorCatchesUpFromOnePeerWhenAllItsNodesAreGone(boolean hasLostItsState) {
    SimulatedDataServer master = replaceAllNodes();
    world.supervisor(2).kill();
    if (hasLostItsState) {
      world.supervisor(3).restartWithFirstState();
    } else {
      world.supervisor(3).restart();
    }

    world.runUntil("it has caught up", () -> world.allAgreeOn(master), 5_000);
  }

  @Test
  void mostPeersOutweighAnOldMasterThatOnlyThisSupervisorReaches() {
    SimulatedDataServer master = replaceAllNodes();
    world.network.cut(world.supervisor(1), world.data(1));
    world.network.cut(world.supervisor(2), world.data(1));
    world.data(1).restart();
    world.supervisor(3).restart();

    world.runUntil("it has caught up", () -> world.allAgreeOn(master), 5_000);
  }

  @Test
  void aMasterThatReplicatesFromTheNamedServerProvesTheFailover() {
    SimulatedDataServer master = replaceAllNodes();
    world.data(1).restart();
    world.runUntil("the old master is a replica", world.data(1)::isLinked, 20_000);
    world.supervisor(2).kill();
    world.supervisor(3).restartWithFirstState();

    world.runUntil("it has caught up", () -> world.allAgreeOn(master), 5_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void supervisorsWithoutStateLeaveAFormerMasterThatTheGroupHasForgotten(int redeployed) {
    failOver(world.data(1), world.data(2));
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.ask(id -> new Event.Reset(id, List.of(MASTER)), reply -> {});
      world.run(5_000);
    }
    List<SimulatedSupervisor> lost = world.supervisors().subList(0, redeployed);
    lost.forEach(SimulatedSupervisor::kill);
    world.data(1).restart();
    lost.forEach(SimulatedSupervisor::restartWithFirstState);

    world.runUntil("they have caught up", () -> world.allAgreeOn(world.data(2)), 5_000);
    world.runUntil("the old master is a replica", world.data(1)::isLinked, 20_000);
  }

  @Test
  void aGroupThatHasNeverFailedOverIgnoresAStrangerThatKnowsItsAddress() {
    for (int i = 0; i < 3; i++) {
      world.supervisor(1).feed(new Event.HelloTold(hello(OTHER_MASTER, 5)));
      world.run(2_000);
    }

    assertThat(world.allAgreeOn(world.data(1))).isTrue();
  }
}
