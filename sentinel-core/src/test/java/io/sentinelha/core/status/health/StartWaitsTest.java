package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.health.StartWaits.Wait;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StartWaitsTest {

  private static final Wait WAIT = new Wait("the group waits for pod 2", "run take-over.sh");

  private final EngineFixture engine = EngineFixture.fresh().alone();
  private final StartWaits waits = new StartWaits();

  private void askFor(long millis) {
    for (long end = engine.now() + millis; engine.now() < end; engine.advance(2_000)) {
      waits.add(EngineFixture.NAME, EngineFixture.MASTER, WAIT, engine.now());
    }
  }

  private HealthVerdict verdict() {
    GroupReadings readings =
        new GroupReadings(
            waits.waiting(engine.master(), engine.now()), List.of(), Optional.empty());
    return HealthChecks.of(
        new MasterFacts(engine.view(), engine.master(), engine.now(), Observations.NONE, readings));
  }

  @Test
  void aLastingWaitExplainsTheOutageWithItsOwnRemedy() {
    askFor(6_000);
    assertThat(verdict().has("start-waits")).isFalse();

    askFor(6_000);
    assertThat(verdict().has("start-waits")).isTrue();
    assertThat(verdict().cause().orElseThrow().text()).endsWith(WAIT.cause());
    assertThat(verdict().cause().orElseThrow().remedy()).isEqualTo(WAIT.remedy());

    engine.advance(20_000);
    assertThat(verdict().has("start-waits")).isFalse();
  }
}
