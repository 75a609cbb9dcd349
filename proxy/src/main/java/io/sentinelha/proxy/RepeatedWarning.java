package io.sentinelha.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a problem that recurs with every retry at most once a minute. Not thread-safe. */
final class RepeatedWarning {
  private static final Logger log = LoggerFactory.getLogger(RepeatedWarning.class);
  private static final long QUIET_NANOS = 60_000_000_000L;

  private long loggedAt = System.nanoTime() - QUIET_NANOS;

  void warn(String format, Object... arguments) {
    if (System.nanoTime() - loggedAt >= QUIET_NANOS) {
      loggedAt = System.nanoTime();
      log.warn(format, arguments);
    }
  }
}
