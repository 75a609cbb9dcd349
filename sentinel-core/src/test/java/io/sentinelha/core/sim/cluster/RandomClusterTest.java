package io.sentinelha.core.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.run.Outcome;
import io.sentinelha.testkit.Slow;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Members come and go while leaders are elected: there is one list, and one leader an epoch. */
@Slow
final class RandomClusterTest {

  private static final int WORLDS = 500;

  @Test
  void noRuleIsBroken() {
    List<Outcome> all = LongStream.rangeClosed(1, WORLDS).mapToObj(RandomCluster::live).toList();
    assertThat(all).extracting(Outcome::message).containsOnly("");
    assertThat(all.stream().mapToInt(Outcome::promotions).sum()).isGreaterThan(WORLDS);
  }
}
