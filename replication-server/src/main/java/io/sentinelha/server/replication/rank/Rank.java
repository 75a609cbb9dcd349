package io.sentinelha.server.replication.rank;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Of two servers, the one of higher rank has every acknowledged write of the other. Epoch and turn
 * together are a term: the time in which one master confirms writes in one history.
 *
 * @param era drawn by the first master that had no rank to go on from. Ranks of different eras, as
 *     those of another group, say nothing about each other
 * @param epoch of the fence under which that master was promoted
 * @param turn counts its restarts, and promotions without a fence
 * @param offset how far the data have come in that term
 * @see "docs/server.md, Ranks"
 */
public record Rank(long era, long epoch, long turn, long offset) implements Comparable<Rank> {

  /** Of a server that has no part in any acknowledged write. */
  public static final Rank LOWEST = new Rank(0, 0, 0, 0);

  private static final Pattern TEXT =
      Pattern.compile("(\\d{1,19})/(\\d{1,19})\\.(\\d{1,19})\\.(\\d{1,19})");
  private static final Comparator<Rank> ORDER =
      Comparator.comparingLong(Rank::epoch)
          .thenComparingLong(Rank::turn)
          .thenComparingLong(Rank::offset);

  /** Reads what {@link #toString} writes; null for anything else. */
  public static @Nullable Rank parse(String text) {
    Matcher parts = TEXT.matcher(text);
    try {
      return parts.matches()
          ? new Rank(
              Long.parseLong(parts.group(1)),
              Long.parseLong(parts.group(2)),
              Long.parseLong(parts.group(3)),
              Long.parseLong(parts.group(4)))
          : null;
    } catch (NumberFormatException tooGreat) {
      return null;
    }
  }

  /** Before the first term of an era. */
  static Rank first(long era) {
    return new Rank(era, 0, 0, 0);
  }

  /** Whether it is known to be the higher one. */
  public boolean isAbove(Rank other) {
    return (era == other.era || other.equals(LOWEST)) && compareTo(other) > 0;
  }

  /** In the same term. */
  Rank at(long other) {
    return new Rank(era, epoch, turn, other);
  }

  /** The beginning of the next term, for a master that was last fenced in this epoch. */
  Rank next(long fencedIn, long from) {
    return fencedIn > epoch
        ? new Rank(era, fencedIn, 0, from)
        : new Rank(era, epoch, turn + 1, from);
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
