package io.sentinelha.cli.daemon;

import java.util.Timer;
import java.util.TimerTask;

/**
 * Runs a full collection whenever the heap of a supervisor, proxy or command has grown. The serial
 * collector lets garbage fill the maximum heap first, which by default is a quarter of the
 * machine's memory.
 */
public final class HeapGrowthLimit extends TimerTask {

  /** System property that the launcher sets together with the serial collector. */
  private static final String ENABLED_PROPERTY = "sentinel.limit-heap-growth";

  private static final long TOLERATED_BYTES = 8 << 20;
  private static final long PERIOD_MILLIS = 1_000;

  private long sizeAfterCollection = Runtime.getRuntime().totalMemory();

  private HeapGrowthLimit() {}

  public static void start() {
    if (Boolean.getBoolean(ENABLED_PROPERTY)) {
      new Timer("heap-growth", true).schedule(new HeapGrowthLimit(), PERIOD_MILLIS, PERIOD_MILLIS);
    }
  }

  @Override
  public void run() {
    if (Runtime.getRuntime().totalMemory() > sizeAfterCollection + TOLERATED_BYTES) {
      System.gc(); // Also resizes the heap in proportion to its live data.
      sizeAfterCollection = Runtime.getRuntime().totalMemory();
    }
  }
}
