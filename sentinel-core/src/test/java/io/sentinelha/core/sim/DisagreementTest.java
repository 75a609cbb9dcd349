package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A supervisor sees in its peers' hellos that they name another master. */
final class DisagreementTest {

  private final SimulationRun world =
      SimulationRun.of(
          1,
          3,
          2,
          PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000));

  @BeforeEach
  void discover() {
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000);
  }

  private HealthReport report(int index) {
    SimulatedSupervisor supervisor = world.supervisor(index);
    return HealthChecks.report(supervisor.view(), supervisor.localNow());
  }

  private boolean reportsDisagreement(int index) {
    return report(index).masters().get(0).has(FindingCode.DISAGREEMENT.wireName());
  }

  private void monitorOnTheThird(SimulatedDataServer node) {
    world.supervisor(3).ask(id -> new Event.Remove(id, MASTER), reply -> {});
    world.supervisor(3).ask(id -> new Event.Monitor(id, MASTER, node.address, 2), reply -> {});
    world.run(6_000);
  }

  @Test
  void bothSidesReportItFirstUntilItIsCorrected() throws IOException {
    monitorOnTheThird(world.data(2));

    HealthVerdict right = report(1).masters().get(0);
    assertThat(right.cause().orElseThrow().text())
        .isEqualTo(
            "the supervisors are configured with different masters: %s has %s instead of %s",
            world.supervisor(3).address, world.data(2).address, world.data(1).address);
    assertThat(right.isWritable()).isTrue();
    JsonNode wrong = new ObjectMapper().readTree(StatusJson.of(report(3), "", 0)).at("/masters/0");
    assertThat(wrong.at("/findings/0/code").asString()).isEqualTo("disagreement");
    assertThat(wrong.at("/findings/0/order").asInt(-1)).isZero();
    assertThat(wrong.at("/findings/1/order").asInt(-1)).isOne();
    assertThat(wrong.at("/health/rank").asInt()).as("its master takes no writes").isLessThan(2);

    monitorOnTheThird(world.data(1));

    assertThat(IntStream.rangeClosed(1, 3)).noneMatch(this::reportsDisagreement);
  }

  @Test
  void theLastHelloOfAStoppedSupervisorDoesNotCountForLong() {
    monitorOnTheThird(world.data(2));
    world.supervisor(3).kill();
    world.run(10_000);

    assertThat(reportsDisagreement(1)).isFalse();
  }

  @Test
  void aForcedFailoverInTheEpochOfTheMajoritysIsSuperseded() {
    SimulatedSupervisor alone = world.supervisor(3);
    world.isolate(alone);
    world.isolate(world.data(3));
    world.network.restore(alone, world.data(3));
    world.data(1).kill();
    world.run(4_000);
    alone.ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
    world.run(2_000);
    assertThat(world.data(3).isMaster()).isTrue();
    assertThat(alone.master(MASTER).configEpoch())
        .isEqualTo(world.supervisor(1).master(MASTER).configEpoch());

    world.network.heal();

    world.runUntil(
        "all follow the majority",
        () -> world.allAgreeOn(world.data(2)) && world.data(3).isLinked(),
        20_000);
  }

  @Test
  void aFailoverIsNoDisagreement() {
    world.data(1).kill();

    for (int millis = 0; millis < 15_000; millis += 10) {
      world.run(10);
      assertThat(IntStream.rangeClosed(1, 3)).noneMatch(this::reportsDisagreement);
    }
    assertThat(world.supervisor(1).master(MASTER).address()).isNotEqualTo(world.data(1).address);
  }
}
