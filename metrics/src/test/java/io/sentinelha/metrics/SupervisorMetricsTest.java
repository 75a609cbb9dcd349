package io.sentinelha.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the metric names, labels and values that dashboards and alerts rely on. */
final class SupervisorMetricsTest {

  private static final long NOW = 10_000;
  private static final String WHERE = "{master_address=\"127.0.0.1:6379\",master_name=\"orders\"}";

  private final SupervisorMetrics metrics = new SupervisorMetrics();
  private final AtomicReference<SupervisorView> view =
      new AtomicReference<>(ViewFixtures.of(ViewFixtures.master("orders", false)));

  SupervisorMetricsTest() {
    metrics.watch(view::get, () -> NOW, "1.2.3");
  }

  @AfterEach
  void close() {
    metrics.close();
  }

  @ParameterizedTest
  @CsvSource({
    "redis_sentinel_master_slaves, 2.0",
    "redis_sentinel_master_ok_slaves, 1.0",
    "redis_sentinel_master_sentinels, 3.0",
    "redis_sentinel_master_ok_sentinels, 2.0",
    "redis_sentinel_master_config_epoch, 7.0",
    "redis_sentinel_master_last_ok_ping_reply_seconds, 1.5",
    "redis_sentinel_master_setting_ckquorum, 2.0",
    "redis_sentinel_master_setting_failover_timeout, 60000.0",
    "redis_sentinel_master_setting_parallel_syncs, 3.0",
    "redis_sentinel_master_setting_down_after_milliseconds, 5000.0"
  })
  void masterMetricsMatchRedisExporter(String name, String value) {
    assertThat(lines()).contains(name + WHERE + " " + value);
  }

  @ParameterizedTest
  @CsvSource({
    "redis_up, 1.0",
    "redis_sentinel_masters, 1.0",
    "redis_sentinel_tilt, 0.0",
    "redis_sentinel_running_scripts, 0.0",
    "redis_sentinel_scripts_queue_length, 0.0",
    "redis_sentinel_simulate_failure_flags, 0.0",
    "sentinelha_current_epoch, 9.0",
    "sentinelha_state_unsaved, 0.0"
  })
  void globalMetricsHaveNoLabels(String name, String value) {
    assertThat(lines()).contains(name + " " + value);
  }

  @Test
  void theStateOfAMasterIsInALabelAndInTheValue() {
    String before = "redis_sentinel_master_status{master_address=\"127.0.0.1:6379\"";
    assertThat(lines()).contains(before + ",master_name=\"orders\",master_status=\"ok\"} 1.0");
    assertThat(lines())
        .contains(
            "redis_sentinel_master_ckquorum_status{master_name=\"orders\",message=\"OK 2 usable"
                + " Sentinels. Quorum and failover authorization can be reached\"} 1.0");

    view.set(ViewFixtures.of(ViewFixtures.master("orders", true)));
    assertThat(lines())
        .contains(
            before + ",master_name=\"orders\",master_status=\"sdown\"} 0.0",
            "sentinelha_failover_in_progress{master_name=\"orders\"} 1.0",
            "sentinelha_guard_unsatisfied{master_name=\"orders\"} 1.0",
            "sentinelha_promotable_replicas{master_name=\"orders\"} 1.0",
            "sentinelha_links_down{master_name=\"orders\"} 3.0")
        .noneSatisfy(line -> assertThat(line).contains("master_status=\"ok\""));
  }

  @Test
  void theHealthVerdictIsExportedWithoutAdvice() {
    metrics.watchHealth(ViewFixtures::health);

    assertThat(lines())
        .contains(
            "sentinelha_master_writable{master_name=\"orders\"} 1.0",
            "sentinelha_master_writable{master_name=\"carts\"} 0.0",
            "sentinelha_failover_possible{master_name=\"orders\"} 1.0",
            "sentinelha_failover_possible{master_name=\"carts\"} 0.0",
            "sentinelha_master_findings{code=\"outage\",master_name=\"carts\",severity=\"critical\"} 1.0",
            "sentinelha_supervisor_findings{code=\"login-refused\",severity=\"warning\"} 2.0")
        .noneMatch(line -> line.contains("advice"));
  }

  @Test
  void lostBytesAreReportedOnlyIfKnown() {
    assertThat(lines())
        .contains(
            "sentinelha_last_loss_bytes{certainty=\"exact\",master_name=\"orders\"} 100.0",
            "sentinelha_last_loss_unknown{master_name=\"orders\"} 0.0",
            "sentinelha_last_loss_window_seconds{master_name=\"orders\"} 2.5");

    view.set(ViewFixtures.of(ViewFixtures.master("orders", false, OptionalLong.empty())));
    assertThat(lines())
        .contains("sentinelha_last_loss_unknown{master_name=\"orders\"} 1.0")
        .noneMatch(line -> line.startsWith("sentinelha_last_loss_bytes{"));
  }

