package io.sentinelha.bench.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * A sample of CPU steal time from {@code /proc/stat}: time that the hypervisor gave to other
 * guests. High steal invalidates latency measurements.
 */
public record CpuSteal(long stolenTicks, long allTicks) {

  /** Above this share, p99.9 latencies reflect the hypervisor rather than the server. */
  public static final double MAX_SHARE = 0.003;

  /** Index of the steal column, not counting the line's label. */
  private static final int STOLEN = 7;

  /** The guest columns that follow are already included in user time. */
  private static final int FIELDS = 8;

  public static CpuSteal now() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("/proc/stat"));
    long[] ticks =
        Arrays.stream(lines.get(0).trim().split(" +"))
            .skip(1)
            .limit(FIELDS)
            .mapToLong(Long::parseLong)
            .toArray();
    return new CpuSteal(ticks[STOLEN], Arrays.stream(ticks).sum());
  }

  /** Returns the share of CPU time stolen since this sample, from 0 to 1. */
  public double share() throws IOException {
    CpuSteal end = now();
    long all = end.allTicks - allTicks;
    return all == 0 ? 0 : (double) (end.stolenTicks - stolenTicks) / all;
  }
}
