package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;

/** Schedules the hellos on one link, with at most one in flight. */
public final class HelloTurn {

  private long dueAt = Times.NEVER;
  private boolean inFlight;

  /** Whether no hello is in flight. */
  public boolean isFree() {
    return !inFlight;
  }

  public long dueAt() {
    return dueAt;
  }

  public void sent() {
    inFlight = true;
    dueAt = Times.ONCE_ANSWERED;
  }

  /** Makes a hello due at once. */
  public void want() {
    dueAt = Times.NEVER;
  }

  /** Schedules the next hello. */
  public void by(long moment) {
    dueAt = moment;
  }

  /** Returns when the next hello is due. */
  public long answered(Context ctx, long period) {
    inFlight = false;
    long next = ctx.now + period;
    dueAt = Math.min(next, dueAt); // A hello may have been requested meanwhile.
    return dueAt;
  }

  /** A hello sent on the previous connection will not be answered. */
  void connectionRenewed() {
    inFlight = false;
    want();
  }

  void pass(Archive archive) {
    dueAt = archive.number(dueAt);
    inFlight = archive.flag(inFlight);
  }
}
