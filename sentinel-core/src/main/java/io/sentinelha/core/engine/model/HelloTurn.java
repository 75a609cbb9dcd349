package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;

/** When the next hello over one link is due, and whether the last one is answered. */
public final class HelloTurn {

  private long dueAt = Times.NEVER;
  private boolean inFlight;

  /** Whether a hello can be sent now: one at a time is on its way. */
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

  /** The next look says hello at once. */
  public void want() {
    dueAt = Times.NEVER;
  }

  /** Says hello at that moment, if nothing makes it come earlier. */
  public void by(long moment) {
    dueAt = moment;
  }

  /** Returns when the next hello is due. */
  public long answered(Context ctx, long period) {
    inFlight = false;
    long next = ctx.now + period;
    dueAt = Math.min(next, dueAt); // News came meanwhile.
    return dueAt;
  }

  /** What was said on a connection that is gone will not be answered. */
  void connectionRenewed() {
    inFlight = false;
    want();
  }

  void pass(Archive archive) {
    dueAt = archive.number(dueAt);
    inFlight = archive.flag(inFlight);
  }
}
