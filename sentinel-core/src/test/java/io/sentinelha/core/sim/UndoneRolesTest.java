package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests recovery from conflicting role changes by supervisors or operators. */
final class UndoneRolesTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(5_000);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  private static World acquainted(long seed, int supervisors, int replicas, int quorum) {
    World world = World.of(seed, supervisors, replicas, SETTINGS.withQuorum(quorum));
    world.until("all supervisors know the group", world::isAcquainted, 15_000);
    world.run(11_000); // Wait for INFO from all servers.
    return world;
  }

  private static boolean said(World world, String event) {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(Notice::event)
        .anyMatch(event::equals);
  }

  private static boolean isWell(World world) {
    return world.servers().stream().anyMatch(server -> server.isPrimary() && world.allName(server));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void replicationCycleIsBroken(long seed) {
    World world = acquainted(seed, 3, 1, 2);
    world.data(2).setPriority(0); // So that no replica is eligible.
    world.run(11_000);

    world.data(1).follow(Optional.of(world.data(2).address));

    world.until("the master has its role back", () -> world.data(1).isPrimary(), 40_000);
    assertThat(said(world, "+restore-master")).isTrue();
    world.until("all agree", () -> isWell(world), 5_000);
  }

  /** An operator configures the address that the master had before the last failover. */
  @ParameterizedTest
  @MethodSource("seeds")
  void replicaMonitoredAsAMasterIsNotPromoted(long seed) {
    World world = acquainted(seed, 1, 2, 1);
    Supervisor supervisor = world.supervisor(1);
    supervisor.ask(id -> new Event.Remove(id, PRIMARY), reply -> {});
    supervisor.ask(id -> new Event.Monitor(id, PRIMARY, world.data(2).address, 1), reply -> {});

    world.run(60_000);
    assertThat(world.data(2).isPrimary()).isFalse();
    assertThat(world.data(1).isPrimary()).isTrue();
    assertThat(said(world, "+monitors-slave")).isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void subReplicaOfAReplicaMonitoredAsAMasterIsNotPromoted(long seed) {
    World world = World.of(seed, 0, 2, SETTINGS);
    world.data(3).follow(Optional.of(world.data(2).address));
    world.run(5_000);
    DurableState.Primary mistaken =
        new DurableState.Primary(
            PRIMARY,
            world.data(2).address,
            Epoch.ZERO,
            Epoch.ZERO,
            SETTINGS.withQuorum(1),
            List.of(world.data(3).address),
            List.of());
    world.begin(world.addSupervisor("a".repeat(40), List.of(mistaken)));
    world.run(60_000);

    assertThat(world.servers()).filteredOn(DataServer::isPrimary).containsExactly(world.data(1));
    assertThat(said(world, "+monitors-slave")).isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theMasterOfAnotherGroupAtAReplicasAddressIsLeftAlone(long seed) {
    World world = acquainted(seed, 1, 2, 1);
    DataServer stranger = world.data(3);
    stranger.follow(Optional.empty());
    world.supervisor(1).ask(id -> new Event.Monitor(id, "other", stranger.address, 1), reply -> {});
    world.run(40_000);
    assertThat(stranger.isPrimary()).isTrue();

    world.data(1).kill();
    world.run(40_000);
    assertThat(world.data(2).isPrimary()).isTrue();
    assertThat(stranger.isPrimary()).as("also by a failover").isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void voterWaitsForTheOutcomeBeforeCorrectingARole(long seed) {
    World world = acquainted(seed, 1, 2, 1);
    world.data(2).follow(Optional.empty());
    world.run(7_000);
    Supervisor voter = world.supervisor(1);
    voter.ask(
        id ->
            new Event.IsDownAsked(
                id, world.data(1).address.host(), world.data(1).address.port(), 5, "b".repeat(40)),
        reply -> {});

    world.run(7_500);
    assertThat(world.data(2).isPrimary()).isTrue();
    world.until("the role is corrected", () -> !world.data(2).isPrimary(), 15_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void masterPointedAtADeadServerIsRestored(long seed) {
    World world = acquainted(seed, 3, 2, 2);
    world.data(1).kill();
    world.until(
        "one is promoted",
        () -> !world.allName(world.data(1)) && isWell(world) && said(world, "+failover-end"),
        10_000);
    DataServer promoted = world.servers().stream().filter(world::allName).findFirst().orElseThrow();

    promoted.follow(Optional.of(world.data(1).address));
    world.run(20);
    world.until("it has its role back", promoted::isPrimary, 15_000);

    world.run(10_000);
    assertThat(isWell(world) && world.allName(promoted)).isTrue();
    assertThat(said(world, "+restore-master")).isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void masterThatCannotBeRestoredIsReplaced(long seed) {
    World world = acquainted(seed, 3, 2, 2);
    DataServer primary = world.data(1);
    primary.refusesTransactions = true;
    world.data(3).kill();
    world.run(2_000);

    primary.follow(Optional.of(world.data(3).address));

    world.until("another leads", () -> world.data(2).isPrimary(), 60_000);
    world.until("all agree", () -> world.allName(world.data(2)), 5_000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPromotionThatIsUndoneInFavourOfADeadServerIsRepeated(long seed) {
    World world = acquainted(seed, 3, 2, 2);
    List<DataServer> promoted = new ArrayList<>();
    for (Supervisor s : world.supervisors()) {
      s.onNotice(
          (who, notice) -> {
            if (notice.event().equals("+promoted-slave") && promoted.isEmpty()) {
              world.servers().stream()
                  .filter(server -> server != world.data(1) && server.isPrimary())
                  .forEach(promoted::add);
              promoted.get(0).follow(Optional.of(world.data(1).address));
            }
          });
    }
    world.data(1).kill();

    world.until("all agree", () -> !promoted.isEmpty() && isWell(world), 15_000);
    world.run(10_000);
    assertThat(world.allName(promoted.get(0)) && promoted.get(0).isPrimary()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noServerIsPointedAtAMasterWhosePromotionWasUndone(long seed) {
    World world = acquainted(seed, 3, 2, 2);
    List<Supervisor> leaders = new ArrayList<>();
    for (Supervisor s : world.supervisors()) {
      s.onNotice(
          (who, notice) -> {
            if (notice.event().equals("+selected-slave") && leaders.isEmpty()) {
              s.failDisk(true);
            } else if (notice.event().equals("+promoted-slave")) {
              leaders.add(s);
            }
          });
    }
    world.data(1).pause();
    world.until("one is promoted", () -> !leaders.isEmpty(), 10_000);
    DataServer promoted =
        world.servers().stream()
            .filter(s -> s != world.data(1) && s.isPrimary())
            .findFirst()
            .orElseThrow();
    world.data(1).resume();
    promoted.follow(Optional.of(world.data(1).address));
    world.run(1_500);
    leaders.get(0).failDisk(false);

    world.until("the leader announces it", () -> said(world, "+failover-end-undone"), 5_000);
    assertThat(world.data(1).isPrimary()).isTrue();
    world.until("the group has converged", () -> isWell(world), 60_000);
    assertThat(leaders.get(0).primary(PRIMARY).isFailingOver()).isFalse();
  }
}
