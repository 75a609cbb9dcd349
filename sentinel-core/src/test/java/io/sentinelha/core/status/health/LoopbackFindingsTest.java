package io.sentinelha.core.status.health;

import static io.sentinelha.core.engine.machine.EngineFixture.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoopbackFindingsTest {

  private static HealthVerdict verdict(EngineFixture engine, Endpoint master, Endpoint listed) {
    engine.answerInfo(
        master,
        "role:master\r\nslave0:ip=%s,port=%s,state=online,offset=0,lag=0"
            .formatted(listed.host(), listed.port()));
    return HealthChecks.report(engine.view(), engine.now()).masters().get(0);
  }

  @Test
  void aSidecarsAddressIsNeverHandedOutAndItsFindingNamesTheSetting() {
    Endpoint sidecar = new Endpoint("127.0.0.6", 6379);
    EngineFixture engine =
        new EngineFixture(
            new DurableState(
                EngineFixture.ME,
                Epoch.ZERO,
                DurableState.Identity.DEFAULT,
                List.of(
                    new DurableState.Primary(
                        EngineFixture.NAME,
                        MASTER,
                        Epoch.ZERO,
                        Epoch.ZERO,
                        PrimarySettings.defaults(1),
                        List.of(sidecar),
                        List.of()))));
    engine.connect(MASTER);

    Finding cause = verdict(engine, MASTER, sidecar).cause().orElseThrow();

    assertThat(engine.master().replicas()).isEmpty();
    assertThat(cause.code()).isEqualTo("sidecar-address");
    assertThat(cause.remedy()).contains("replica-announce-ip");
    assertThat(verdict(engine, MASTER, new Endpoint("10.0.0.2", 6379)).has("sidecar-address"))
        .isFalse();
    assertThat(engine.master().replicas()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:6379, 127.0.0.2:6379, false",
    "127.0.0.1:6379, 127.0.0.1:6380, false",
    "10.0.0.1:6379, 127.0.0.1:6380, true",
    "10.0.0.1:6379, 127.0.0.2:6379, true",
    "127.0.0.1:6379, 10.0.0.2:6379, true"
  })
  void aGroupOnOneMachineKeepsItsReplicas(String master, String replica, boolean hasNote) {
    Endpoint at = Endpoint.parse(master).orElseThrow();
    EngineFixture engine = new EngineFixture(EngineFixture.state(at));
    engine.connect(at);

    HealthVerdict verdict = verdict(engine, at, Endpoint.parse(replica).orElseThrow());

    assertThat(engine.master().replicas()).hasSize(1);
    assertThat(verdict.has("sidecar-address")).isFalse();
    assertThat(verdict.has("loopback-node")).isEqualTo(hasNote);
  }
}
