package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.StateCodec;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineTime;

/**
 * Exponential backoff for commands that correct a node's role. Each one disconnects the node's
 * clients and rewrites its configuration, so an ineffective one must not repeat quickly.
 */
public final class RetryBackoff {

  private static final int DOUBLINGS = 5;

  private long neededAt = EngineTime.NEVER;
  private long sentAt = EngineTime.NEVER;
  private int attempts;

  public boolean isDue(long now) {
    long pause = Timings.FIRST_CORRECTION_RETRY << Math.min(Math.max(0, attempts - 1), DOUBLINGS);
    return EngineTime.passed(now, sentAt, Math.min(Timings.LONGEST_CORRECTION_RETRY, pause));
  }

  /** Since when the correction has been needed; the first call starts the timer. */
  public long neededSince(long now) {
    neededAt = neededAt == EngineTime.NEVER ? now : neededAt;
    return neededAt;
  }

  public void sent(long now) {
    sentAt = now;
    attempts++;
  }

  /** The role is correct, or no longer matters. */
  public void reset() {
    neededAt = EngineTime.NEVER;
    sentAt = EngineTime.NEVER;
    attempts = 0;
  }

  void checkpoint(StateCodec archive) {
    neededAt = archive.number(neededAt);
    sentAt = archive.number(sentAt);
    attempts = archive.integer(attempts);
  }
}
