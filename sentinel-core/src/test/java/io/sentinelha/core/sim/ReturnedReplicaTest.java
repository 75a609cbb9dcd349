package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A replica that a supervisor last saw down may have returned and confirmed writes since. */
final class ReturnedReplicaTest {

  private final LosslessGroup group = LosslessGroup.of(3).start();
  private final SimulationRun world = group.world;
  private final AcknowledgedWrites writes = group.writes;
  private final SimulatedDataServer master = world.data(1);
  private final SimulatedDataServer stale = world.data(2);
  private final SimulatedDataServer returned = world.data(3);

  @Test
  void aLoneReplicaIsNotPromotedWhileTheOtherMayHaveConfirmedLaterWrites() {
    returned.kill();
    world.run(15_000);

    // Neither these supervisors nor the stale replica see the other replica return.
    world.isolate(stale);
    world.isolate(world.supervisor(1));
    world.isolate(world.supervisor(2));
    returned.restart();
    world.runUntil("the returned replica is connected", returned::isLinked, 10_000);
    writes.writeUntilAcknowledged(master);
    returned.powerOff();
    world.supervisor(3).powerOff();
    master.kill();
    world.network.heal();
    world.run(30_000);
    assertThat(writes.missingOn(stale)).isNotEmpty();
    assertThat(group.events()).contains("-failover-abort-unsafe");
    assertThat(stale.promotions).isZero();

    master.restart();
    returned.restart();
    world.supervisor(3).restart();
    writes.assertAllSurvive();
  }
}
