package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal.Kind;
import io.sentinelha.core.engine.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests SENTINEL REMOVE-REPLICA and REMOVE-SUPERVISOR. */
final class RemovalTest {

  private static World group(int supervisors) {
    World world =
        World.of(1, supervisors, 2, PrimarySettings.defaults(2).withDownAfterMillis(1_000));
    world.until("all know the group", world::isAcquainted, 15_000);
    world.run(3_000);
    return world;
  }

  private static String remove(World world, Kind kind, Host host) {
    List<Reply> replies = new ArrayList<>();
    world
        .supervisor(1)
        .ask(
            id -> new Event.RemoveNode(id, PRIMARY, kind, host.address.toString(), 1),
            replies::add);
    world.until("a reply", () -> !replies.isEmpty(), 10_000);
    return replies.get(0) instanceof Reply.Told told
        ? told.text()
        : ((Reply.Refused) replies.get(0)).text();
  }

  private static void restartSupervisors(World world) {
    List<Supervisor> running = world.supervisors().stream().filter(Host::isRunning).toList();
    running.forEach(Supervisor::kill);
    running.forEach(Supervisor::restart);
  }

  private static void assertReplicas(World world, int count) {
    assertThat(world.supervisors()).allMatch(s -> s.replicasOf(PRIMARY) == count);
  }

  @Test
  void aDetachedReplicaStaysOutEvenForASupervisorThatWasDown() {
    World world = group(3);
    world.supervisor(3).kill();
    world.data(3).follow(Optional.empty());
    assertThat(remove(world, Kind.REPLICA, world.data(3))).startsWith("Removed at 2 of 3");

    restartSupervisors(world);
    world.supervisor(3).restart();
    world.run(60_000);
    assertReplicas(world, 1);
    assertThat(world.data(3).orders).isZero();
  }

  @Test
  void anAttachedReplicaStaysOutUntilItAttachesAgain() {
    World world = group(3);
    assertThat(remove(world, Kind.REPLICA, world.data(3)))
        .isEqualTo("Removed at 3 of 3 supervisors");
    restartSupervisors(world);
    world.run(30_000);
    assertReplicas(world, 1);

    world.supervisor(3).kill(); // It sees neither the detaching nor the return.
    world.data(3).follow(Optional.empty());
    world.run(30_000);
    restartSupervisors(world);
    world.data(3).follow(Optional.of(world.data(1).address));
    world.run(15_000);
    world.supervisor(3).restart();
    world.run(15_000);
    assertReplicas(world, 2);
  }

  @Test
  void theMasterAndUnknownNodesAreRefused() {
    World world = group(3);
    assertThat(remove(world, Kind.REPLICA, world.data(1))).contains("is the master");
    assertThat(remove(world, Kind.REPLICA, world.supervisor(2))).startsWith("ERR No replica");
    assertThat(remove(world, Kind.SUPERVISOR, world.supervisor(1))).startsWith("ERR No other");
  }

  @Test
  void removedSupervisorsNoLongerCountTowardTheMajority() {
    World world = group(5);
    for (int i = 4; i <= 5; i++) {
      world.supervisor(i).kill();
      world.run(100);
      assertThat(remove(world, Kind.SUPERVISOR, world.supervisor(i))).startsWith("Removed at ");
    }
    restartSupervisors(world);
    world.supervisor(3).kill();
    world.run(3_000);
    world.data(1).kill();

    world.until(
        "two of three fail over",
        () -> world.allName(world.data(2)) || world.allName(world.data(3)),
        10_000);
  }

  @Test
  void aSupervisorThatRunsAgainCountsAgain() {
    World world = group(3);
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
    assertThat(world.isAcquainted()).isTrue();
  }

  @Test
  void inALosslessGroupTheReplicaLeavesTheReplicaSet() {
    LosslessGroup group = LosslessGroup.of(4).start();
    World world = group.world;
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
    world.until(
        "a new master",
        () -> world.allName(group.server(2)) || world.allName(group.server(3)),
        10_000);
    assertReplicas(world, 2);

    group.server(4).restart();
    group.server(4).follow(world.supervisor(1).addressOf(PRIMARY));
    group.assertRecovers();
    group.awaitFullReplicaSet();
  }
}
