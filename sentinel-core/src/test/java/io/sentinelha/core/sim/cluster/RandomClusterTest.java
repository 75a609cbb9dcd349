package io.sentinelha.core.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.run.Outcome;
import io.sentinelha.testkit.Slow;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs random membership changes during elections, checking for one member list per version and one
 * leader per epoch.
 */
@Slow
final class RandomClusterTest {

  private static final int WORLDS = 500;

  @Test
  void noInvariantIsViolated() {
    List<Outcome> all = LongStream.rangeClosed(1, WORLDS).mapToObj(RandomCluster::live).toList();
    assertThat(all).extracting(Outcome::message).containsOnly("");
    assertThat(all.stream().mapToInt(Outcome::promotions).sum()).isGreaterThan(WORLDS);
  }
}
