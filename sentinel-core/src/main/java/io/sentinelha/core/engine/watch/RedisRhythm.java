package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.context.Times;

/**
 * When a switch can be told to supervisors that follow Redis Sentinel's rules. They try to connect
 * once a second, counted from the moment at which the connection to the former primary broke, and
 * take a new primary for dead that they did not reach within down-after. With a short down-after
 * that happens whenever they hear of it right after an attempt.
 *
 * @see "Redis' sentinel.c: sentinelReconnectInstance, sentinelResetMasterAndChangeAddress"
 */
public final class RedisRhythm {

  private static final long ATTEMPTS_MILLIS = 1_000;

  /** They look at their links this often, so each attempt may be later by so much. */
  private static final long TICK_MILLIS = 100;

  private static final long MARGIN_MILLIS = 20;

  private RedisRhythm() {}

  /**
   * The next moment at which the news leaves them time enough; the present one when no later one is
   * better.
   *
   * @param brokenAt when the connections to the former primary broke; {@link Times#NEVER} if not
   */
  public static long nextGoodMoment(long now, long brokenAt, long downAfterMillis) {
    long longestWait = ATTEMPTS_MILLIS + TICK_MILLIS;
    if (brokenAt == Times.NEVER || downAfterMillis >= longestWait) {
      return now;
    }
    long attempts = (now - brokenAt) / ATTEMPTS_MILLIS;
    long lastAttempt = brokenAt + attempts * longestWait + TICK_MILLIS;
    long good = lastAttempt + longestWait - downAfterMillis + MARGIN_MILLIS;
    boolean beforeTheNext = good < brokenAt + (attempts + 1) * ATTEMPTS_MILLIS;
    return beforeTheNext ? Math.max(now, good) : now;
  }
}
