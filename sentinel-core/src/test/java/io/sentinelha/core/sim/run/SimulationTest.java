package io.sentinelha.core.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the simulation for a fixed set of seeds. {@code bin/sim} runs more. */
@Computes
final class SimulationTest {

  private static final long SEEDS = 400;

  @Test
  void noSeedViolatesAnInvariant() {
    List<String> broken =
        LongStream.rangeClosed(1, 200)
            .parallel()
            .mapToObj(SeedRun::of)
            .filter(outcome -> !outcome.hasPassed())
            .map(RunOutcome::message)
            .toList();

    assertThat(broken).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @Slow
  void theSameSeedGivesTheSameHistoryWithAndWithoutATranscript(long seed) {
    RunOutcome first = SeedRun.of(seed);
    RunOutcome second = SeedRun.withTranscript(seed);

    assertThat(second.hash()).isEqualTo(first.hash());
    assertThat(second.acknowledged()).isEqualTo(first.acknowledged());
    assertThat(second.lines()).isNotEmpty();
  }

  /** The hashes are the same on every JDK. They change when the protocol or the models change. */
  @ParameterizedTest
  @CsvSource({
    "1, 6d0769bde8b6b730",
    "2, 0b4559f76456f904",
    "3, af9f30aa3b9b610a",
    "4, 8a04f89febdba1a7",
    "5, 71ba3ae36515398e",
    "6, 56405ed5b7259837"
  })
  void aSeedHasOneHistoryOnEveryMachine(long seed, String hash) {
    assertThat(String.format("%016x", SeedRun.of(seed).hash())).isEqualTo(hash);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "its replicas still receive client writes",
        "+master-isolated",
        "+abort-pending-failover"
      })
  @Slow
  void randomRunsReachGrayFailures(String logged) {
    assertThat(
            LongStream.iterate(1, seed -> seed <= SEEDS, seed -> seed + 3)
                .mapToObj(SeedRun::withTranscript)
                .anyMatch(run -> run.lines().stream().anyMatch(line -> line.contains(logged))))
        .isTrue();
  }

  @Test
  @Slow
  void differentSeedsGiveDifferentHistories() {
    assertThat(LongStream.rangeClosed(1, 50).map(seed -> SeedRun.of(seed).hash()).distinct())
        .hasSize(50);
  }
}
