package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import java.util.function.IntSupplier;

/**
 * How many primaries are down at once. What is repeated for each of them would leave no time for
 * the rest when there are hundreds, so it is repeated less often then.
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

  /**
   * Notes how many primaries there are.
   *
   * @param countDown counts those that are down; asked now and then
   */
  public void look(long now, int primaries, IntSupplier countDown) {
    watched = primaries;
    if (Times.passed(now, countedAt, COUNT_MILLIS)) {
      countedAt = now;
      down = countDown.getAsInt();
    }
  }

  /** How many primaries there are at all. */
  public int watched() {
    return watched;
  }

  /** One more is down; the count is made anew soon. */
  public void oneMore() {
    down++;
  }

  /** A period that is to be this short unless there are many. */
  public long stretch(long period) {
    return Math.max(period, MILLIS_FOR_EACH * down);
  }

  /** How long to wait for an answer that usually comes within this time. */
  public long patience(long usual) {
    return Math.max(usual, PATIENCE_FOR_EACH * down);
  }

  /** How long an election takes while others are held. */
  public long voteMillis() {
    return VOTE_MILLIS_FOR_EACH * Math.max(0, down - 1);
  }

  /**
   * The moment at which one more connection may be given up and made anew. Hundreds that fall
   * silent at once would otherwise all be made anew just when it is to be judged who is down.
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
