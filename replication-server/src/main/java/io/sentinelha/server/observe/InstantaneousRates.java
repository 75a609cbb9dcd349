package io.sentinelha.server.observe;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/** Computes the {@code instantaneous_*} rates of INFO from the last 16 samples, 100 ms apart. */
public final class InstantaneousRates {
  private static final int SAMPLES = 16;

  public enum Counter {
    COMMANDS,
    BYTES_IN,
    BYTES_OUT,
    REPLICATION_BYTES_IN,
    REPLICATION_BYTES_OUT
  }

  private static final class Rate {
    private final double[] perSecond = new double[SAMPLES];
    private long last;
    private double mean;
  }

  private final Map<Counter, Rate> rates = new EnumMap<>(Counter.class);
  private long lastMillis;
  private int slot;

  void sample(long nowMillis, DataStats stats) {
    double seconds = (nowMillis - lastMillis) / 1000.0;
    lastMillis = nowMillis;
    sample(Counter.COMMANDS, stats.commands, seconds);
    sample(Counter.BYTES_IN, stats.bytesIn, seconds);
    sample(Counter.BYTES_OUT, stats.bytesOut, seconds);
    sample(Counter.REPLICATION_BYTES_IN, stats.replicationBytesIn, seconds);
    sample(Counter.REPLICATION_BYTES_OUT, stats.replicationBytesOut, seconds);
    slot = (slot + 1) % SAMPLES;
  }

  private void sample(Counter counter, long value, double seconds) {
    Rate rate = rates.computeIfAbsent(counter, unused -> new Rate());
    rate.perSecond[slot] = seconds > 0 ? Math.max(0, value - rate.last) / seconds : 0;
    rate.last = value;
    rate.mean = Arrays.stream(rate.perSecond).sum() / SAMPLES;
  }

  public double perSecond(Counter counter) {
    Rate rate = rates.get(counter);
    return rate == null ? 0 : rate.mean;
  }
}
