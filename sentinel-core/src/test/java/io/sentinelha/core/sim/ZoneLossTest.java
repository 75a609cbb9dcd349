package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.Forecast.Outcome;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests what supervisors report about zones, and their forecasts for the loss of a zone. */
final class ZoneLossTest {

  @ParameterizedTest
  @CsvSource({
    "aabc, abc, none, a, PROMOTION",
    "aabc, abc, lossless, b, MASTER_STAYS",
    "abc, abc, lossless, a, PROMOTION",
    "aabc, abc, lossless, a, UNSAFE",
    "abc, aab, none, a, NO_AGREEMENT",
    "abc, aaa, none, a, NO_AGREEMENT",
    "aaa, abc, none, a, NO_GOOD_REPLICA",
    "abb, abc, none, b, MASTER_STAYS",
  })
  void everySupervisorForecastsWhatThenHappens(
      String servers, String supervisors, String safety, String lost, Outcome outcome) {
    ZonedGroup group = new ZonedGroup(servers, supervisors, safety.equals("lossless"));
    List<Forecast> forecasts =
        group.world.supervisors().stream().map(s -> group.forecast(s, lost)).toList();

    group.lose(lost);
    group.world.run(15_000);

    for (Forecast forecast : forecasts) {
      assertThat(forecast.outcome()).isEqualTo(outcome);
      SimulatedDataServer master =
          forecast.promoted().flatMap(group.world::server).orElse(group.server(1));
      assertThat(group.world.allAgreeOn(master)).as("%s", forecast).isTrue();
    }
    assertThat(group.count("+promoted-slave")).isEqualTo(outcome == Outcome.PROMOTION ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"abb, b, would stay the master", "aab, a, would be failed over to 10.0.0.3"})
  void aGuardedMasterWithoutReplicasIsNotForecastAsWritable(
      String servers, String lost, String headline) {
    ZonedGroup group = new ZonedGroup(servers, "abc", false).set("write-safety", "guarded");
    group.world.run(2_000);

    Forecast forecast = group.forecast(group.world.supervisor(3), lost);
    group.lose(lost);
    group.world.run(15_000);

    assertThat(forecast.outcome()).isEqualTo(Outcome.WRITES_REFUSED);
    assertThat(forecast.headline()).startsWith(headline);
    assertThat(group.world.supervisor(3).master(MASTER).guardUnsatisfied()).isTrue();
  }

  @Test
  void aMasterWithoutAZoneIsNotForecastToSurvive() {
    ZonedGroup group = new ZonedGroup("-bc", "abc", false);
    assertThat(group.forecast(group.world.supervisor(1), "a").outcome())
        .isEqualTo(Outcome.ZONE_UNKNOWN);
  }

  @Test
  void zoneInInfoOverridesTheConfiguredOne() throws IOException {
    ZonedGroup group =
        new ZonedGroup("a--", "ab-", false)
            .set("node-zones", "10.0.0.1:6379=x,10.0.0.2:6379=y,10.0.1.3:26379=z");

    JsonNode status = status(group);

    assertThat(status.path("zone").asString()).isEqualTo("a");
    assertThat(status.at("/masters/0/nodes").findValues("zone"))
        .extracting(JsonNode::stringValue)
        .containsExactly("a", "y", null);
    assertThat(status.at("/masters/0/supervisors").findValuesAsString("zone"))
        .containsExactlyInAnyOrder("b", "z");
  }

  @ParameterizedTest
  @CsvSource({
    "---, ---, zone-policy, none, ''",
    "abc, abc, zone-policy, prefer, ''",
    "abc, aab, zone-policy, none, zone-majority",
    "abc, abbc, zone-policy, none, zone-majority",
    "abc, aabbc, zone-policy, none, ''",
    "aaa, abc, zone-policy, none, one-zone",
    "ab-, abc, zone-policy, prefer, zone-unknown",
    "abc, abc, zone-policy, require, zone-without-replica",
    "abc, abc, failback-zone, d, failback-zone-empty",
  })
  void doctorFindsWeakSpots(
      String servers, String supervisors, String option, String value, String code)
      throws IOException {
    ZonedGroup group = new ZonedGroup(servers, supervisors, false).set(option, value);

    List<String> codes = status(group).findValuesAsString("code");

    assertThat(String.join(" ", codes.stream().filter(c -> c.contains("zone")).toList()))
        .isEqualTo(code);
  }

  private static JsonNode status(ZonedGroup group) throws IOException {
    SimulatedSupervisor first = group.world.supervisor(1);
    return new ObjectMapper()
        .readTree(
            StatusJson.of(HealthChecks.report(first.view(), group.world.scheduler.now()), "", 0));
  }
}
