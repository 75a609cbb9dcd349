package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Times;

/**
 * How often a node is told the same thing again. Each order cuts off the node's clients and makes
 * it save its configuration, so one that has no effect is repeated more and more rarely.
 */
public final class RetryBackoff {

  private static final long FIRST_PAUSE_MILLIS = 2_000;
  private static final long LONGEST_PAUSE_MILLIS = 60_000;
  private static final int DOUBLINGS = 5;

  private long neededAt = Times.NEVER;
  private long toldAt = Times.NEVER;
  private int times;

  /** Whether it is time to say it, again or for the first time. */
  public boolean isDue(long now) {
    long pause = FIRST_PAUSE_MILLIS << Math.min(Math.max(0, times - 1), DOUBLINGS);
    return Times.passed(now, toldAt, Math.min(LONGEST_PAUSE_MILLIS, pause));
  }

  /** Since when it has been necessary to say it; from now on, if nobody asked before. */
  public long neededSince(long now) {
    neededAt = neededAt == Times.NEVER ? now : neededAt;
    return neededAt;
  }

  public void told(long now) {
    toldAt = now;
    times++;
  }

  /** It was obeyed, or does not matter any more. */
  public void over() {
    neededAt = Times.NEVER;
    toldAt = Times.NEVER;
    times = 0;
  }

  void pass(Archive archive) {
    neededAt = archive.number(neededAt);
    toldAt = archive.number(toldAt);
    times = archive.small(times);
  }
}
