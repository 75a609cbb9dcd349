package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.EngineTime;

/**
 * Measures how far the event loop is behind its input. An overloaded supervisor could mistake its
 * own lag for a node timeout, so failure detection subtracts it.
 */
public final class EventLoopLag {

  /** How often the runtime reports its progress. */
  public static final long REPORT_MILLIS = 100;

  private static final long USUAL_LAG_MILLIS = 5 * REPORT_MILLIS / 2;

  private long until = EngineTime.NEVER;

  public void caughtUpTo(long moment) {
    until = Math.max(until, moment);
  }

  /** For how long input may have been waiting; 0 if the lag is normal. */
  public long lag(long now) {
    return until == EngineTime.NEVER || now - until <= USUAL_LAG_MILLIS ? 0 : now - until;
  }
}
