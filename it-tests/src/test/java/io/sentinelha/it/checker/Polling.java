package io.sentinelha.it.checker;

import io.sentinelha.group.Await;
import java.io.IOException;
import java.time.Duration;

/**
 * Waits like {@link Await}, but polls less often, and a timeout is a result instead of an error.
 */
public final class Polling {

  private static final long INTERVAL_MILLIS = 100;

  private Polling() {}

  /** Returns whether the condition held in time. An I/O error counts as "not yet". */
  public static boolean until(Duration timeout, Await.Condition condition)
      throws InterruptedException {
    long start = System.nanoTime();
    while (!holds(condition)) {
      if (System.nanoTime() - start >= timeout.toNanos()) {
        return false;
      }
      Thread.sleep(INTERVAL_MILLIS);
    }
    return true;
  }

  private static boolean holds(Await.Condition condition) {
    try {
      return condition.holds();
    } catch (IOException e) {
      return false;
    }
  }
}
