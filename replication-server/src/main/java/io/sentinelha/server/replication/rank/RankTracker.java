package io.sentinelha.server.replication.rank;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.replication.rank.RankFile.Content;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the {@link Rank} of an unmanaged server's data, which orders servers by how recent their
 * data is. The rank grows with the offset during a term. It is frozen from a change of the
 * replication ID until the next term starts, because writes in between are not confirmed.
 *
 * <p>A term's epoch is that of the fence under which the master was promoted, and its turn counts
 * restarts and unfenced promotions. A master without a rank draws a new era, so that ranks from
 * other groups never count.
 */
public final class RankTracker {

  private static final char SEPARATOR = ':';

  private final Persistence persistence;
  private final ReplicationHistory history;
  private final ReplicationSettings settings;
  private Content content = Content.EMPTY;

  /** A server that has never used sync-replicas gets no rank file. */
  private boolean hasFile;

  public RankTracker(
      Persistence persistence, ReplicationHistory history, ReplicationSettings settings) {
    this.persistence = persistence;
    this.history = history;
    this.settings = settings;
    history.beforeChange(next -> freeze());
  }

  /**
   * Restores the rank after loading, unless the data is older than the rank file.
   *
   * @param position the replication position of the loaded data, or null if it has none
   */
  public void start(@Nullable SavedReplicationPosition position, boolean isEmpty) {
    RankFile file = new RankFile(persistence.directory());
    hasFile = file.exists();
    content = file.read();
    Rank saved = content.rank();
    String growsIn = content.history();
    if (position == null
        || saved == null
        || position.offset() < saved.offset()
        || (growsIn != null && !growsIn.equals(position.id()))) {
      store(isEmpty ? Rank.NONE : null, null);
    } else if (growsIn != null && !growsIn.equals(history.id())) {
      store(saved.at(position.offset()), null);
    }
  }

  /** The current rank, or null if unknown. */
  public @Nullable Rank rank() {
    Rank stored = content.rank();
    return stored != null && isInTerm() ? stored.at(history.offset()) : stored;
  }

  /** Whether the rank is stored and reported. */
  public boolean isStored() {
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
    return content.history() != null;
  }

  private void freeze() {
    if (isInTerm()) {
      store(rank(), null);
    }
  }

  /** Adopts the higher rank of a server whose data this server has in full. */
  public void raiseTo(Rank theirs) {
    if (!isInTerm() && isAbove(theirs, Objects.requireNonNullElse(rank(), Rank.NONE))) {
      store(theirs, null);
    }
  }

  /** After a full sync, the rank of a formerly empty server is unknown until a term arrives. */
  public void copied() {
    if (Rank.NONE.equals(content.rank())) {
      store(null, null);
    }
  }

  /** Resets the rank, so that any master may replace this server's data. */
  public void reset() {
    store(Rank.NONE, null);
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
      store(next(from, isElected ? fencedIn : 0, history.offset()), history.id());
    }
    return String.valueOf(content.rank()) + SEPARATOR + history.id();
  }

  /** Derives a random era from the replication ID. */
  private long drawEra() {
    return 1L + Integer.toUnsignedLong(history.id().hashCode());
  }

  /** On a replica, adopts an announced term, unless it belongs to an earlier replication ID. */
  public void adoptTerm(String term) {
    if (!isInTerm() && term.endsWith(SEPARATOR + history.id())) {
      Rank announced = ViewText.rank(term.substring(0, term.indexOf(SEPARATOR))).orElse(null);
      if (announced != null) {
        hasFile = true;
        store(announced.at(history.offset()), history.id());
      }
    }
  }

  /** The addresses of replicas that have writes which this master lost in a restart. */
  public List<String> awaited() {
    return content.awaited();
  }

  public void await(List<String> replicas) {
    save(new Content(content.rank(), content.history(), List.copyOf(replicas)));
  }

  private void store(@Nullable Rank rank, @Nullable String growsIn) {
    save(new Content(rank, growsIn, content.awaited()));
  }

  private void save(Content next) {
    if (!next.equals(content) && isStored()) {
      hasFile = true;
      new RankFile(persistence.directory()).write(next);
    }
    content = next;
  }
}
