package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Supervisors that start before their bundled servers, and so do not know the protocol yet. */
final class LosslessBootTest {

  @Test
  void anAttemptThatBeganWithoutAnyServerSendsNoFenceForRedis() {
    LosslessGroup group = LosslessGroup.of(3).start();
    SimulationRun world = group.world;
    world.allHosts().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    group.awaitEvent("+elected-leader");

    group.server(2).restart();
    world.run(3_000);

    assertThat(group.events()).doesNotContain("+slave-detached");
    group.assertRecovers();
  }
}
