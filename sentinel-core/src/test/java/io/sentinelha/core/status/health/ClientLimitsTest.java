package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.ProxyHealth;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientLimitsTest {

  @ParameterizedTest
  @CsvSource({"89, ''", "90, near-max-clients", "100, max-clients"})
  void aMastersLimitIsReportedBeforeItIsReached(int clients, String code) {
    EngineFixture engine = EngineFixture.fresh();
    engine.connect(EngineFixture.MASTER);
    engine.answerInfo(
        EngineFixture.MASTER, "role:master\r\nmaxclients:100\r\nconnected_clients:" + clients);

    assertThat(
            HealthChecks.report(engine.view(), engine.now()).inOrder().stream()
                .map(Finding::code)
                .filter(found -> found.endsWith("max-clients"))
                .collect(Collectors.joining()))
        .isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({"89, 100, ''", "90, 100, near-max-clients", "100, 100, clients-refused", "5, '', ''"})
  void soIsAProxysIfItReportsOne(String clients, String limit, String code) {
    ProxyHealth health =
        ProxyHealth.of(Map.of("wait-replicas", "0", "clients", clients, "maxclients", limit))
            .orElseThrow();

    assertThat(ClientLimits.ofProxy("the proxy", health).map(Finding::code).orElse(""))
        .isEqualTo(code);
  }
}
