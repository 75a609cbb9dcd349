package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failover includes the demotion of the former master, also if the supervisors stall. */
final class DemotionInTiltTest extends StockScenario {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFormerMasterThatReturnsDuringTiltIsDemoted(boolean isForced) {
    SimulatedDataServer former = start(2, SETTINGS);
    if (isForced) {
      stallAll();
    }
    world.allHosts().stream().filter(h -> h != former).forEach(h -> world.network.cut(former, h));
    if (isForced) {
      world.run(FAILOVER_MILLIS);
      force();
    }
    awaitAnotherMaster(2 * FAILOVER_MILLIS);
    world.run(FAILOVER_MILLIS);
    stallAll();

    world.network.heal();

    world.runUntil("the former master is demoted", () -> !former.isMaster(), 15_000);
    assertThat(events()).noneMatch(event -> event.startsWith("-tilt"));
  }

  private void stallAll() {
    world.supervisors().forEach(SimulatedSupervisor::pause);
    world.run(3_000);
    world.supervisors().forEach(SimulatedSupervisor::resume);
  }
}
