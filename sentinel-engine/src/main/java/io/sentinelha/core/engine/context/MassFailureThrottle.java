package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.EngineTime;
import java.util.function.IntSupplier;

/**
 * Stretches retry intervals and timeouts when many masters are down at once, so that the work for
 * hundreds of them does not overload the supervisor.
 */
public final class MassFailureThrottle {

  private static final long COUNT_MILLIS = 100;
  private static final long MILLIS_PER_MASTER = 5;
  private static final long TIMEOUT_MILLIS_PER_MASTER = 40;
  private static final long VOTE_MILLIS_PER_MASTER = 10;
  private static final long RENEWALS_APART_MILLIS = 10;

  private long countedAt = EngineTime.NEVER;
  private int down;
  private int monitored;
  private long renewedAt = EngineTime.NEVER;

  /** Updates the counts; {@code countDown} is called at most every 100 ms. */
  public void update(long now, int masters, IntSupplier countDown) {
    monitored = masters;
    if (EngineTime.passed(now, countedAt, COUNT_MILLIS)) {
      countedAt = now;
      down = countDown.getAsInt();
    }
  }

  /** The number of monitored masters. */
  public int monitored() {
    return monitored;
  }

  /** Counts a newly failed master until the next recount. */
  public void masterFailed() {
    down++;
  }

  /** Lengthens an interval in proportion to the masters that are down. */
  public long stretch(long period) {
    return Math.max(period, MILLIS_PER_MASTER * down);
  }

  /** Lengthens a reply timeout in proportion to the masters that are down. */
  public long stretchTimeout(long usual) {
    return Math.max(usual, TIMEOUT_MILLIS_PER_MASTER * down);
  }

  /** The extra time that an election takes because of concurrent ones. */
  public long voteMillis() {
    return VOTE_MILLIS_PER_MASTER * Math.max(0, down - 1);
  }

  /**
   * The next slot for replacing a stuck connection. Without slots, hundreds would reconnect just
   * when failure detection needs the time.
   */
  public long nextRenewal(long now) {
    renewedAt =
        renewedAt == EngineTime.NEVER ? now : Math.max(now, renewedAt + RENEWALS_APART_MILLIS);
    return renewedAt;
  }
}
