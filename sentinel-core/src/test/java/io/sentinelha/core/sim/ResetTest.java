package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator splits two replicas off as a pair, and releases them with SENTINEL RESET. */
final class ResetTest extends StockScenario {

  private static final int NEW_MASTER = 4;
  private static final int NEW_REPLICA = 5;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHealthyGroupForgetsThePair(boolean hasSeenTheSplit) {
    start(4, SETTINGS.withFailoverTimeoutMillis(10_000));
    splitOff(hasSeenTheSplit);

    resetAll();
    world.run(40_000);

    assertPairIsIntactAndForgotten();
    assertThat(known()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailoverThatTheResetPrecedesSparesThePair(boolean hasSeenTheSplit) {
    SimulatedDataServer master = start(4, SETTINGS.withFailoverTimeoutMillis(10_000));
    splitOff(hasSeenTheSplit);
    master.kill();
    world.run(300);

    resetAll();
    awaitAnotherMaster(2 * FAILOVER_MILLIS);
    world.run(40_000);

    assertPairIsIntactAndForgotten();
    assertThat(List.of(world.data(2), world.data(3))).anyMatch(SimulatedDataServer::isLinked);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, true"})
  void aMasterThatReturnsCompletesTheReset(boolean hasSeenTheSplit, boolean doSupervisorsRestart) {
    SimulatedDataServer master = start(4, SETTINGS.withDownAfterMillis(30_000));
    master.pause();
    world.run(2_500);
    splitOff(hasSeenTheSplit);

    resetAll();
    world.run(500);
    if (doSupervisorsRestart) {
      world.supervisors().forEach(SimulatedHost::kill);
      world.supervisors().forEach(SimulatedHost::restart);
    }
    master.resume();
    world.run(40_000);

    assertPairIsIntactAndForgotten();
    assertThat(known()).hasSize(2);
  }

  private void splitOff(boolean isSeen) {
    world.data(NEW_MASTER).promoteByHand();
    world.data(NEW_REPLICA).replicaOf(Optional.of(world.data(NEW_MASTER).address));
    // Unlike the model, Redis notices at once that a replica has closed its connection.
    world.data(1).replication().forgetLinked(world.data(NEW_MASTER));
    world.data(1).replication().forgetLinked(world.data(NEW_REPLICA));
    world.run(500);
    if (isSeen) {
      world.supervisors().forEach(supervisor -> supervisor.feed(new Event.Refresh(MASTER, 0)));
      world.run(100);
    }
  }

  private void resetAll() {
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.ask(id -> new Event.Reset(id, List.of(MASTER)), reply -> {});
    }
  }

  private List<Endpoint> known() {
    return world.supervisor(1).master(MASTER).replicas().stream().map(NodeView::address).toList();
  }

  private void assertPairIsIntactAndForgotten() {
    SimulatedDataServer split = world.data(NEW_MASTER);
    assertThat(split.isMaster()).isTrue();
    assertThat(world.data(NEW_REPLICA).follows()).contains(split.address);
    assertThat(world.supervisor(1).addressOf(MASTER)).get().isNotEqualTo(split.address);
    assertThat(known()).doesNotContain(split.address, world.data(NEW_REPLICA).address);
  }
}
