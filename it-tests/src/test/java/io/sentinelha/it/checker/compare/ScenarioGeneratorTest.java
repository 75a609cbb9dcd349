package io.sentinelha.it.checker.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.checker.compare.ComparedScenario.Persistence;
import io.sentinelha.it.checker.compare.ComparedScenario.Stage;
import io.sentinelha.it.checker.compare.ComparedScenario.Workload;
import io.sentinelha.it.checker.compare.Incident.Kind;
import io.sentinelha.it.checker.compare.Incident.Length;
import io.sentinelha.testkit.FirstTier;
import io.sentinelha.testkit.ServerBinary;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@FirstTier
final class ScenarioGeneratorTest {

  private static final List<Kind> KINDS =
      Stream.of(Kind.values()).filter(kind -> !kind.isProcedureStep()).toList();

  private static List<ComparedScenario> draw(int count) {
    return LongStream.rangeClosed(1, count).mapToObj(s -> ScenarioGenerator.draw(s, 2)).toList();
  }

  private static Stage stage(ComparedScenario scenario) {
    return scenario.sequels().get(0).stage();
  }

  @Test
  void singleIncidentsIncludeEveryKindAndAnswersToRoutines() {
    List<Incident> all =
        LongStream.rangeClosed(1, 200)
            .mapToObj(seed -> ScenarioGenerator.draw(seed, 1))
            .flatMap(scenario -> scenario.incidents().stream())
            .toList();

    assertThat(all).hasSize(200).extracting(Incident::kind).containsAll(KINDS);
    assertThat(all).anyMatch(incident -> incident.answerMillis() > 0);
  }

  @Test
  void aSeedAlwaysDrawsTheSameScenario() {
    assertThat(draw(100)).isEqualTo(draw(100));
  }

  @Test
  void aFewHundredSeedsCoverEveryChoice() {
    List<ComparedScenario> all = draw(400);

    assertThat(all).extracting(s -> s.topology().binary()).contains(ServerBinary.values());
    assertThat(all).extracting(s -> s.topology().servers()).containsOnly(2, 3);
    assertThat(all).extracting(s -> s.topology().persistence()).contains(Persistence.values());
    assertThat(all).extracting(s -> s.topology().isGuarded()).contains(true, false);
    assertThat(all).extracting(ComparedScenario::workload).contains(Workload.values());
    assertThat(all)
        .extracting(ScenarioGeneratorTest::stage)
        .containsOnly(Stage.BEGUN, Stage.SWITCHED, Stage.FULL_SYNC, Stage.ENDED);
    List<Kind> combinable = KINDS.stream().filter(kind -> !kind.isSetup()).toList();
    assertThat(all).extracting(s -> s.first().kind()).hasSameElementsAs(combinable);
    assertThat(all).extracting(s -> s.incidents().get(1).kind()).hasSameElementsAs(combinable);
  }

  @Test
  void theSecondIncidentWaitsOnlyForAStageThatTheFirstHas() {
    List<ComparedScenario> all = draw(5_000);

    assertThat(all)
        .filteredOn(s -> stage(s) == Stage.ENDED)
        .noneMatch(s -> s.first().length() == Length.PERMANENT);
    assertThat(all)
        .filteredOn(s -> stage(s) == Stage.SWITCHED)
        .allMatch(s -> s.first().causesFailover());
    assertThat(all)
        .filteredOn(s -> stage(s) == Stage.FULL_SYNC)
        .allMatch(s -> s.topology().delaysSync() || s.first().kind() == Kind.SLOW_FULL_SYNC);
  }

  @Test
  void noIncidentEndsCloseToDownAfter() {
    for (ComparedScenario scenario : draw(5_000)) {
      for (Incident incident : scenario.incidents()) {
        assertThat(Math.abs(scenario.millis(incident) - scenario.downAfterMillis()))
            .as("%s", scenario)
            .isGreaterThan(2_000);
      }
    }
  }
}
