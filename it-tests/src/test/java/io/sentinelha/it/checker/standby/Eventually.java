package io.sentinelha.it.checker.standby;

import static io.sentinelha.it.checker.RuleViolation.require;

import io.sentinelha.it.checker.RuleViolation;
import java.io.IOException;
import java.time.Duration;

/** Waits for what must come true. Only a failing run uses up the timeout. */
final class Eventually {

  private static final long INTERVAL_MILLIS = 250;

  /** Throws while it is not met. */
  interface Expectation {
    void check() throws IOException;
  }

  private Eventually() {}

  static void holds(Expectation expectation) throws InterruptedException {
    long deadline = System.nanoTime() + Duration.ofMillis(SiteProcess.TIMEOUT_MILLIS).toNanos();
    while (true) {
      try {
        expectation.check();
        return;
      } catch (IOException | RuleViolation e) {
        require(System.nanoTime() - deadline < 0, "timed out: " + e.getMessage());
      }
      Thread.sleep(INTERVAL_MILLIS);
    }
  }
}
