package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.health.HealthChecks;
import org.junit.jupiter.api.Test;

/**
 * A site is lost with the master and most supervisors, and an operator promotes a replica by hand.
 */
final class HandPromotionAdviceTest {

  private final SimulationRun world =
      SimulationRun.of(
          1,
          3,
          2,
          PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000));

  private Finding promoteByHandInAnOutage() {
    world.data(1).kill();
    world.supervisor(2).kill();
    world.supervisor(3).kill();
    world.run(5_000);
    world.data(3).promoteByHand();
    world.run(3_000);
    SimulatedSupervisor survivor = world.supervisor(1);
    return HealthChecks.report(survivor.view(), survivor.localNow())
        .masters()
        .get(0)
        .findings()
        .get(0);
  }

  private void settle() {
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000);
  }

  @Test
  void theRemedyKeepsThePromotedReplicaWhenTheSiteReturns() {
    world.data(2).setPriority(1);
    settle();

    Finding cause = promoteByHandInAnOutage();

    assertThat(cause.text()).contains(world.data(3).address + " takes writes");
    assertThat(cause.remedy()).startsWith("do not let " + world.data(1).address + " return");
    assertThat(cause.command())
        .hasValueSatisfying(line -> assertThat(line).endsWith("--keep " + world.data(3).address));
    world
        .supervisor(1)
        .ask(id -> new Event.KeepCopy(id, MASTER, world.data(3).address), reply -> {});
    world.run(5_000);
    world.data(1).restart();
    world.supervisor(2).restart();
    world.supervisor(3).restart();
    world.run(60_000);
    assertThat(world.allAgreeOn(world.data(3))).isTrue();
    assertThat(world.data(3).isMaster()).isTrue();
    assertThat(world.data(1).follows()).contains(world.data(3).address);
  }

  @Test
  void theRemedyNamesThePromotedReplicaAlsoIfAnotherIsFurther() {
    settle();
    world.network.cut(world.data(1), world.data(3));
    world.run(3_000);

    Finding cause = promoteByHandInAnOutage();

    assertThat(cause.remedy())
        .contains("only the other nodes have", "--keep " + world.data(3).address);
  }
}
