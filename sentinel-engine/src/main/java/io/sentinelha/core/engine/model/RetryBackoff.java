package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Timings;

/**
 * Exponential backoff for commands that correct a node's role. Each one disconnects the node's
 * clients and rewrites its configuration, so an ineffective one must not repeat quickly.
 */
public final class RetryBackoff {

  private long neededAt = EngineTime.NEVER;
  private long sentAt = EngineTime.NEVER;
  private int attempts;

  public boolean isDue(long now) {
    return attempts == 0 || now - sentAt >= Timings.backoff(Timings.ROLE_SEEN, attempts - 1);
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
}
