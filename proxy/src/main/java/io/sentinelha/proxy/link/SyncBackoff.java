package io.sentinelha.proxy.link;

import java.util.List;

/** Spaces out full syncs that keep failing, because each one costs the source a snapshot. */
final class SyncBackoff {

  private static final long SHORTEST_MILLIS = 5_000;
  private static final long LONGEST_MILLIS = 900_000;
  private static final int FACTOR = 3;

  private List<?> conditions = List.of();
  private int failures;
  private long delay;
  private long retryAt;
  private String cause = "";

  /** Ends the wait if anything has changed that could let the next attempt succeed. */
  void onConditions(List<?> present) {
    if (!present.equals(conditions)) {
      conditions = present;
      reset();
    }
  }

  void reset() {
    failures = 0;
    delay = 0;
  }

  /** One failure may be an accident. After more, the source rests at least as long as it worked. */
  void onFailure(long beganAt, long now, String why) {
    if (++failures > 1) {
      long least = Math.max(SHORTEST_MILLIS, now - beganAt);
      delay = Math.min(LONGEST_MILLIS, Math.max(least, delay * FACTOR));
    }
    retryAt = now + delay;
    cause = why;
  }

  boolean isWaiting(long now) {
    return delay > 0 && now < retryAt;
  }

  /** Empty unless several syncs in a row have failed. */
  String problem() {
    return delay == 0
        ? ""
        : "%d full syncs in a row have failed, so the link leaves %d s between attempts. In the last one, %s"
            .formatted(failures, delay / 1_000, cause);
  }
}
