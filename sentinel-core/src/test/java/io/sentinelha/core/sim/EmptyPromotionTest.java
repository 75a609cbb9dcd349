package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.check.ErasureChecker;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After an empty replica is promoted, no node that has the data is erased. */
final class EmptyPromotionTest extends StockScenario {

  @ParameterizedTest
  @CsvSource({
    "1, false, 100", "1, false, 60000", "1, true, 100", "1, true, 60000",
    "2, false, 100", "2, false, 60000", "2, true, 100", "2, true, 60000"
  })
  void theNodesThatReturnKeepTheirData(int replicas, boolean hang, long returnMillis) {
    world = SimulationRun.of(1, 3, replicas, SETTINGS);
    world.configureReplication(60_000, 300, 1_000);
    world.addClient(SimulationRun.MASTER, true, 100);
    world.observe(
        new ErasureChecker(
            world, new ErasureChecker.Bounds(SETTINGS, 10_000, false), InvariantViolation.END_RUN));
    world.run(25_000);
    SimulatedDataServer empty = world.data(2);
    List<SimulatedDataServer> copies = world.servers().stream().filter(s -> s != empty).toList();

    copies.forEach(hang ? SimulatedHost::pause : SimulatedHost::kill);
    empty.kill();
    empty.restart(StartupData.EMPTY);
    awaitMaster(empty, DELAY_MILLIS + 2 * FAILOVER_MILLIS);
    world.run(returnMillis);
    copies.forEach(hang ? SimulatedHost::resume : SimulatedHost::restart);
    world.run(30_000);

    assertThat(empty.data().contains(1)).isFalse();
    assertThat(copies).allMatch(copy -> copy.data().contains(1));
    assertThat(status()).contains("left-alone");
  }
}
