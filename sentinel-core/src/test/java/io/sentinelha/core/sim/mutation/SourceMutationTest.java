package io.sentinelha.core.sim.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks that the simulation detects every mutation. A mutation that no longer matches its source
 * fails the test.
 */
@Computes
final class SourceMutationTest {

  /** Seeds from "make mutations" that are tried first. One that is outdated only costs time. */
  private static final Map<String, Integer> LATE =
      Map.ofEntries(
          Map.entry("vote given although saving failed", 82),
          Map.entry("votes of other epochs counted", 915),
          Map.entry("candidate does not stand down", 115),
          Map.entry("vote told with another epoch", 60),
          Map.entry("clients told before it is saved", 78),
          Map.entry("majority without quorum", 45),
          Map.entry("a pause is not ended", 172),
          Map.entry("a master is chosen without a quorum of promises", 132),
          Map.entry("a server that lacks writes may lead", 77),
          Map.entry("a master without a term is left alone", 17),
          Map.entry("a pause outlives its switchover", 252),
          Map.entry("dead voters ignored", 86),
          Map.entry("no abort on timeout", 498),
          Map.entry("vote in a past epoch", 82),
          Map.entry("no wait for the master", 31),
          Map.entry("a doubt excludes a replica", 19),
          Map.entry("the only copy is erased", 36),
          Map.entry("a promoted replica evicts", 51),
          Map.entry("priority of a lagging replica counts", 9),
          Map.entry("vote forgotten at a restart", 24),
          Map.entry("epoch forgotten at a restart", 16),
          Map.entry("an unrelated server is erased", 38),
          Map.entry("hello told before it is saved", 12),
          Map.entry("the deadline keeps moving", 19),
          Map.entry("no epoch floor", 10),
          Map.entry("smallest offset wins", 96));

  @Test
  void everyMutationMatchesItsSource() {
    assertThat(MutationRunner.all())
        .allSatisfy(one -> assertThatCode(() -> Mutant.mutated(one)).doesNotThrowAnyException());
  }

  /** Some of them lie beyond the seeds that CI simulates. */
  @Test
  @Slow
  void theSeedsThatDetectMutationsPassWithoutThem() {
    assertThat(LATE.values())
        .allSatisfy(
            seed -> assertThat(MutantEntryPoint.brokenRule(seed)).as("seed %d", seed).isEmpty());
  }

  @Test
  @Slow
  void everyMutationOfAStandbyIsFound() {
    assertThat(
            MutationRunner.detectAll(
                StandbyMutations.ALL, StandbyMutations.LATE, one -> System.out.println(one.row())))
        .allSatisfy(one -> assertThat(one.seed()).as(one.mutation().name()).isPresent());
  }

  @Test
  @Slow
  void everyMutationIsFound() {
    assertThat(
            MutationRunner.detectAll(
                SourceMutation.ALL, LATE, one -> System.out.println(one.row())))
        .hasSizeGreaterThanOrEqualTo(15)
        .allSatisfy(one -> assertThat(one.seed()).as(one.mutation().name()).isPresent());
  }
}
