package io.sentinelha.resp.server.stats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LatencyHistogramTest {

  @Test
  void percentilesAreAccurateToOnePercent() {
    LatencyHistogram histogram = new LatencyHistogram();
    for (int i = 1; i <= 100_000; i++) {
      histogram.add(i * 1000L);
    }
    assertThat(histogram.percentile(50)).isBetween(50_000_000L, 50_500_000L);
    assertThat(histogram.percentile(99)).isBetween(99_000_000L, 100_000_000L);
    assertThat(histogram.percentile(100)).isBetween(100_000_000L, 101_000_000L);
    assertThat(histogram.total()).isEqualTo(100_000);
  }

  @Test
  void cumulativeCountIncludesTheWholeBucket() {
    LatencyHistogram histogram = new LatencyHistogram();
    histogram.add(0);
    histogram.add(1024);
    histogram.add(LatencyHistogram.bucketUpperBound(1024));
    histogram.add(LatencyHistogram.bucketUpperBound(1024) + 1);
    histogram.add(Long.MAX_VALUE);
    assertThat(histogram.upTo(1024)).isEqualTo(3);
    assertThat(histogram.upTo(2048)).isEqualTo(4);
    assertThat(histogram.upTo(1L << 40)).isEqualTo(5);
  }
}
