package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Rank;
import java.util.Optional;

/**
 * The rank of a bundled server's data. It is on the same disk as they are.
 *
 * @see "the server's Ranking"
 */
final class Ranking {

  static final Rank LOWEST = new Rank(0, 0, 0, 0);

  private final DataServer me;
  private Optional<Rank> noted = Optional.of(LOWEST);

  /** The stream in which the rank grows with the offset; empty when it stands still. */
  private String stream = "";

  Ranking(DataServer me) {
    this.me = me;
  }

  Optional<Rank> rank() {
    return grows()
        ? noted.map(r -> new Rank(r.era(), r.epoch(), r.turn(), me.data().offset()))
        : noted;
  }

  /** What it was promoted with outranks everything from before its election. */
  Rank asPrimary() {
    Rank own = rank().orElse(LOWEST);
    boolean wasElected = !own.equals(LOWEST) && me.fence.epoch() > own.epoch();
    return wasElected ? new Rank(own.era(), me.fence.epoch(), 0, own.offset()) : own;
  }

  static boolean isAbove(Rank one, Rank other) {
    return (one.era() == other.era() || other.equals(LOWEST)) && one.compareTo(other) > 0;
  }

  /** It has copied data, which may be anybody's until a term is told. */
  void copied() {
    noted = noted.filter(rank -> !rank.equals(LOWEST));
  }

  boolean grows() {
    return stream.equals(me.data().stream());
  }

  /** The data are about to go on under another name. */
  void freeze() {
    noted = rank();
    stream = "";
  }

  /** It has started with other data than it had. */
  void lose(boolean isEmpty) {
    boolean fits = grows() && noted.filter(r -> r.offset() <= me.data().offset()).isPresent();
    if (!fits) {
      noted = isEmpty ? Optional.of(LOWEST) : Optional.empty();
      stream = "";
    }
  }

  /** It has all the data of a replica, so its own rank is no lower. */
  void raiseTo(Rank theirs) {
    if (!grows() && isAbove(theirs, noted.orElse(LOWEST))) {
      noted = Optional.of(theirs);
    }
  }

  /** A primary is about to confirm its first write. */
  void beginTerm() {
    Rank last = rank().orElse(LOWEST);
    long era = last.equals(LOWEST) ? 1L + (me.data().stream().hashCode() >>> 1) : last.era();
    long fencedIn = me.trust.wasPromoted() || !last.equals(LOWEST) ? me.fence.epoch() : 0;
    take(
        fencedIn > last.epoch()
            ? new Rank(era, fencedIn, 0, 0)
            : new Rank(era, last.epoch(), last.turn() + 1, 0));
  }

  /** Returns whether it knows the term of its primary now. */
  boolean learnFrom(DataServer primary) {
    if (!grows() && primary.ranking.grows() && primary.data().stream().equals(me.data().stream())) {
      Rank theirs = primary.ranking.noted.orElseThrow();
      if (me.data().offset() >= theirs.offset()) {
        take(theirs);
      }
    }
    return grows();
  }

  private void take(Rank term) {
    noted = Optional.of(new Rank(term.era(), term.epoch(), term.turn(), me.data().offset()));
    stream = me.data().stream();
  }
}
