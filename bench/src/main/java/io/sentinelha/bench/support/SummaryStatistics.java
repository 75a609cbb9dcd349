package io.sentinelha.bench.support;

import java.util.List;
import java.util.Locale;

/** Summary statistics of a series of measurements. */
public record SummaryStatistics(double min, double median, double p90, double max) {

  static SummaryStatistics of(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    if (sorted.isEmpty()) {
      return new SummaryStatistics(Double.NaN, Double.NaN, Double.NaN, Double.NaN);
    }
    int n = sorted.size();
    double median =
        n % 2 == 1 ? sorted.get(n / 2) : (sorted.get(n / 2 - 1) + sorted.get(n / 2)) / 2;
    double p90 = sorted.get((int) Math.ceil(0.9 * n) - 1);
    return new SummaryStatistics(sorted.get(0), median, p90, sorted.get(n - 1));
  }

  /** Returns the nearest-rank percentile of sorted nanoseconds, in milliseconds. */
  public static double percentile(long[] sorted, double share) {
    int index = (int) Math.ceil(share * sorted.length) - 1;
    return sorted.length == 0 ? Double.NaN : sorted[Math.max(0, index)] / 1e6;
  }

  /** Returns the milliseconds between two {@link System#nanoTime} values, rounded to a tenth. */
  public static double millis(long from, long to) {
    return Math.round((to - from) / 1e5) / 10.0;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "median %.1f  min %.1f  p90 %.1f  max %.1f", median, min, p90, max);
  }
}
