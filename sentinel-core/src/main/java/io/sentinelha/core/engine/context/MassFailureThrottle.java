package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import java.util.function.IntSupplier;

/**
 * Stretches retry intervals and timeouts when many masters are down at once, so that the work for
 * hundreds of them does not overload the supervisor.
 */
public final class MassFailureThrottle {

  private static final long COUNT_MILLIS = 100;
  private static final long MILLIS_FOR_EACH = 5;
  private static final long PATIENCE_FOR_EACH = 40;
  private static final long VOTE_MILLIS_FOR_EACH = 10;
  private static final long RENEWALS_APART_MILLIS = 10;

  private long countedAt = Times.NEVER;
  private int down;
  private int watched;
  private long renewedAt = Times.NEVER;

  /** Updates the counts; {@code countDown} is called at most every 100 ms. */
  public void look(long now, int primaries, IntSupplier countDown) {
    watched = primaries;
    if (Times.passed(now, countedAt, COUNT_MILLIS)) {
      countedAt = now;
      down = countDown.getAsInt();
    }
  }

  /** The number of monitored masters. */
  public int watched() {
    return watched;
  }

  /** Counts a newly failed master until the next recount. */
  public void oneMore() {
    down++;
  }

  /** Lengthens an interval in proportion to the masters that are down. */
  public long stretch(long period) {
    return Math.max(period, MILLIS_FOR_EACH * down);
  }

  /** Lengthens a reply timeout in proportion to the masters that are down. */
  public long patience(long usual) {
    return Math.max(usual, PATIENCE_FOR_EACH * down);
  }

  /** The extra time that an election takes because of concurrent ones. */
  public long voteMillis() {
    return VOTE_MILLIS_FOR_EACH * Math.max(0, down - 1);
  }

  /**
   * The next slot for replacing a stuck connection. Without slots, hundreds would reconnect just
   * when failure detection needs the time.
   */
  public long nextRenewal(long now) {
    renewedAt = renewedAt == Times.NEVER ? now : Math.max(now, renewedAt + RENEWALS_APART_MILLIS);
    return renewedAt;
  }

  void pass(Archive archive) {
    countedAt = archive.number(countedAt);
    down = archive.small(down);
    watched = archive.small(watched);
    renewedAt = archive.number(renewedAt);
  }
}
