package io.sentinelha.server.observe;

import java.util.Arrays;

/** Computes the {@code instantaneous_*} rates of INFO from the last 16 samples, 100 ms apart. */
public final class InstantaneousRates {
  private static final int SAMPLES = 16;

  /** The rate of one counter. */
  public static final class Rate {
    private final double[] samples = new double[SAMPLES];
    private int slot;
    private long last;
    private double mean;

    private void sample(long value, double seconds) {
      samples[slot] = seconds > 0 ? Math.max(0, value - last) / seconds : 0;
      slot = (slot + 1) % SAMPLES;
      last = value;
      mean = Arrays.stream(samples).sum() / SAMPLES;
    }

    public double perSecond() {
      return mean;
    }
  }

  public final Rate commands = new Rate();
  public final Rate bytesIn = new Rate();
  public final Rate bytesOut = new Rate();
  public final Rate replicationBytesIn = new Rate();
  public final Rate replicationBytesOut = new Rate();
  private long lastMillis;

  void sample(long nowMillis, DataStats stats) {
    double seconds = (nowMillis - lastMillis) / 1000.0;
    lastMillis = nowMillis;
    commands.sample(stats.commands, seconds);
    bytesIn.sample(stats.bytesIn, seconds);
    bytesOut.sample(stats.bytesOut, seconds);
    replicationBytesIn.sample(stats.replicationBytesIn, seconds);
    replicationBytesOut.sample(stats.replicationBytesOut, seconds);
  }
}
