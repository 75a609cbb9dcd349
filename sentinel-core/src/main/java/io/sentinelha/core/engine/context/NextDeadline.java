package io.sentinelha.core.engine.context;

/**
 * Collects the earliest time at which the rules must be evaluated again. Every rule that tests a
 * time-dependent condition registers its deadline here.
 */
public final class NextDeadline {

  private long next = Long.MAX_VALUE;

  /** Requests an evaluation at this time or earlier. */
  public void at(long moment) {
    next = Math.min(next, moment);
  }

  /** Whether a time has come; if not, it is registered. {@link EngineTime#NEVER} is always due. */
  public boolean due(long now, long moment) {
    if (now >= moment) {
      return true;
    }
    at(moment);
    return false;
  }

  /** The earliest registered time; {@link Long#MAX_VALUE} if there is none. */
  public long next() {
    return next;
  }
}
