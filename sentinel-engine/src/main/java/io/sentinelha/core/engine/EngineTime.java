package io.sentinelha.core.engine;

/**
 * Constants and helpers for the engine's clock, which counts monotonic, non-negative milliseconds.
 */
public final class EngineTime {

  /** The time of something that has not happened; earlier than every real time. */
  public static final long NEVER = -1;

  /** A deadline that waits for a pending reply; later than every real time. */
  public static final long ONCE_ANSWERED = Long.MAX_VALUE;

  private EngineTime() {}

  /** Whether at least {@code period} has passed since {@code moment}; true for NEVER. */
  public static boolean passed(long now, long moment, long period) {
    return moment == NEVER || now - moment >= period;
  }
}
