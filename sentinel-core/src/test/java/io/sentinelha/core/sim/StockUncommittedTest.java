package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.model.NodeSnapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a lossless group of Redis servers, a master that no majority has saved confirms nothing. */
final class StockUncommittedTest {

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaThatMissedASwitchoverConfirmsNothingForItsFormerMaster(boolean isPlanned) {
    switchOverWithoutThird();
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.onNotice((leader, notice) -> {
        if (notice.event().equals("+selected-slave") && first.promotions == 0) {
          world.supervisors().forEach(s -> world.network.cutOneWay(first, s));
        }
      });
    }
    if (isPlanned) {
      world
          .supervisor(1)
          .ask(id -> new Event.Switchover(id, MASTER, Optional.empty(), 10_000), reply -> {});
    } else {
      second.replicaOf(Optional.of(NodeSnapshot.NO_MASTER));
    }
    world.runUntil("a leader acts", () -> group.events().contains("+elected-leader"), 15_000);
    world.run(100);
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(s -> s.onNotice((leader, notice) -> {}));
    world.network.restore(first, third);
    group.writeEverywhere(8_000);

    world.servers().forEach(SimulatedHost::kill);

    group.assertRecovers();
  }

  @Test
  void theWayBackIsOpenWhileThatReplicaIsOutOfReach() {
    switchOverWithoutThird();
    assertThat(group.switchOver(Optional.of(first))).isEqualTo(EngineReply.OK);
    group.writes.writeUntilAcknowledged(first);
    assertThat(group.events()).doesNotContain("+odown");
    group.assertRecovers();
  }

  @Test
  void aStoppedReplicaPreventsNoSwitchover() {
    third.kill();
    for (SimulatedDataServer next : List.of(second, first)) {
      world.run(15_000);
      group.switchOver(Optional.of(next));
      group.writes.writeUntilAcknowledged(next);
    }
  }

  @Test
  void aFormerMasterWithoutPowerPreventsNoSwitchover() {
    second.setPriority(1);
    first.powerOff();
    group.writes.writeUntilAcknowledged(second);
    world.run(15_000);

    group.switchOver(Optional.of(third));

    group.writes.writeUntilAcknowledged(third);
  }

  @Test
  void twoReplicasWerePromotedAtTheSameOffset() {
    first.kill();
    world.run(50);
    for (SimulatedDataServer server : List.of(second, third)) {
      server.replicaOf(Optional.empty());
      server.append(Dataset.MESSAGE);
      server.replicaOf(Optional.of(NodeSnapshot.NO_MASTER));
    }

    group.assertRecovers();
  }

  private void switchOverWithoutThird() {
    world.isolate(third);
    world.run(5_000);
    group.switchOver(Optional.of(second));
    group.writes.writeUntilAcknowledged(second);
    world.run(15_000);
    group.forgetEvents();
  }
}
