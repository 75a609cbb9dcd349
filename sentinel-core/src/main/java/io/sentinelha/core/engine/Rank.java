package io.sentinelha.core.engine;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How late the data of a bundled server are, whatever their {@link History}: of two nodes, the
 * higher one has every acknowledged write of the other.
 *
 * @param era only ranks of the same one can be compared; 0 in that of a node without data
 * @param epoch of the failover in which their last primary was promoted
 * @param turn counts that primary's restarts, and promotions without an election
 * @param offset how far they have come with it
 * @see "docs/server.md, Ranks"
 */
public record Rank(long era, long epoch, long turn, long offset) implements Comparable<Rank> {

  private static final Pattern TEXT =
      Pattern.compile("(\\d{1,18})/(\\d{1,18})\\.(\\d{1,18})\\.(\\d{1,18})");
  private static final Comparator<Rank> ORDER =
      Comparator.comparingLong(Rank::epoch)
          .thenComparingLong(Rank::turn)
          .thenComparingLong(Rank::offset);

  /** As INFO says it; empty for anything else. */
  static Optional<Rank> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new Rank(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4))))
        : Optional.empty();
  }

  public boolean isOfTheTermOf(Rank other) {
    return era == other.era && epoch == other.epoch && turn == other.turn;
  }

  @Override
  public int compareTo(Rank other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return era + "/" + epoch + "." + turn + "." + offset;
  }
}
