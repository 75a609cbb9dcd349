package io.sentinelha.cli;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Timer;
import java.util.TimerTask;

/**
 * Keeps the data server's heap close to its live size by adjusting ZGC's {@code SoftMaxHeapSize}.
 * Otherwise ZGC lets garbage grow up to the maximum heap size.
 */
final class HeapGoal {
  /** System property that the launcher sets when it selects ZGC. */
  private static final String WANTED = "sentinel.heap-goal";

  private static final long ROOM_FOR_GARBAGE = 64 << 20;
  private static final long PERIOD_MILLIS = 250;

  private HeapGoal() {}

  static void follow() {
    if (Boolean.getBoolean(WANTED)) {
      new Timer("heap-goal", true)
          .schedule(
              new TimerTask() {
                @Override
                public void run() {
                  move();
                }
              },
              4 * PERIOD_MILLIS,
              PERIOD_MILLIS);
    }
  }

  private static void move() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("ZGC Old Generation")) {
        long alive = pool.getCollectionUsage().getUsed();
        long goal =
            Math.min(alive + alive / 4 + ROOM_FOR_GARBAGE, Runtime.getRuntime().maxMemory());
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
            .setVMOption("SoftMaxHeapSize", Long.toString(goal));
      }
    }
  }
}
