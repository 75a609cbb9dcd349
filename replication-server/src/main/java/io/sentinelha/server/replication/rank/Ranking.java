package io.sentinelha.server.replication.rank;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.StreamPosition;
import io.sentinelha.server.replication.rank.RankFile.Notes;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the {@link Rank} of an unmanaged server's data, which orders servers by how recent their
 * data is. The rank grows with the offset during a term. It is frozen from a change of the
 * replication ID until the next term starts, because writes in between are not confirmed.
 */
public final class Ranking {

  private static final char SEPARATOR = ':';

  private final Persistence persistence;
  private final History history;
  private final ReplicationSettings settings;
  private Notes notes = Notes.EMPTY;

  /** A server that has never used sync-replicas gets no rank file. */
  private boolean hasFile;

  public Ranking(Persistence persistence, History history, ReplicationSettings settings) {
    this.persistence = persistence;
    this.history = history;
    this.settings = settings;
    history.beforeChange(this::freeze);
  }

  /**
   * Restores the rank after loading, unless the data is older than the rank file.
   *
   * @param position the replication position of the loaded data, or null if it has none
   */
  public void start(@Nullable StreamPosition position, boolean isEmpty) {
    RankFile file = new RankFile(persistence.folder());
    hasFile = file.exists();
    notes = file.read();
    Rank saved = notes.rank();
    String growsIn = notes.history();
    if (position == null
        || saved == null
        || position.offset() < saved.offset()
        || (growsIn != null && !growsIn.equals(position.id()))) {
      note(isEmpty ? Rank.NONE : null, null);
    } else if (growsIn != null && !growsIn.equals(history.id())) {
      note(saved.at(position.offset()), null);
    }
  }

  /** The current rank, or null if unknown. */
  public @Nullable Rank rank() {
    Rank noted = notes.rank();
    return noted != null && isInTerm() ? noted.at(history.offset()) : noted;
  }

  /** Whether the rank is stored and reported. */
  public boolean isKept() {
    return hasFile || settings.syncReplicas.value() > 0;
  }

  /**
   * The rank that a replica must exceed to be ahead of this master. An elected master has every
   * write confirmed before its election, however far the previous master continued alone.
   */
  public Rank asMaster(long fencedIn) {
    Rank own = Objects.requireNonNullElse(rank(), Rank.NONE);
    return !own.equals(Rank.NONE) && fencedIn > own.term().epoch()
        ? next(own, fencedIn, own.offset())
        : own;
  }

  /** The first rank of the next term, for a master that was last fenced in this epoch. */
  private static Rank next(Rank last, long fencedIn, long offset) {
    Term term = last.term();
    Term next =
        fencedIn > term.epoch() ? new Term(fencedIn, 0) : new Term(term.epoch(), term.nonce() + 1);
    return new Rank(last.era(), next, offset);
  }

  /** Whether the ranks are comparable and the first is higher. */
  public static boolean isAbove(Rank one, Rank other) {
    return (one.era() == other.era() || other.equals(Rank.NONE)) && one.compareTo(other) > 0;
  }

  public boolean isInTerm() {
    return notes.history() != null;
  }

  private void freeze() {
    if (isInTerm()) {
      note(rank(), null);
    }
  }

  /** Adopts the higher rank of a server whose data this server has in full. */
  public void raiseTo(Rank theirs) {
    if (!isInTerm() && isAbove(theirs, Objects.requireNonNullElse(rank(), Rank.NONE))) {
      note(theirs, null);
    }
  }

  /** After a full sync, the rank of a formerly empty server is unknown until a term arrives. */
  public void copied() {
    if (Rank.NONE.equals(notes.rank())) {
      note(null, null);
    }
  }

  /** Resets the rank, so that any master may replace this server's data. */
  public void giveUp() {
    note(Rank.NONE, null);
  }

  /**
   * On a master, starts a term if there is none, and returns its announcement for replicas.
   *
   * @param wasPromoted whether this process was promoted; the election of an earlier process is
   *     void if its data was lost
   */
  public String term(long fencedIn, boolean wasPromoted) {
    if (!isInTerm()) {
      Rank last = Objects.requireNonNullElse(rank(), Rank.NONE);
      boolean isElected = wasPromoted || !last.equals(Rank.NONE);
      Rank from = last.equals(Rank.NONE) ? new Rank(drawEra(), Term.NONE, 0) : last;
      note(next(from, isElected ? fencedIn : 0, history.offset()), history.id());
    }
    return String.valueOf(notes.rank()) + SEPARATOR + history.id();
  }

  /** Derives a random era from the replication ID. */
  private long drawEra() {
    return 1L + Integer.toUnsignedLong(history.id().hashCode());
  }

  /** On a replica, adopts an announced term, unless it belongs to an earlier replication ID. */
  public void follow(String term) {
    if (!isInTerm() && term.endsWith(SEPARATOR + history.id())) {
      Rank told = ViewText.rank(term.substring(0, term.indexOf(SEPARATOR))).orElse(null);
      if (told != null) {
        hasFile = true;
        note(told.at(history.offset()), history.id());
      }
    }
  }

  /** The addresses of replicas that have writes which this master lost in a restart. */
  public List<String> awaited() {
    return notes.awaited();
  }

  public void await(List<String> replicas) {
    save(new Notes(notes.rank(), notes.history(), List.copyOf(replicas)));
  }

  private void note(@Nullable Rank rank, @Nullable String growsIn) {
    save(new Notes(rank, growsIn, notes.awaited()));
  }

  private void save(Notes next) {
    if (!next.equals(notes) && isKept()) {
      hasFile = true;
      new RankFile(persistence.folder()).write(next);
    }
    notes = next;
  }
}
