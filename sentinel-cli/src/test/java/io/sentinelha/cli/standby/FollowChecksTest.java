package io.sentinelha.cli.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.quorum.standby.SourceFacts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FollowChecksTest {

  private static final String REDIS = "redis 7.0.15";

  private static List<String> obstacles(String lines, String runId, String server, String modules) {
    return FollowChecks.obstacles(
        new Endpoint("new", 1),
        NodeInfo.parse("redis_version:7.0.15\r\nrun_id:own\r\n" + lines + "\r\n"),
        new SourceFacts("", "", "old:1", "", runId, server, 2_000, 10, modules, false, false, 0));
  }

  @ParameterizedTest
  @CsvSource({"redis 6.2.14, 0", "redis 7.0.2, 0", "redis 8.0.0, 1", "valkey 9.1.0, 1"})
  void nodeMustLoadTheSourcesSnapshots(String server, int count) {
    assertThat(obstacles("", "other", server, ""))
        .hasSize(count)
        .allMatch(why -> why.contains("cannot load a snapshot of " + server));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1, false, true",
    "3, 1000, false, true",
    "499, 1000, false, true",
    "500, 1000, false, false",
    "-1, 1000, false, false",
    "1000, 1000, true, true"
  })
  void aFarSmallerSourceOrABusyGroupSuggestsAMistake(
      long theirs, long own, boolean isWrittenTo, boolean isSuspect) {
    SourceFacts source =
        new SourceFacts("", "", "old:1", "", "a", REDIS, 9, theirs, "", false, false, 0);

    assertThat(FollowChecks.signOfTheWrongGroup(source, own, isWrittenTo).isPresent())
        .isEqualTo(isSuspect);
  }

  @Test
  void groupCannotFollowItself() {
    assertThat(obstacles("", "own", REDIS, "")).singleElement().asString().contains("itself");
    assertThat(obstacles("", "", REDIS, "")).isEmpty();
  }

  @Test
  void nodeNeedsTheModulesThatAreNotBuiltIn() {
    assertThat(obstacles("module:name=bf,ver=1", "other", REDIS, "bf,search,vectorset,lua"))
        .containsExactly("new:1 lacks the source's module search: load it first");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1999, 1", "2000, 0"})
  void dataMustFitIntoMaxmemory(int limit, int count) {
    assertThat(obstacles("maxmemory:" + limit, "other", REDIS, "")).hasSize(count);
  }
}
