package io.sentinelha.core.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs random membership changes during elections, checking for one member list per version and one
 * leader per epoch.
 */
@Slow
final class RandomClusterTest {

  private static final int WORLDS = Soak.choose(150, 2_000);

  @Test
  void noInvariantIsViolated() {
    List<RunOutcome> all = LongStream.rangeClosed(1, WORLDS).mapToObj(RandomCluster::run).toList();
    assertThat(all).extracting(RunOutcome::message).containsOnly("");
    assertThat(all.stream().mapToInt(RunOutcome::promotions).sum()).isGreaterThan(WORLDS);
  }
}
