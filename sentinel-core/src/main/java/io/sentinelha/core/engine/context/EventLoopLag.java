package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;

/**
 * Measures how far the event loop is behind its input. An overloaded supervisor could mistake its
 * own lag for a node timeout, so failure detection subtracts it.
 */
public final class EventLoopLag {

  /** How often the runtime reports its progress. */
  public static final long REPORT_MILLIS = 100;

  private static final long USUAL_LAG_MILLIS = 5 * REPORT_MILLIS / 2;

  private long until = Times.NEVER;

  public void heard(long moment) {
    until = Math.max(until, moment);
  }

  /** For how long input may have been waiting; 0 if the lag is normal. */
  public long lag(long now) {
    return until == Times.NEVER || now - until <= USUAL_LAG_MILLIS ? 0 : now - until;
  }

  void pass(Archive archive) {
    until = archive.number(until);
  }
}
