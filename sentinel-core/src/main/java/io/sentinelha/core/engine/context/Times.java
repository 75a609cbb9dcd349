package io.sentinelha.core.engine.context;

/** Moments of the engine's clock: milliseconds that never fall and are never negative. */
public final class Times {

  /** "It has not happened." Earlier than every moment. */
  public static final long NEVER = -1;

  /** "When what is under way has ended": later than every moment. */
  public static final long ONCE_ANSWERED = Long.MAX_VALUE;

  private Times() {}

  /** Whether at least {@code period} has passed since {@code moment}; true for NEVER. */
  public static boolean passed(long now, long moment, long period) {
    return moment == NEVER || now - moment >= period;
  }
}
