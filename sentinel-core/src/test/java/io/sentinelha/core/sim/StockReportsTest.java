package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the status says while a lossless group of Redis servers takes no writes. */
final class StockReportsTest {

  private final LosslessGroup group = LosslessGroup.ofStockServers();
  private final SimulationRun world = group.world;

  private String status() {
    return StatusJson.of(
        HealthChecks.report(world.supervisor(1).view(), world.scheduler.now()), "", 0);
  }

  @ParameterizedTest
  @CsvSource({"EMPTY, is empty and has no role", "DATA, has no role"})
  void aMasterThatHasLostItsDiskIsCalledEmpty(StartupData disk, String fault) {
    group.server(3).kill();
    group.server(1).kill();
    group.server(1).restart(disk);
    world.run(5_000);

    assertThat(status()).contains("master 10.0.0.1:6379 " + fault);
  }

  @Test
  void aNewReplicaIsOfferedIfTheOldOnesAreGone() {
    group.server(2).kill();
    group.server(3).kill();
    world.run(30_000);

    assertThat(status()).contains("bring a replica back with its data or add a new one");
  }
}
