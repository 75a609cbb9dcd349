package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.context.EngineContext;

/** Schedules the hellos on one link, with at most one in flight. */
public final class HelloSchedule {

  private long dueAt = EngineTime.NEVER;
  private boolean inFlight;
  private boolean isRequested;

  /** Whether no hello is in flight. */
  public boolean isIdle() {
    return !inFlight;
  }

  public long dueAt() {
    return dueAt;
  }

  public void sent() {
    inFlight = true;
    isRequested = false;
    dueAt = EngineTime.ONCE_ANSWERED;
  }

  /** Makes a hello due at once. */
  public void sendNow() {
    dueAt = EngineTime.NEVER;
  }

  /** Makes a hello due by this time, even on a supervisor that otherwise sends none. */
  public void request(long moment) {
    isRequested = true;
    dueAt = Math.min(dueAt, moment);
  }

  public boolean isRequested() {
    return isRequested;
  }

  /** Schedules the next hello. */
  public void scheduleAt(long moment) {
    dueAt = moment;
  }

  /** Returns when the next hello is due. */
  public long answered(EngineContext ctx, long period) {
    inFlight = false;
    long next = ctx.now + period;
    dueAt = Math.min(next, dueAt); // A hello may have been requested meanwhile.
    return dueAt;
  }

  /** A hello sent on the previous connection will not be answered. */
  void connectionRenewed() {
    inFlight = false;
    sendNow();
  }
}
