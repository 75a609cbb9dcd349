package io.sentinelha.core.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.check.OperatorStep;
import io.sentinelha.core.sim.fault.CopyPlan;
import io.sentinelha.testkit.Slow;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs the first seeds of {@code bin/sim --copies}. The soak runs many more. */
final class CopyRunTest {

  @Test
  @Slow
  void noSeedViolatesAnInvariant() {
    assertThat(run(LongStream.rangeClosed(1, 200)))
        .filteredOn(outcome -> !outcome.hasPassed())
        .extracting(RunOutcome::message)
        .isEmpty();
  }

  /** After a changed monitor line, the operator must say which of two masters is meant. */
  @Test
  @Slow
  void aSingleFaultNeedsAnOperatorOnlyToPreventALossOrToReturnAServer() {
    LongStream seeds =
        LongStream.iterate(1, seed -> seed + 1)
            .filter(seed -> CopyPlan.of(seed).isSingleFault())
            .filter(seed -> !CopyPlan.of(seed).incidents().contains(CopyPlan.Incident.CHANGED_LINE))
            .limit(40);

    assertThat(run(seeds))
        .allSatisfy(outcome ->
            assertThat(outcome.availability().orElseThrow().operatorSteps())
                .as("seed %d", outcome.seed())
                .isSubsetOf(
                    OperatorStep.BETTER_COPY,
                    OperatorStep.MEMORY_LIMIT,
                    OperatorStep.MISSING_SERVER));
  }

  @Test
  void aTranscriptDoesNotChangeTheHistory() {
    assertThat(CopyRun.withTranscript(1).hash()).isEqualTo(CopyRun.of(1).hash());
  }

  private static List<RunOutcome> run(LongStream seeds) {
    return LongStream.of(seeds.toArray()).parallel().mapToObj(CopyRun::of).toList();
  }
}
