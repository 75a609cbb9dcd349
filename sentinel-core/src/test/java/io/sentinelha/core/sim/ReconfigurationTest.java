package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests events between a promotion and the end of its failover. */
final class ReconfigurationTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(5_000);

  /** A group whose leader has announced the new master and is waiting for a hung replica. */
  private static SimulationRun waiting(int supervisors, PrimarySettings settings) {
    SimulationRun world = SimulationRun.of(11, supervisors, 2, settings);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    world.data(2).setPriority(1);
    world.run(11_000);
    world.data(3).pause();
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, SimulationRun.MASTER), reply -> {});
    world.runUntil("promoted", () -> world.data(2).isMaster(), 5_000);
    world.runUntil("the leader announces it", () -> names(world, world.data(2)), 5_000);
    return world;
  }

  private static boolean names(SimulationRun world, SimulatedDataServer server) {
    return world.supervisors().stream()
        .allMatch(s -> s.master(SimulationRun.MASTER).address().equals(server.address));
  }

  @Test
  void aResetMeanwhileKeepsTheNewAddress() {
    SimulationRun world = waiting(2, SETTINGS.withFailoverTimeoutMillis(60_000));
    world.supervisor(1).ask(id -> new Event.Reset(id, List.of(SimulationRun.MASTER)), reply -> {});
    world.run(1_000);

    assertThat(names(world, world.data(2))).isTrue();
    assertThat(world.supervisor(1).disk().primaries().get(0).address())
        .isEqualTo(world.data(2).address);
  }

  @Test
  void aNewMasterThatDiesMeanwhileIsFailedOverOnceTheTimeIsUp() {
    SimulationRun world = waiting(1, SETTINGS.withQuorum(1));
    world.data(2).kill();
    world.data(3).resume();

    world.runUntil(
        "another master", () -> world.data(1).isMaster() || world.data(3).isMaster(), 20_000);
  }

  @Test
  void aNodeThatCannotBeDemotedYetDoesNotDelayTheOtherReplicas() {
    SimulationRun world = SimulationRun.of(11, 3, 3, SETTINGS.withFailoverTimeoutMillis(60_000));
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.data(3).setPriority(1);
    world.data(2).cannotSave = true;
    world.data(2).promoteByHand();
    world.run(11_000);

    world.data(1).kill();
    world.runUntil("the leader announces it", () -> names(world, world.data(3)), 5_000);

    world.runUntil("the last replica follows", world.data(4)::isLinked, 3_000);
  }
}
