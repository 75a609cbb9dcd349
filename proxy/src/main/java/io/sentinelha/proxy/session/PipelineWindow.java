package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionContext.NEVER;

/**
 * Limits a session's requests in flight to what its server answers in about a tenth of a second. A
 * planned switch waits for those, while the rest of a pipeline can wait in the proxy.
 */
final class PipelineWindow {
  static final int INITIAL = 128;

  private static final int SMALLEST = 16;
  private static final int LARGEST = 1024;
  private static final long FAST_MILLIS = 100;
  private static final long SLOW_MILLIS = 250;
  private static final long PAUSE_MILLIS = 1_000;

  private int size = INITIAL;

  /** The end of the full window that is being timed; 0 if there is none. */
  private long timedUntil;

  private long timedSince;

  /** Since when nothing has been in flight; only kept while the window is enlarged. */
  private long idleSince = NEVER;

  /** Whether one more request may be sent. */
  boolean hasRoom(RequestLog requests, SessionEffects clock) {
    if (idleSince != NEVER) {
      // After a pause, the next pipeline may consist of slower commands.
      size = clock.nowMillis() - idleSince < PAUSE_MILLIS ? size : INITIAL;
      idleSince = NEVER;
    }
    if (timedUntil != 0 && requests.answered() >= timedUntil) {
      long millis = clock.nowMillis() - timedSince;
      if (millis < FAST_MILLIS) {
        size = Math.min(LARGEST, 2 * size);
      } else if (millis > SLOW_MILLIS) {
        size = (int) Math.max(SMALLEST, size * FAST_MILLIS / millis);
      }
      timedUntil = 0;
    }
    if (requests.inFlight() < size) {
      return true;
    }
    if (timedUntil == 0) {
      timedUntil = requests.sent();
      timedSince = clock.nowMillis();
    }
    return false;
  }

  void onIdle(SessionEffects clock) {
    if (size > INITIAL && idleSince == NEVER) {
      idleSince = clock.nowMillis();
    }
    timedUntil = 0;
  }
}
