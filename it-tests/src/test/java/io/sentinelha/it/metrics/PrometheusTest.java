package io.sentinelha.it.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The shipped rules and dashboard, on a real Prometheus. */
@SharesCores
final class PrometheusTest {

  private static final Duration MAX_WAIT = Duration.ofMillis(HttpGroup.WAIT_MILLIS);
  private static final String EVER_FIRED = "max_over_time(ALERTS{alertstate='firing'}[1h])";

  @TempDir private Path directory;
  private final ObjectMapper json = new ObjectMapper();
  private final int proxyMetricsPort = Ports.free(1).get(0);

  @Test
  void everyAlertHasATestOfItsRuleThatPasses() throws IOException {
    Path deploy = CheckedCommand.ROOT.resolve("deploy");
    List<String> alerts =
        Pattern.compile("alert: (\\w+)")
            .matcher(Files.readString(deploy.resolve("rules.yml")))
            .results()
            .map(found -> '"' + found.group(1) + '"')
            .toList();

    assertThat(Files.readString(deploy.resolve("rules-test.yml"))).contains(alerts);
    assertThat(CheckedCommand.run(deploy, "promtool", "test", "rules", "rules-test.yml"))
        .contains("SUCCESS");
  }

  @Test
  void aSwitchoverIsSilentAFailoverAlertsOnceAndEveryPanelHasData() throws Exception {
    try (HttpGroup http = HttpGroup.start(directory);
        ServerProcess prometheus = prometheus(http)) {
      ProcessGroup group = http.group();
      group.startProxyProcess(List.of(Product.launcher()), "--metrics-port", "" + proxyMetricsPort);
      awaitData(prometheus, "sum(up) == 4");

      group.awaitHealthy(group.switchover());
      awaitData(
          prometheus,
          "sum(sentinelha_failovers_total{trigger='planned', outcome='switched'} offset 2s) == 1");
      assertThat(query(prometheus, EVER_FIRED)).isEmpty();

      group.awaitFailover(group.killMaster());
      awaitData(
          prometheus,
          "sum(sentinelha_failovers_total{trigger='automatic', outcome='switched'}) == 1");
      awaitData(prometheus, "ALERTS{alertname='SentinelFailover'} offset 2s");
      assertThat(query(prometheus, EVER_FIRED).findValuesAsString("alertname"))
          .containsOnlyOnce("SentinelFailover")
          .isSubsetOf("SentinelFailover", "SentinelWritesLost");

      Map<String, String> queries = Dashboard.read().queries(ProcessGroup.NAME);
      // These need a standby or minutes of history. DashboardTest has them.
      queries.keySet().removeAll(DashboardTest.WITH_SCRIPTED_DATA);
      queries.values().forEach(panel -> awaitData(prometheus, panel));
    }
  }

  private ServerProcess prometheus(HttpGroup http) throws IOException {
    int port = Ports.free(1).get(0);
    Files.writeString(directory.resolve("rules.yml"), http.example("rules.yml"));
    Files.writeString(
        directory.resolve("prometheus.yml"),
        http.example("prometheus.yml")
            .replace("15s", "2s")
            .replace(":9122", ":" + proxyMetricsPort));
    return ServerProcess.start(
        List.of(
            "prometheus",
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=data",
            "--web.listen-address=127.0.0.1:" + port),
        directory,
        "prometheus",
        port);
  }

  private void awaitData(ServerProcess prometheus, String expression) {
    await(expression)
        .atMost(MAX_WAIT)
        .ignoreExceptions()
        .until(() -> !query(prometheus, expression).isEmpty());
  }

  private JsonNode query(ServerProcess prometheus, String expression)
      throws IOException, InterruptedException {
    return json.readTree(
            Scrape.get(
                    prometheus.port, "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8))
                .body())
        .requiredAt("/data/result");
  }
}
