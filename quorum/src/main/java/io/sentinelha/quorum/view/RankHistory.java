package io.sentinelha.quorum.view;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ranks of the data that a server has held, by position. It stands in for the terms in a Raft
 * log: whichever file the server loads, the position in that file yields the rank.
 *
 * @param entries oldest first
 */
public record RankHistory(List<Entry> entries) {

  public static final RankHistory EMPTY = new RankHistory(List.of());

  /** A failover adds two entries. Data that are older than all entries have no rank. */
  static final int MAX_ENTRIES = 64;

  /**
   * Data that cover the position {@code from} have at least this rank.
   *
   * @param grows whether the stream there belongs to the rank's term, so that the rank grows with
   *     the offset
   */
  public record Entry(Position from, Rank rank, boolean grows) {

    Rank rankAt(Position data) {
      return grows ? rank.at(data.offset()) : rank;
    }

    /** Whether the other entry would add nothing. Within a term's stream, only offsets count. */
    boolean supersedes(Entry other) {
      boolean covers = other.from.covers(from);
      if (grows && rank.term().equals(other.rank.term())) {
        return covers || (!other.grows && from.history().equals(other.from.history()));
      }
      return covers && !other.grows && rankAt(other.from).compareTo(other.rank) >= 0;
    }
  }

  public RankHistory {
    entries = List.copyOf(entries);
  }

  public Rank rankAt(Position data) {
    return entryFor(data).map(entry -> entry.rankAt(data)).orElse(Rank.NONE);
  }

  private Optional<Entry> entryFor(Position data) {
    return entries.stream()
        .filter(entry -> data.covers(entry.from))
        .max(Comparator.comparing(entry -> entry.rankAt(data)));
  }

  /** Adds an entry, and drops those of another era. */
  public RankHistory with(Entry added) {
    boolean isKnown = entries.stream().anyMatch(entry -> entry.supersedes(added));
    return isKnown || added.rank.equals(Rank.NONE) ? this : endingWith(added);
  }

  /** Makes the entry of these data the newest, so that repeated restarts do not push it out. */
  RankHistory retaining(Position data) {
    return entryFor(data).map(this::endingWith).orElse(this);
  }

  private RankHistory endingWith(Entry last) {
    List<Entry> others =
        entries.stream().filter(e -> !e.equals(last) && e.rank.era() == last.rank.era()).toList();
    long dropped = Math.max(0, others.size() + 1 - MAX_ENTRIES);
    return new RankHistory(Stream.concat(others.stream().skip(dropped), Stream.of(last)).toList());
  }
}
