package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.EngineTime;

/**
 * Chooses when to announce a new master to redis-sentinels. They reconnect once a second, counted
 * from the loss of the former master, and mark a new master as down unless they reach it within
 * down-after. With a short down-after, that happens if the announcement comes just after an
 * attempt.
 *
 * @see "Redis' sentinel.c: sentinelReconnectInstance, sentinelResetMasterAndChangeAddress"
 */
public final class RedisReconnectTiming {

  private static final long ATTEMPTS_MILLIS = 1_000;

  /** Their timer period, by which each attempt can be late. */
  private static final long TICK_MILLIS = 100;

  private static final long MARGIN_MILLIS = 20;

  private RedisReconnectTiming() {}

  /**
   * The next time that leaves them enough time to connect; {@code now} if waiting does not help.
   *
   * @param brokenAt when the connection to the former master broke; {@link EngineTime#NEVER} if it
   *     did not
   */
  public static long nextAnnounceTime(long now, long brokenAt, long downAfterMillis) {
    long longestWait = ATTEMPTS_MILLIS + TICK_MILLIS;
    if (brokenAt == EngineTime.NEVER || downAfterMillis >= longestWait) {
      return now;
    }
    long attempts = (now - brokenAt) / ATTEMPTS_MILLIS;
    long lastAttempt = brokenAt + attempts * longestWait + TICK_MILLIS;
    long good = lastAttempt + longestWait - downAfterMillis + MARGIN_MILLIS;
    boolean beforeTheNext = good < brokenAt + (attempts + 1) * ATTEMPTS_MILLIS;
    return beforeTheNext ? Math.max(now, good) : now;
  }
}
