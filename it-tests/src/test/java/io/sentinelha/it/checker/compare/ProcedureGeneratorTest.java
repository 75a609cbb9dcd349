package io.sentinelha.it.checker.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.checker.compare.ComparedScenario.Stage;
import io.sentinelha.it.checker.compare.Incident.Kind;
import io.sentinelha.it.checker.compare.Incident.Target;
import io.sentinelha.testkit.FirstTier;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@FirstTier
final class ProcedureGeneratorTest {

  private static List<ComparedScenario> hundredSeeds(long from) {
    return LongStream.range(from, from + 100)
        .filter(ProcedureGenerator::hasProcedure)
        .mapToObj(ProcedureGenerator::draw)
        .toList();
  }

  private static Incident only(Kind kind, ComparedScenario scenario) {
    return scenario.incidents().stream().filter(i -> i.kind() == kind).findAny().orElseThrow();
  }

  /** The deployment, the master that the template names, and the restart that comes with it. */
  private static List<Object> templateChoices(ComparedScenario scenario) {
    return List.of(
        scenario.deployment(),
        only(Kind.TEMPLATE, scenario).target(),
        scenario.sequels().stream().filter(sequel -> sequel.stage() == Stage.BEGUN).toList());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 1_000, 123_457})
  void anyHundredSeedsHaveEveryTemplateAndLeaveHalfToIncidents(long from) {
    List<ComparedScenario> all = hundredSeeds(from);

    assertThat(all).hasSize(50).allMatch(ComparedScenario::isProcedure);
    assertThat(all)
        .filteredOn(s -> s.has(incident -> incident.kind() == Kind.TEMPLATE))
        .map(ProcedureGeneratorTest::templateChoices)
        .hasSize(36)
        .doesNotHaveDuplicates();
    assertThat(all)
        .filteredOn(s -> s.has(incident -> incident.kind() == Kind.SPLIT_OFF))
        .map(s -> only(Kind.SPLIT_OFF, s).target())
        .contains(Target.REPLICA, Target.GROUP);
    assertThat(all)
        .flatMap(ComparedScenario::sequels)
        .anyMatch(sequel -> sequel.stage() == Stage.SYNCED);
  }

  /** Release 1.3.0 fails each of these. If a seed draws something else, give bin/soak another. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          7   | state-dir.*template master; settled: sentinel-failover; settled: restart-together
          11  | lost-disk replica .brief.; synced: sentinel-failover
          79  | split-off; begun . 6000 ms: reset
          118 | writes, myid;.*template.*flush-config.*restart-everything master .permanent.
          191 | state-dir.*template master; settled: kill master .permanent.; settled: restart-every
          """)
  void theSeedsOfTheSoakKeepTheirProcedures(long seed, String steps) {
    assertThat(ProcedureGenerator.hasProcedure(seed)).isTrue();
    assertThat(ProcedureGenerator.draw(seed).toString()).containsPattern(steps);
  }

  @Test
  void aSeedAlwaysDrawsTheSameProcedure() {
    assertThat(hundredSeeds(1)).isEqualTo(hundredSeeds(1));
  }
}
