package io.sentinelha.core.sim;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All servers restart: the master without data, and the replicas from their snapshots. */
final class SnapshotRestartTest extends StockScenario {
  @Test
  void twoSnapshotsFromOffsetZeroAreTheSame() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer preferred = world.data(2);
    Dataset snapshot = master.data().withoutHistory(world.newId());
    master.syncDelayMillis = 5_000;
    preferred.setPriority(1);
    world.servers().forEach(SimulatedHost::kill);
    for (SimulatedDataServer replica : List.of(preferred, world.data(3))) {
      replica.replaceFile(snapshot);
      replica.restart(StartupData.OLD);
    }
    master.restart(StartupData.EMPTY);

    awaitMaster(preferred, DELAY_MILLIS);
    world.runUntil(
        "the others replicate", () -> master.isLinked() && world.data(3).isLinked(), DELAY_MILLIS);
  }
}
