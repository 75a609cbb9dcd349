package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests SENTINEL REMOVE-REPLICA and REMOVE-SUPERVISOR. */
final class RemovalTest {

  private static SimulationRun group(int supervisors) {
    SimulationRun world =
        SimulationRun.of(1, supervisors, 2, PrimarySettings.defaults(2).withDownAfterMillis(1_000));
    world.runUntil("all know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    return world;
  }

  private static String remove(SimulationRun world, Kind kind, SimulatedHost host) {
    List<EngineReply> replies = new ArrayList<>();
    world
        .supervisor(1)
        .ask(
            id -> new Event.RemoveNode(id, MASTER, kind, host.address.toString(), 1), replies::add);
    world.runUntil("a reply", () -> !replies.isEmpty(), 10_000);
    return replies.get(0) instanceof EngineReply.OkWithMessage told
        ? told.text()
        : ((EngineReply.Refused) replies.get(0)).text();
  }

  private static void restartSupervisors(SimulationRun world) {
    List<SimulatedSupervisor> running =
        world.supervisors().stream().filter(SimulatedHost::isRunning).toList();
    running.forEach(SimulatedSupervisor::kill);
    running.forEach(SimulatedSupervisor::restart);
  }

  private static void assertReplicas(SimulationRun world, int count) {
    assertThat(world.supervisors()).allMatch(s -> s.replicasOf(MASTER) == count);
  }

  @Test
  void aDetachedReplicaStaysOutEvenForASupervisorThatWasDown() {
    SimulationRun world = group(3);
    world.supervisor(3).kill();
    world.data(3).replicaOf(Optional.empty());
    assertThat(remove(world, Kind.REPLICA, world.data(3))).startsWith("Removed at 2 of 3");

    restartSupervisors(world);
    world.supervisor(3).restart();
    world.run(60_000);
    assertReplicas(world, 1);
    assertThat(world.data(3).roleChanges).isZero();
  }

  @Test
  void anAttachedReplicaStaysOutUntilItAttachesAgain() {
    SimulationRun world = group(3);
    assertThat(remove(world, Kind.REPLICA, world.data(3)))
        .isEqualTo("Removed at 3 of 3 supervisors");
    restartSupervisors(world);
    world.run(30_000);
    assertReplicas(world, 1);

    world.supervisor(3).kill(); // It sees neither the detaching nor the return.
    world.data(3).replicaOf(Optional.empty());
    world.run(30_000);
    restartSupervisors(world);
    world.data(3).replicaOf(Optional.of(world.data(1).address));
    world.run(15_000);
    world.supervisor(3).restart();
    world.run(15_000);
    assertReplicas(world, 2);
  }

  @Test
  void theMasterAndUnknownNodesAreRefused() {
    SimulationRun world = group(3);
    assertThat(remove(world, Kind.REPLICA, world.data(1))).contains("is the master");
    assertThat(remove(world, Kind.REPLICA, world.supervisor(2))).startsWith("ERR No replica");
    assertThat(remove(world, Kind.SUPERVISOR, world.supervisor(1))).startsWith("ERR No other");
  }

  @Test
  void removedSupervisorsNoLongerCountTowardTheMajority() {
    SimulationRun world = group(5);
    for (int i = 4; i <= 5; i++) {
      world.supervisor(i).kill();
      world.run(100);
      assertThat(remove(world, Kind.SUPERVISOR, world.supervisor(i))).startsWith("Removed at ");
    }
    restartSupervisors(world);
    world.supervisor(3).kill();
    world.run(3_000);
    world.data(1).kill();

    world.runUntil(
        "two of three fail over",
        () -> world.allAgreeOn(world.data(2)) || world.allAgreeOn(world.data(3)),
        10_000);
  }

  @Test
  void aSupervisorThatRunsAgainCountsAgain() {
    SimulationRun world = group(3);
    assertThat(remove(world, Kind.SUPERVISOR, world.supervisor(3))).endsWith("stop it first");
    world.supervisor(3).kill();
    world.run(100);
    assertThat(remove(world, Kind.SUPERVISOR, world.supervisor(3)))
        .isEqualTo("Removed at 2 of 2 supervisors");
    world.supervisor(2).kill();
    world.run(100);
    assertThat(remove(world, Kind.SUPERVISOR, world.supervisor(2))).startsWith("NOQUORUM");

    world.supervisor(3).restart();
    world.run(5_000);
    world.supervisor(2).restart(); // It still has the removal.
    world.run(5_000);
    assertThat(world.isDiscoveryComplete()).isTrue();
  }

  @Test
  void inALosslessGroupTheReplicaLeavesTheReplicaSet() {
    LosslessGroup group = LosslessGroup.of(4).start();
    SimulationRun world = group.world;
    assertThat(remove(world, Kind.REPLICA, group.server(4))).endsWith("stop it first");
    assertReplicas(world, 3);

    group.server(4).kill();
    world.run(8_000);
    assertThat(remove(world, Kind.REPLICA, group.server(4)))
        .isEqualTo("Removed at 3 of 3 supervisors");
    assertThat(group.server(1).participant.led().orElseThrow().sets())
        .singleElement()
        .matches(set -> set.members().size() == 3);

    group.server(1).kill();
    world.runUntil(
        "a new master",
        () -> world.allAgreeOn(group.server(2)) || world.allAgreeOn(group.server(3)),
        10_000);
    assertReplicas(world, 2);

    group.server(4).restart();
    group.server(4).replicaOf(world.supervisor(1).addressOf(MASTER));
    group.assertRecovers();
    group.awaitFullReplicaSet();
  }
}