  @Test
  void aMasterThatIsNoLongerWatchedIsGoneAtOnce() {
    assertThat(ViewFixtures.scrape(metrics)).contains("orders");
    view.set(ViewFixtures.of());
    assertThat(ViewFixtures.scrape(metrics))
        .doesNotContain("orders")
        .contains("redis_sentinel_masters 0.0");
  }

  @Test
  void everyMasterHasItsOwnSeries() {
    view.set(
        ViewFixtures.of(ViewFixtures.master("orders", false), ViewFixtures.master("carts", true)));
    assertThat(lines())
        .contains(
            "redis_sentinel_masters 2.0",
            "sentinelha_failover_in_progress{master_name=\"carts\"} 1.0",
            "sentinelha_failover_in_progress{master_name=\"orders\"} 0.0");
  }

  @Test
  void versionsAreLabelsOfAConstant() {
    assertThat(lines())
        .contains(
            "sentinelha_build_info{jdk=\""
                + System.getProperty("java.version")
                + "\",version=\"1.2.3\"} 1");
  }

  @Test
  void publishedEventsAreCountedFromZeroOn() {
    assertThat(lines()).contains("sentinelha_events_total{event=\"+switch-master\"} 0.0");
    metrics.onNotice(new Notice(Notice.Level.WARNING, "+switch-master", "orders"));
    metrics.onNotice(new Notice(Notice.Level.NOTICE, "+slave", "slave 127.0.0.1:6380"));
    metrics.onNotice(new Notice(Notice.Level.DEBUG, "+pinged", ""));
    assertThat(lines())
        .contains(
            "sentinelha_events_total{event=\"+switch-master\"} 1.0",
            "sentinelha_events_total{event=\"+slave\"} 1.0")
        .noneSatisfy(line -> assertThat(line).contains("+pinged"));
  }

  @Test
  void durationsAreHistogramsInSeconds() {
    metrics.onCommand("ping", 200_000, false);
    metrics.onCommand("auth", 200_000, true);
    metrics.onSave(true, 2_000_000);
    metrics.onSave(false, 2_000_000);
    metrics.onBatch(3, 10_000);
    assertThat(lines())
        .contains(
            "sentinelha_command_duration_seconds_count{command=\"ping\",result=\"ok\"} 1",
            "sentinelha_command_duration_seconds_bucket{command=\"ping\",result=\"ok\",le=\"1.0E-4\"}"
                + " 0",
            "sentinelha_command_duration_seconds_bucket{command=\"ping\",result=\"ok\",le=\"2.5E-4\"}"
                + " 1",
            "sentinelha_command_duration_seconds_count{command=\"auth\",result=\"error\"} 1",
            "sentinelha_config_write_duration_seconds_count 2",
            "sentinelha_config_write_failures_total 1.0",
            "sentinelha_engine_batch_duration_seconds_count 1");
  }

  @Test
  void rejectedClientsAreCountedByReason() {
    metrics.onRejected("max_clients");
    assertThat(lines())
        .contains("sentinelha_rejected_connections_total{reason=\"max_clients\"} 1.0");
  }

  @Test
  void everyFamilyIsExplainedOnceAndTyped() {
    List<String> lines = lines();
    List<String> helped = names(lines, "# HELP ");
    assertThat(helped).doesNotHaveDuplicates().isEqualTo(names(lines, "# TYPE "));
    assertThat(helped).contains("redis_up", "jvm_memory_used_bytes", "process_uptime_seconds");
    assertThat(lines)
        .filteredOn(line -> line.startsWith("# HELP "))
        .allSatisfy(line -> assertThat(line.split(" ", 4)).hasSize(4));
  }

  private static List<String> names(List<String> lines, String mark) {
    return lines.stream().filter(l -> l.startsWith(mark)).map(l -> l.split(" ")[2]).toList();
  }

  @Test
  void openMetricsIsServedIfAccepted() {
    String prometheus =
        "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,"
            + "text/plain;version=0.0.4;q=0.4,*/*;q=0.2";
    EndpointResponse page = scrape(prometheus);
    assertThat(page.type()).startsWith("application/openmetrics-text; version=1.0.0");
    assertThat(page.text()).endsWith("# EOF\n").contains("redis_sentinel_masters 1.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "*/*", "text/plain", "application/vnd.google.protobuf;q=0.9,*/*"})
  void theTextFormatIsTheDefault(String accept) {
    EndpointResponse page = scrape(accept);
    assertThat(page.type()).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
    assertThat(page.text()).doesNotContain("# EOF");
  }

  private EndpointResponse scrape(String accept) {
    return metrics.scrape(new EndpointRequest("GET", List.of("metrics"), Map.of(), accept, "", ""));
  }

  private List<String> lines() {
    return ViewFixtures.scrape(metrics).lines().toList();
  }
}
