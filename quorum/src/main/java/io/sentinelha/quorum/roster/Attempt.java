package io.sentinelha.quorum.roster;

import java.util.Comparator;

/**
 * A try to have the next version agreed. Of two that are made at once, the higher one counts; the
 * lower one is told so and tries again.
 *
 * @param by the id of the one who tries: no two tries are equal
 */
public record Attempt(long number, String by) implements Comparable<Attempt> {

  public static final Attempt NONE = new Attempt(0, "");

  private static final Comparator<Attempt> ORDER =
      Comparator.comparingLong(Attempt::number).thenComparing(Attempt::by);

  /** One that is higher than this. */
  Attempt next(String who) {
    return new Attempt(number + 1, who);
  }

  @Override
  public int compareTo(Attempt other) {
    return ORDER.compare(this, other);
  }
}
