package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three supervisors of this build, scraped before and after a failover. */
final class LiveMetricsTest {

  private static final int SUPERVISORS = 3;
  private static final int FAILOVER_MILLIS = 180_000;
  private static final String NAME = "master_name=\"" + ProcessGroup.NAME + "\"";

  /** The Sentinel metrics of redis_exporter, which existing dashboards and alerts use. */
  private static final List<String> EXPORTER_NAMES =
      List.of(
          "redis_up",
          "redis_sentinel_masters",
          "redis_sentinel_tilt",
          "redis_sentinel_running_scripts",
          "redis_sentinel_scripts_queue_length",
          "redis_sentinel_simulate_failure_flags",
          "redis_sentinel_master_status",
          "redis_sentinel_master_slaves",
          "redis_sentinel_master_sentinels",
          "redis_sentinel_master_ok_slaves",
          "redis_sentinel_master_ok_sentinels",
          "redis_sentinel_master_ckquorum_status",
          "redis_sentinel_master_setting_ckquorum",
          "redis_sentinel_master_setting_failover_timeout",
          "redis_sentinel_master_setting_parallel_syncs",
          "redis_sentinel_master_setting_down_after_milliseconds",
          "redis_sentinel_master_config_epoch",
          "redis_sentinel_master_last_ok_ping_reply_seconds");

  /** promtool objects to milliseconds, but the name must match redis_exporter's. */
  private static final String KNOWN_COMPLAINT =
      "redis_sentinel_master_setting_down_after_milliseconds"
          + " use base unit \"seconds\" instead of \"milliseconds\"";

  @Test
  void metricsAreValidAndCorrectBeforeAndAfterAFailover(@TempDir Path directory)
      throws IOException, InterruptedException {
    List<Integer> ports = Ports.free(SUPERVISORS);
    try (ProcessGroup group =
        Product.group(1_000).failoverTimeout(20_000).metricsPorts(ports).start(directory)) {
      try {
        checkAcrossFailover(group, ports);
      } catch (Exception | AssertionError e) {
        for (ServerProcess supervisor : group.supervisors()) {
          System.err.println("---- " + supervisor.port + "\n" + supervisor.output());
        }
        throw e;
      }
    }
  }

  private static void checkAcrossFailover(ProcessGroup group, List<Integer> ports)
      throws IOException, InterruptedException {
    for (int port : ports) {
      assertHealth(port);
      assertBefore(Scrape.of(port), group.primary().port);
    }

    ServerProcess old = group.primary();
    old.killNow();
    int master = group.awaitSwitch(FAILOVER_MILLIS);
    for (int port : ports) {
      Await.until("the dead node shows at " + port, FAILOVER_MILLIS, () -> okReplicas(port) == 1);
      assertAfter(Scrape.of(port), master);
    }
    assertThat(sum(ports, "+elected-leader")).isGreaterThanOrEqualTo(1);
    assertThat(sum(ports, "+promoted-slave")).isEqualTo(1);

    old.restart();
    for (int port : ports) {
      Await.until(
          "both replicas are healthy at " + port, FAILOVER_MILLIS, () -> okReplicas(port) == 2);
    }
  }

  private static void assertHealth(int port) throws IOException, InterruptedException {
    HttpResponse<String> health = Scrape.get(port, "/healthz");
    assertThat(health.statusCode()).isEqualTo(200);
    assertThat(health.body()).isEqualTo("ok\n");
    assertThat(Scrape.get(port, "/healthz/more").statusCode()).isEqualTo(404);
    HttpRequest.Builder withBody =
        HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString("x"));
    assertThat(Scrape.send(port, "/metrics", withBody).statusCode()).isEqualTo(400);
    HttpRequest.Builder post = HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody());
    assertThat(Scrape.send(port, "/metrics", post).statusCode()).isEqualTo(405);
  }

  private static void assertBefore(Scrape scrape, int master)
      throws IOException, InterruptedException {
    assertThat(scrape.complaints()).isEqualTo(KNOWN_COMPLAINT);
    assertThat(scrape.names()).containsAll(EXPORTER_NAMES);
    String address = "master_address=\"127.0.0.1:" + master + "\"";
    assertThat(scrape.value("process_cpu_seconds_total")).isBetween(0.1, 600.0);
    assertThat(scrape.value("redis_sentinel_masters")).isEqualTo(1);
    assertThat(scrape.value("redis_sentinel_master_status", NAME, address, "=\"ok\"")).isEqualTo(1);
    assertThat(scrape.value("redis_sentinel_master_slaves", NAME, address)).isEqualTo(2);
    assertThat(scrape.value("redis_sentinel_master_ok_slaves", NAME, address)).isEqualTo(2);
    assertThat(scrape.value("redis_sentinel_master_sentinels", NAME, address)).isEqualTo(3);
    assertThat(scrape.value("redis_sentinel_master_ok_sentinels", NAME, address)).isEqualTo(3);
    assertThat(scrape.value("redis_sentinel_master_ckquorum_status", NAME)).isEqualTo(1);
    assertThat(scrape.value("redis_sentinel_master_setting_ckquorum", NAME)).isEqualTo(2);
    assertThat(scrape.value("redis_sentinel_master_setting_down_after_milliseconds", NAME))
        .isEqualTo(1_000);
    assertThat(scrape.value("redis_sentinel_master_setting_failover_timeout", NAME))
        .isEqualTo(20_000);
    assertThat(scrape.value("redis_sentinel_master_config_epoch", NAME, address)).isZero();
    assertThat(scrape.value("sentinelha_promotable_replicas", NAME)).isEqualTo(2);
    assertThat(events(scrape, "+switch-master")).isZero();
  }

  private static void assertAfter(Scrape scrape, int master)
      throws IOException, InterruptedException {
    assertThat(scrape.complaints()).isEqualTo(KNOWN_COMPLAINT);
    String address = "master_address=\"127.0.0.1:" + master + "\"";
    assertThat(scrape.value("redis_sentinel_master_status", NAME, address, "=\"ok\"")).isEqualTo(1);
    assertThat(scrape.value("redis_sentinel_master_config_epoch", NAME, address)).isPositive();
    assertThat(scrape.value("redis_sentinel_master_slaves", NAME, address)).isEqualTo(2);
    assertThat(scrape.value("sentinelha_current_epoch")).isPositive();
    assertThat(events(scrape, "+switch-master")).isEqualTo(1);
    assertThat(events(scrape, "+sdown")).isPositive();
  }

  private static double events(Scrape scrape, String event) {
    return scrape.value("sentinelha_events_total", "event=\"" + event + "\"");
  }

  private static double sum(List<Integer> ports, String event)
      throws IOException, InterruptedException {
    double sum = 0;
    for (int port : ports) {
      sum += events(Scrape.of(port), event);
    }
    return sum;
  }

  private static double okReplicas(int port) throws IOException {
    try {
      return Scrape.of(port).value("redis_sentinel_master_ok_slaves", NAME);
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }
}
