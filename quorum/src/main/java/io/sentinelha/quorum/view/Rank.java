package io.sentinelha.quorum.view;

/**
 * Raft's last term and index: a server of this rank has every write that was confirmed in an
 * earlier term, and those of this term up to the offset.
 *
 * @param era identifies the group; ranks of different eras cannot be compared
 */
public record Rank(long era, Term term, long offset) implements Comparable<Rank> {

  /** The rank of data that belong to no term. */
  public static final Rank NONE = new Rank(0, Term.NONE, 0);

  public Rank at(long otherOffset) {
    return new Rank(era, term, otherOffset);
  }

  @Override
  public int compareTo(Rank other) {
    return term.equals(other.term)
        ? Long.compare(offset, other.offset)
        : term.compareTo(other.term);
  }

  @Override
  public String toString() {
    return era + "/" + term + "." + offset;
  }
}
