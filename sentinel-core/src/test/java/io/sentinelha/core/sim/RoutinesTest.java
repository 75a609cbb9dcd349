package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What compose files, playbooks and hooks do to a group ends no worse than with Redis Sentinel. */
final class RoutinesTest extends StockScenario {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaThatReturnsAsAMasterAndIsWrittenToIsDemoted(boolean hasOldFile) {
    start(2, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    replica.isAppendOnly = hasOldFile;
    replica.kill();
    replica.forgetMaster();
    replica.restart(hasOldFile ? StartupData.OLD : StartupData.EMPTY);
    replica.write(world.newWrite());
    long keys = replica.data().keys();

    world.runUntil("it is a replica again", replica::isLinked, 12_000);

    assertThat(events()).anyMatch(e -> e.matches("\\+slave-data-discarded .* keys " + keys));
  }
}
