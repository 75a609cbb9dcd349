package io.sentinelha.proxy;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits how many connections are being opened in the background, so that their handshakes do not
 * queue up ahead of clients' requests. A distant server gets more at once.
 */
final class ConnectWindow<C> {
  static final int SMALLEST = 8;
  private static final int LARGEST = 256;

  /** An attempt that has stalled must not keep the others waiting. */
  static final long STALLED_MILLIS = 500;

  private final Map<C, Long> startedAt = new HashMap<>();
  private long fastestMillis = Long.MAX_VALUE;

  boolean hasRoom() {
    long more = fastestMillis == Long.MAX_VALUE ? 0 : fastestMillis / 2;
    return startedAt.size() < Math.min(LARGEST, SMALLEST + more);
  }

  void onStarted(C attempt, long now) {
    startedAt.put(attempt, now);
  }

  void onEnded(C attempt, long now) {
    Long since = startedAt.remove(attempt);
    if (since != null) {
      fastestMillis = Math.min(fastestMillis, now - since);
    }
  }

  void cancel(C attempt) {
    startedAt.remove(attempt);
  }

  void tick(long now) {
    if (!startedAt.isEmpty()) {
      startedAt.values().removeIf(since -> now - since >= STALLED_MILLIS);
    }
  }

  /** The next attempts lead to another server. */
  void reset() {
    fastestMillis = Long.MAX_VALUE;
  }
}
