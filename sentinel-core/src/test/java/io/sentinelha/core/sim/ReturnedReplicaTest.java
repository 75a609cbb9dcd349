package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import org.junit.jupiter.api.Test;

/** A replica that a supervisor last saw down may have returned and confirmed writes since. */
final class ReturnedReplicaTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(10_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  private final World world = World.of(7, 3, 2, SETTINGS);
  private final AcknowledgedWrites writes = new AcknowledgedWrites(world);
  private final DataServer master = world.data(1);
  private final DataServer stale = world.data(2);
  private final DataServer returned = world.data(3);

  @Test
  void aLoneReplicaIsNotPromotedWhileTheOtherMayHaveConfirmedLaterWrites() {
    world.until("all supervisors know the group", world::isAcquainted, 15_000);
    world.run(3_000);
    writes.writeUntilAcknowledged(master);
    returned.kill();
    world.run(15_000);

    // Neither these supervisors nor the stale replica see the other replica return.
    world.isolate(stale);
    world.isolate(world.supervisor(1));
    world.isolate(world.supervisor(2));
    returned.restart();
    world.until("the returned replica is connected", returned::isLinked, 10_000);
    writes.writeUntilAcknowledged(master);
    returned.powerOff();
    world.supervisor(3).powerOff();
    master.kill();
    world.network.heal();
    world.run(30_000);
    assertThat(stale.promotions).isZero();

    master.restart();
    returned.restart();
    world.supervisor(3).restart();
    writes.assertAllSurvive();
  }
}
