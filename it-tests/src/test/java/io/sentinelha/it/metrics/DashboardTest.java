package io.sentinelha.it.metrics;

import static io.sentinelha.it.metrics.Dashboard.FAILOVER;
import static io.sentinelha.it.metrics.Dashboard.PROXIES;
import static io.sentinelha.it.metrics.Dashboard.STATUS;
import static io.sentinelha.it.metrics.Dashboard.SUPERVISORS;
import static io.sentinelha.it.metrics.Dashboard.WRITES;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The dashboard's structure, and what it shows for fleets and for missing data. */
@SharesCores
final class DashboardTest {

  static final List<String> WITH_SCRIPTED_DATA =
      List.of(
          "Failovers in this range",
          "Events",
          "Lossless groups",
          "Standby lag",
          "Standby links down",
          "Switchovers");

  private static final Pattern SELECTOR = Pattern.compile("(\\w+)\\{([^}]*)}");
  private static final Pattern OF_PROCESS =
      Pattern.compile(
          "up|(jvm|process)_.*|.*_(tilt|buffered_bytes)|sentinelha_(supervisor|current|events|state|config|command)_.*");

  @TempDir private Path directory;

  private static String of(String group) {
    return "{job='sentinel-a',master_name='" + group + "'}";
  }

  private static LastingScrape fleet() {
    LastingScrape scrape = new LastingScrape().with("up{job='sentinel-a'}", 1);
    for (int i = 0; i < 100; i++) {
      scrape
          .with("sentinelha_master_writable" + of("g" + i), 1)
          .with("sentinelha_failover_possible" + of("g" + i), 1);
    }
    return scrape;
  }

  private Map<String, String> tiles(LastingScrape scrape, String groups) throws IOException {
    return OnCallView.of(scrape, groups, directory).tiles();
  }

  @Test
  void withoutDataEveryTileIsGrey() throws IOException {
    assertThat(tiles(new LastingScrape(), ".+").values()).hasSize(5).containsOnly("gray: No data");
  }

  @Test
  void oneBrokenGroupOfAHundredShowsUnlessAnotherIsSelected() throws IOException {
    LastingScrape scrape =
        fleet()
            .with("sentinelha_master_writable" + of("g7"), 0)
            .with(
                "sentinelha_master_findings{job='sentinel-a',master_name='g7',severity='critical',code='future'}",
                1);

    OnCallView all = OnCallView.of(scrape, ".+", directory);
    assertThat(all.tiles()).containsEntry(STATUS, "red: Critical").containsEntry(WRITES, "red: No");
    assertThat(all.findings()).containsExactly("critical future");
    assertThat(tiles(scrape, "g8"))
        .containsEntry(STATUS, "green: OK")
        .containsEntry(WRITES, "green: Yes");
  }

