package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.RestraintKind;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests recovery from conflicting role changes by supervisors or operators. */
final class ConflictingRoleChangesTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(5_000);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  private static SimulationRun startedGroup(long seed, int supervisors, int replicas, int quorum) {
    SimulationRun world =
        SimulationRun.of(seed, supervisors, replicas, SETTINGS.withQuorum(quorum));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000); // Wait for INFO from all servers.
    return world;
  }

  private static boolean published(SimulationRun world, String event) {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(Notice::event)
        .anyMatch(event::equals);
  }

  private static boolean hasConverged(SimulationRun world) {
    return world.servers().stream()
        .anyMatch(server -> server.isMaster() && world.allAgreeOn(server));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void replicationCycleIsBroken(long seed) {
    SimulationRun world = startedGroup(seed, 3, 1, 2);
    world.data(2).setPriority(0); // So that no replica is eligible.
    world.run(11_000);

    world.data(1).replicaOf(Optional.of(world.data(2).address));

    world.runUntil("the master has its role back", () -> world.data(1).isMaster(), 40_000);
    assertThat(published(world, "+restore-master")).isTrue();
    world.runUntil("all agree", () -> hasConverged(world), 5_000);
  }

  /** An operator configures the address that the master had before the last failover. */
  @ParameterizedTest
  @MethodSource("seeds")
  void replicaMonitoredAsAMasterIsNotPromoted(long seed) {
    SimulationRun world = startedGroup(seed, 1, 2, 1);
    SimulatedSupervisor supervisor = world.supervisor(1);
    supervisor.ask(id -> new Event.Remove(id, MASTER), reply -> {});
    supervisor.ask(id -> new Event.Monitor(id, MASTER, world.data(2).address, 1), reply -> {});

    world.run(60_000);
    assertThat(world.data(2).isMaster()).isFalse();
    assertThat(world.data(1).isMaster()).isTrue();
    assertThat(published(world, "+monitors-slave")).isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void subReplicaOfAReplicaMonitoredAsAMasterIsNotPromotedBeforeTheDeadline(long seed) {
    SimulationRun world = SimulationRun.of(seed, 0, 2, SETTINGS);
    world.data(3).replicaOf(Optional.of(world.data(2).address));
    world.run(5_000);
    DurableState.Primary mistaken =
        new DurableState.Primary(
            MASTER,
            world.data(2).address,
            Epoch.ZERO,
            Epoch.ZERO,
            SETTINGS.withQuorum(1).withMaxFailoverDelayMillis(60_000),
            List.of(world.data(3).address),
            List.of());
    world.begin(world.addSupervisor("a".repeat(40), List.of(mistaken)));
    world.run(60_000);

    assertThat(world.servers())
        .filteredOn(SimulatedDataServer::isMaster)
        .containsExactly(world.data(1));
    assertThat(world.supervisor(1).master(MASTER).restraint())
        .map(Restraint::reason)
        .contains(RestraintKind.IMPORTING.reason());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theMasterOfAnotherGroupAtAReplicasAddressIsLeftAlone(long seed) {
    SimulationRun world = startedGroup(seed, 1, 2, 1);
    SimulatedDataServer stranger = world.data(3);
    stranger.replicaOf(Optional.empty());
    world.supervisor(1).ask(id -> new Event.Monitor(id, "other", stranger.address, 1), reply -> {});
    world.run(40_000);
    assertThat(stranger.isMaster()).isTrue();

    world.data(1).kill();
    world.run(40_000);
    assertThat(world.data(2).isMaster()).isTrue();
    assertThat(stranger.isMaster()).as("also by a failover").isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void voterWaitsForTheOutcomeBeforeCorrectingARole(long seed) {
    SimulationRun world = startedGroup(seed, 1, 2, 1);
    world.data(2).replicaOf(Optional.empty());
    world.run(7_000);
    SimulatedSupervisor voter = world.supervisor(1);
    voter.ask(
        id ->
            new Event.IsDownAsked(
                id,
                world.data(1).address.host(),
                world.data(1).address.port(),
                5,
                "b".repeat(40),
                0,
                false),
        reply -> {});

    world.run(7_500);
    assertThat(world.data(2).isMaster()).isTrue();
    world.runUntil("the role is corrected", () -> !world.data(2).isMaster(), 15_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void masterPointedAtADeadServerIsRestored(long seed) {
    SimulationRun world = startedGroup(seed, 3, 2, 2);
    world.data(1).kill();
    world.runUntil(
        "one is promoted",
        () ->
            !world.allAgreeOn(world.data(1))
                && hasConverged(world)
                && published(world, "+failover-end"),
        10_000);
    SimulatedDataServer promoted =
        world.servers().stream().filter(world::allAgreeOn).findFirst().orElseThrow();

    promoted.replicaOf(Optional.of(world.data(1).address));
    world.run(20);
    world.runUntil("it has its role back", promoted::isMaster, 15_000);

    world.run(10_000);
    assertThat(hasConverged(world) && world.allAgreeOn(promoted)).isTrue();
    assertThat(published(world, "+restore-master")).isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void masterThatCannotBeRestoredIsReplaced(long seed) {
    SimulationRun world = startedGroup(seed, 3, 2, 2);
    SimulatedDataServer master = world.data(1);
    master.refusesTransactions = true;
    world.data(3).kill();
    world.run(2_000);

    master.replicaOf(Optional.of(world.data(3).address));

    world.runUntil("another leads", () -> world.data(2).isMaster(), 60_000);
    world.runUntil("all agree", () -> world.allAgreeOn(world.data(2)), 5_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPromotionThatIsUndoneInFavourOfADeadServerIsRepeated(long seed) {
    SimulationRun world = startedGroup(seed, 3, 2, 2);
    List<SimulatedDataServer> promoted = new ArrayList<>();
    for (SimulatedSupervisor s : world.supervisors()) {
      s.onNotice((who, notice) -> {
        if (notice.event().equals("+promoted-slave") && promoted.isEmpty()) {
          world.servers().stream()
              .filter(server -> server != world.data(1) && server.isMaster())
              .forEach(promoted::add);
          promoted.get(0).replicaOf(Optional.of(world.data(1).address));
        }
      });
    }
    world.data(1).kill();

    world.runUntil("all agree", () -> !promoted.isEmpty() && hasConverged(world), 15_000);
    world.run(10_000);
    assertThat(world.allAgreeOn(promoted.get(0)) && promoted.get(0).isMaster()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void noServerIsPointedAtAMasterWhosePromotionWasUndone(long seed) {
    SimulationRun world = startedGroup(seed, 3, 2, 2);
    List<SimulatedSupervisor> leaders = new ArrayList<>();
    for (SimulatedSupervisor s : world.supervisors()) {
      s.onNotice((who, notice) -> {
        if (notice.event().equals("+selected-slave") && leaders.isEmpty()) {
          s.failDisk(true);
        } else if (notice.event().equals("+promoted-slave")) {
          leaders.add(s);
        }
      });
    }
    world.data(1).pause();
    world.runUntil("one is promoted", () -> !leaders.isEmpty(), 10_000);
    SimulatedDataServer promoted =
        world.servers().stream()
            .filter(s -> s != world.data(1) && s.isMaster())
            .findFirst()
            .orElseThrow();
    world.data(1).resume();
    promoted.replicaOf(Optional.of(world.data(1).address));
    world.run(1_500);
    leaders.get(0).failDisk(false);

    world.runUntil(
        "the leader announces it", () -> published(world, "+failover-end-undone"), 5_000);
    assertThat(world.data(1).isMaster()).isTrue();
    world.runUntil("the group has converged", () -> hasConverged(world), 60_000);
    assertThat(leaders.get(0).master(MASTER).isFailingOver()).isFalse();
  }
}
