package io.sentinelha.resp.server.stats;

import java.util.Arrays;

/**
 * A latency histogram from 1 ns to 1 s with 1% precision: 128 buckets per power of two. It grows
 * with the longest duration recorded.
 */
public final class LatencyHistogram {

  private static final long MAX_NANOS = 1_000_000_000;

  /** Buckets per power of two. */
  private static final int HALF = 128;

  private static final int HALF_BITS = 7;

  private long[] counts = new long[2 * HALF];
  private long total;

  public void add(long nanos) {
    int index = index(Math.max(0, Math.min(nanos, MAX_NANOS)));
    if (index >= counts.length) {
      counts = Arrays.copyOf(counts, (index / HALF + 1) * HALF);
    }
    counts[index]++;
    total++;
  }

  public long total() {
    return total;
  }

  private static int index(long value) {
    int shift = shift(value);
    return shift * HALF + (int) (value >>> shift);
  }

  /** The number of low bits that the value's bucket ignores. */
  private static int shift(long value) {
    return Math.max(0, 63 - HALF_BITS - Long.numberOfLeadingZeros(value));
  }

  /** The largest value in the same bucket. */
  public static long bucketUpperBound(long value) {
    int shift = shift(value);
    return (((value >>> shift) + 1) << shift) - 1;
  }

  private static long highestOf(int index) {
    int shift = Math.max(0, index / HALF - 1);
    return ((index - (long) shift * HALF + 1) << shift) - 1;
  }

  /** The duration at a percentile, or 0 if the histogram is empty. */
  public long percentile(double percent) {
    long wanted = Math.max(1, (long) (percent / 100 * total + 0.5));
    long seen = 0;
    for (int i = 0; i < counts.length; i++) {
      seen += counts[i];
      if (seen >= wanted) {
        return highestOf(i);
      }
    }
    return 0;
  }

  /** The number of durations up to and including the bucket of {@code nanos}. */
  public long upTo(long nanos) {
    long seen = 0;
    int last = Math.min(index(nanos), counts.length - 1);
    for (int i = 0; i <= last; i++) {
      seen += counts[i];
    }
    return seen;
  }
}
