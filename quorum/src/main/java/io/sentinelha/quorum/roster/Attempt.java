package io.sentinelha.quorum.roster;

import java.util.Comparator;

/**
 * A Paxos proposal number. Of two concurrent proposals the higher one wins, and the other proposer
 * is refused and retries.
 *
 * @param by the proposer's id, which makes the number unique
 */
public record Attempt(long number, String by) implements Comparable<Attempt> {

  public static final Attempt NONE = new Attempt(0, "");

  private static final Comparator<Attempt> ORDER =
      Comparator.comparingLong(Attempt::number).thenComparing(Attempt::by);

  Attempt next(String who) {
    return new Attempt(number + 1, who);
  }

  @Override
  public int compareTo(Attempt other) {
    return ORDER.compare(this, other);
  }
}
