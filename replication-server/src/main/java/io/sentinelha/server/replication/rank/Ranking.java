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
 * The {@link Rank} of our data. It grows with the offset while they are in the history of a term,
 * and stands still from when they leave it until a master begins the next term: what is written in
 * between is not confirmed, and must not count.
 */
public final class Ranking {

  private static final char SEPARATOR = ':';

  private final Persistence persistence;
  private final History history;
  private final ReplicationSettings settings;
  private Notes notes = Notes.EMPTY;

  /** Servers that have nothing to do with sync-replicas get no file. */
  private boolean hasFile;

  public Ranking(Persistence persistence, History history, ReplicationSettings settings) {
    this.persistence = persistence;
    this.history = history;
    this.settings = settings;
    history.beforeChange(this::freeze);
  }

  /**
   * The data have been loaded. The file counts as far as it fits them: they may be older.
   *
   * @param position where they were when they were saved; null if they do not say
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

  /** Null if it is not known. */
  public @Nullable Rank rank() {
    Rank noted = notes.rank();
    return noted != null && isInTerm() ? noted.at(history.offset()) : noted;
  }

  /** Whether anybody has a use for it. */
  public boolean isKept() {
    return hasFile || settings.syncReplicas.value() > 0;
  }

  /**
   * What a replica must exceed to have more than this master. One that was elected has all that was
   * acknowledged before, however far the master before it went on alone.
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

  /** Whether one rank is known to be higher than another. */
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

  /** We have all the data of a server of this rank, so ours is no lower. */
  public void raiseTo(Rank theirs) {
    if (!isInTerm() && isAbove(theirs, Objects.requireNonNullElse(rank(), Rank.NONE))) {
      note(theirs, null);
    }
  }

  /** Data have been copied, and they may be anybody's until a term is told. */
  public void copied() {
    if (Rank.NONE.equals(notes.rank())) {
      note(null, null);
    }
  }

  /** Somebody has said that our data may go. */
  public void giveUp() {
    note(Rank.NONE, null);
  }

  /**
   * As a master: begins a term unless it has one, and returns what to tell replicas of it.
   *
   * @param wasPromoted whether this process was; an earlier one's election is void without its data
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

  /** The id of a history is random already. */
  private long drawEra() {
    return 1L + Integer.toUnsignedLong(history.id().hashCode());
  }

  /** As a replica: the stream tells of a term. That of an earlier history is over. */
  public void follow(String term) {
    if (!isInTerm() && term.endsWith(SEPARATOR + history.id())) {
      Rank told = ViewText.rank(term.substring(0, term.indexOf(SEPARATOR))).orElse(null);
      if (told != null) {
        hasFile = true;
        note(told.at(history.offset()), history.id());
      }
    }
  }

  /** The replicas that have more than this master came back with, by address. */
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