  @ParameterizedTest
  @CsvSource({"up, 0x14", "sentinelha_current_epoch, 1 stale"})
  void healthyGroupsDoNotHideAJobWhoseSupervisorsAreDeadOrGone(String metric, String values)
      throws IOException {
    assertThat(tiles(fleet().with(metric + "{job='sentinel-b'}", values), ".+"))
        .extractingByKeys(STATUS, WRITES, FAILOVER, SUPERVISORS)
        .containsExactly("red: Critical", "gray: Unknown", "red: No", "red: All down");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1, 0, green: All up",
    "1, 0, 1, 0, orange: Some down",
    "0, 0, 1, 0, red: All down",
    "1, 1, 0, 0, red: No master",
    "1, 1, 0, 1, green: All up"
  })
  void theProxiesTileNamesTheirWorstState(
      int first, int second, int masterUp, int refusing, String shown) throws IOException {
    LastingScrape scrape =
        new LastingScrape()
            .with("up{job='redis-proxy',instance='1'}", first)
            .with("up{job='redis-proxy',instance='2'}", second)
            .with("sentinel_proxy_master_up{job='redis-proxy',master='m'}", masterUp)
            .with("sentinel_proxy_refusing{job='redis-proxy',master='m'}", refusing);

    assertThat(tiles(scrape, "m")).containsEntry(PROXIES, shown);
  }

  @Test
  void aStandbyShowsItsLagAndItsFailoversAreCountedInWholeNumbers() throws IOException {
    LastingScrape scrape =
        new LastingScrape()
            .with("sentinelha_group_role{job='sentinel-a',master_name='m',role='standby'}", 1)
            .with("redis_sentinel_master_config_epoch" + of("m"), "0x4 3x4 4x4")
            .with("redis_sentinel_master_config_epoch" + of("other"), "0+1x14")
            .with("sentinelha_events_total{job='sentinel-a',event='+sdown'}", "5x13 6")
            .with(
                "sentinelha_lossless_state{job='sentinel-a',master_name='m',state='unverified'}", 1)
            .with("sentinelha_standby_lag_seconds" + of("m"), 40)
            .with("sentinelha_standby_link_up" + of("m"), 0)
            .with(
                "sentinelha_last_switch_timestamp_seconds{job='sentinel-a',master_name='m',trigger='planned'}",
                9);

    assertThat(scrape.evaluate(Dashboard.read().queries("m"), directory))
        .filteredOn(sample -> WITH_SCRIPTED_DATA.contains(sample.query()))
        .extracting(sample -> sample.query() + " " + sample.value())
        .containsExactlyInAnyOrder(
            "Failovers in this range 2.0",
            "Events 1.0",
            "Lossless groups 1.0",
            "Standby lag 40.0",
            "Standby links down 1.0",
            "Switchovers 9000.0");
    assertThat(tiles(scrape, "m")).containsEntry(WRITES, "blue: Not at this site");
  }

  @Test
  void everyQueryFollowsTheSelectors() throws IOException {
    for (String query : Dashboard.read().json().findValuesAsString("expr")) {
      assertThat(SELECTOR.matcher(query).replaceAll("")).doesNotContain("sentinel");
      for (MatchResult selector : SELECTOR.matcher(query).results().toList()) {
        assertThat(selector.group()).containsPattern("job=~\"\\$(proxy_)?job\"");
        assertThat(selector.group(2).contains("$master"))
            .as(selector.group())
            .isNotEqualTo(OF_PROCESS.matcher(selector.group(1)).matches());
      }
    }
  }

  /** The constraints are those of Grafana's kinds/dashboard/dashboard_kind.cue. */
  @Test
  void everyPanelIsDescribedAndFitsGrafanasModel() throws IOException {
    List<JsonNode> panels = Dashboard.read().panels();
    assertThat(panels)
        .extracting(panel -> panel.required("id"))
        .isNotEmpty()
        .doesNotHaveDuplicates();
    assertThat(panels).extracting(panel -> panel.required("title")).doesNotHaveDuplicates();
    assertThat(panels).flatMap(panel -> cells(panel.required("gridPos"))).doesNotHaveDuplicates();
    for (JsonNode panel : panels) {
      assertThat(panel.propertyNames())
          .isSubsetOf(
              "id type title description gridPos datasource targets fieldConfig options transformations interval"
                  .split(" "));
      assertThat(panel.path("type").asString()).isIn("stat", "table", "timeseries");
      assertThat(panel.path("description").asString()).endsWith(".");
      assertThat(panel.at("/datasource/uid").asString()).isEqualTo("${datasource}");
      assertThat(panel.path("targets")).hasSize(1);
      // Over a range, a tile would keep the last value of a dead supervisor.
      assertThat(panel.at("/targets/0/instant").asBoolean())
          .isNotEqualTo(panel.path("type").asString().equals("timeseries"));
      assertThat(panel.at("/fieldConfig/defaults").propertyNames())
          .isSubsetOf("unit min decimals noValue color thresholds mappings custom".split(" "));
      for (JsonNode steps : panel.findValues("steps")) {
        assertThat(steps.at("/0/value").isNull()).isTrue();
        assertThat(steps.findValues("value")).extracting(JsonNode::asInt).isSorted();
      }
    }
  }

  private static List<Integer> cells(JsonNode position) {
    int left = position.required("x").asInt();
    int top = position.required("y").asInt();
    int width = position.required("w").asInt();
    assertThat(width).isBetween(1, 24 - left);
    return IntStream.range(0, width * position.required("h").asInt())
        .mapToObj(i -> 24 * (top + i / width) + left + i % width)
        .toList();
  }
}
