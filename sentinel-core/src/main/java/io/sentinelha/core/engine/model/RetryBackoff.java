package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Times;

/**
 * Exponential backoff for commands that correct a node's role. Each one disconnects the node's
 * clients and rewrites its configuration, so an ineffective one must not repeat quickly.
 */
public final class RetryBackoff {

  private static final long FIRST_PAUSE_MILLIS = 2_000;
  private static final long LONGEST_PAUSE_MILLIS = 60_000;
  private static final int DOUBLINGS = 5;

  private long neededAt = Times.NEVER;
  private long toldAt = Times.NEVER;
  private int times;

  public boolean isDue(long now) {
    long pause = FIRST_PAUSE_MILLIS << Math.min(Math.max(0, times - 1), DOUBLINGS);
    return Times.passed(now, toldAt, Math.min(LONGEST_PAUSE_MILLIS, pause));
  }

  /** Since when the correction has been needed; the first call starts the timer. */
  public long neededSince(long now) {
    neededAt = neededAt == Times.NEVER ? now : neededAt;
    return neededAt;
  }

  public void told(long now) {
    toldAt = now;
    times++;
  }

  /** The role is correct, or no longer matters. */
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
