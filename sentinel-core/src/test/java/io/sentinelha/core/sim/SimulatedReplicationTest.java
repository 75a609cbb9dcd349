package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.SimulatedDataServer.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that the simulated servers behave like Redis wherever a failover depends on it. */
final class SimulatedReplicationTest {

  private final SimulationRun world = new SimulationRun(1);
  private final List<SimulationObserver.Discard> discards = new ArrayList<>();

  SimulatedReplicationTest() {
    world.addGroup(SimulationRun.MASTER, 2);
    world.run(3_000);
    world.observe(
        new SimulationObserver() {
          @Override
          public void replaced(SimulatedDataServer node, Dataset before, Discard why) {
            discards.add(why);
          }
        });
  }

  private int write(SimulatedDataServer at) {
    int id = world.newWrite();
    assertThat(at.write(id)).isEqualTo(WriteResult.TAKEN);
    return id;
  }

  @Test
  void aWriteReachesTheReplicasLater() {
    int id = write(world.data(1));
    assertThat(world.data(2).data().contains(id)).isFalse();

    world.run(100);

    assertThat(world.data(2).data().contains(id)).isTrue();
    assertThat(world.data(3).data().contains(id)).isTrue();
  }

  @Test
  void replicaRejectsWrites() {
    assertThat(world.data(2).write(world.newWrite())).isEqualTo(WriteResult.READONLY);
  }

  @Test
  void whatDidNotReachThePromotedReplicaIsLostWhenTheFormerMasterFollowsIt() {
    world.network.cut(world.data(1), world.data(2));
    int lost = write(world.data(1));
    world.data(2).replicaOf(Optional.empty());
    int kept = write(world.data(2));
    world.network.heal();
    world.data(1).replicaOf(Optional.of(world.data(2).address));
    world.run(5_000);

    assertThat(world.data(1).isLinked()).isTrue();
    assertThat(world.data(1).data().contains(lost)).isFalse();
    assertThat(world.data(1).data().contains(kept)).isTrue();
    assertThat(discards).containsExactly(SimulationObserver.Discard.RESYNC);
  }

  @Test
  void aReplicaThatWasNotAheadNeedsNoFullSynchronisation() {
    int before = write(world.data(1));
    world.run(500);
    world.data(1).kill();
    world.data(2).replicaOf(Optional.empty());
    world.data(3).replicaOf(Optional.of(world.data(2).address));
    world.run(3_000);
    int after = write(world.data(2));
    world.run(500);

    assertThat(world.data(3).data().contains(before)).isTrue();
    assertThat(world.data(3).data().contains(after)).isTrue();
    assertThat(discards).isEmpty();
  }

  @Test
  void aMasterThatComesBackEmptyEmptiesItsReplicas() {
    int id = write(world.data(1));
    world.run(500);
    world.data(1).kill();
    world.data(1).restart(StartupData.EMPTY);
    world.run(5_000);

    assertThat(world.data(2).isLinked()).isTrue();
    assertThat(world.data(2).data().contains(id)).isFalse();
    assertThat(discards)
        .containsExactly(
            SimulationObserver.Discard.EMPTY_START,
            SimulationObserver.Discard.RESYNC,
            SimulationObserver.Discard.RESYNC);
  }

  @Test
  void aGuardedMasterWithoutRecentReplicasTakesNoWrites() {
    world.data(1).setGuard(new Guard(1, 2));
    write(world.data(1));
    world.isolate(world.data(1));
    world.run(4_000);
    assertThat(world.data(1).write(world.newWrite())).isEqualTo(WriteResult.NOREPLICAS);

    world.network.heal();
    world.run(4_000);
    write(world.data(1));
  }

  @Test
  void replicaThatNeverConnectedReportsMinusOne() {
    world.isolate(world.data(2));
    world.data(2).kill();
    world.data(2).restart();
    world.run(2_000);
    assertThat(world.data(2).info().upstream().link().downSeconds()).isEqualTo(-1);

    world.network.heal();
    world.run(3_000);
    assertThat(world.data(2).info().upstream().link().downSeconds()).isZero();
    world.data(1).kill();
    world.run(3_500);
    assertThat(world.data(2).info().upstream().link().downSeconds()).isEqualTo(3);
  }
}
