package io.sentinelha.quorum.view;

import io.sentinelha.quorum.view.RankHistory.Entry;
import java.util.Optional;

/**
 * A data server's part in the protocol. The server has each new state on disk before it acts on it
 * or reports it; only {@code leading} is not stored.
 *
 * @param id see {@link Member#id}
 * @param promised the server neither leads nor replicates in an earlier term
 * @param view the latest that it has led or replicated in
 * @param reached the rank that the data had at the last change of this state, or at the last
 *     acknowledgement before a restart. Files that prove less have lost something
 * @param ranks the only source of the rank that the server reports
 * @param witness whether the server certainly has all the data that it has ever acknowledged
 * @param leading whether it is the master of {@code view}, and may confirm writes
 */
public record ServerState(
    String id,
    Term promised,
    Optional<View> view,
    Rank reached,
    RankHistory ranks,
    boolean witness,
    boolean leading) {

  /** A server that has never taken part, or has lost its disk. */
  public static ServerState initial(String id) {
    return new ServerState(
        id, Term.NONE, Optional.empty(), Rank.NONE, RankHistory.EMPTY, false, false);
  }

  public Rank rankAt(Position data) {
    return ranks.rankAt(data);
  }

  public boolean isManaged() {
    return !promised.equals(Term.NONE);
  }

  /**
   * Whether only the master of a term may confirm writes here. A member that lost its disk looks
   * like a server that was never managed, so its configuration has to tell them apart.
   */
  public boolean needsTerm(boolean isConfigured) {
    return isConfigured || isManaged();
  }

  /**
   * The state against which a promise is checked. A first promise builds on what the server kept
   * while it was unmanaged.
   *
   * @param fencedIn the highest epoch in which it was fenced
   * @param data its position, and the rank that it has kept for it
   */
  public ServerState beforePromise(long fencedIn, Entry data) {
    if (isManaged()) {
      return this;
    }
    Rank rank = data.rank();
    Term floor = new Term(Math.max(fencedIn, rank.term().epoch()), 0);
    return new ServerState(
        id,
        floor,
        Optional.empty(),
        rank,
        RankHistory.EMPTY.with(data),
        !rank.equals(Rank.NONE),
        false);
  }

  /**
   * Promises a term; empty if its epoch is not new. With a new promise the server closes its
   * replication links, and a master stops confirming writes.
   */
  public Optional<ServerState> promise(Term term) {
    if (term.epoch() > promised.epoch()) {
      return Optional.of(new ServerState(id, term, view, reached, ranks, witness, false));
    }
    return term.equals(promised) ? Optional.of(this) : Optional.empty();
  }

  /**
   * Whether the server has promised this epoch and taken no part in its term yet. Only then may it
   * copy the data of {@link ViewChange#source}, or start leading.
   */
  public boolean isWaitingIn(long epoch) {
    return promised.epoch() == epoch && view.map(own -> promised.isAfter(own.term())).orElse(true);
  }

  /**
   * Becomes the master; there is no other way. Empty if the server has made a later promise, has
   * led this term before, or has lost data since the leader chose it. Only a member may lead,
   * because a server that lost its disk cannot know whether its predecessor led this term.
   *
   * @param hasChosenData whether it still has the data for which the leader chose it
   */
  public Optional<ServerState> lead(View next, boolean hasChosenData, Position data) {
    boolean isWaiting = next.term().equals(promised) && isWaitingIn(promised.epoch());
    return isWaiting && next.hasMember(id) && hasChosenData
        ? Optional.of(enter(next, data.offset(), data, true))
        : Optional.empty();
  }

  /** Whether the server may replicate from the master that is leading this view. */
  public boolean mayFollow(View masters) {
    return !promised.isAfter(masters.term())
        && view.map(own -> own.era() == masters.era()).orElse(true);
  }

  /**
   * The master's stream announces its view. The server has all the data that the master had when
   * their link began, which makes it a witness. Its acknowledgements count from here on.
   *
   * @param linkedAt the master's offset when their link began. A file from there on, such as that
   *     of the full sync, belongs to this term
   */
  public ServerState follow(View masters, long linkedAt, Position data) {
    return enter(masters, linkedAt, data, false);
  }

  private ServerState enter(View next, long since, Position data, boolean asMaster) {
    Rank start = new Rank(next.era(), next.term(), since);
    RankHistory grown = ranks.with(new Entry(new Position(data.history(), since), start, true));
    return new ServerState(
        id, next.term(), Optional.of(next), start.at(data.offset()), grown, true, asMaster);
  }

  /** The master changes its own view, by {@link View#propose} or {@link View#commit}. */
  public ServerState amend(View next) {
    return new ServerState(id, promised, Optional.of(next), reached, ranks, witness, leading);
  }

  /** The master becomes a replica. It needs a new term to lead again. */
  public ServerState stepDown() {
    return new ServerState(id, promised, view, reached, ranks, witness, false);
  }

  /**
   * The data are about to get another position, by a new replication ID or a full sync. They take
   * their rank along, but it grows again only in a term.
   */
  public ServerState continueAt(Position from, Position to) {
    Rank rank = rankAt(from);
    Rank highest = rank.compareTo(reached) > 0 ? rank : reached;
    RankHistory continued = ranks.with(new Entry(to, rank, leading));
    return new ServerState(id, promised, view, highest, continued, witness, leading);
  }

  /**
   * The server had acknowledged data of this rank before it stopped. That is stored apart from the
   * data, so that files which have lost their end prove less.
   */
  public ServerState acknowledged(Rank rank) {
    Rank highest = rank.compareTo(reached) > 0 ? rank : reached;
    return new ServerState(id, promised, view, highest, ranks, witness, leading);
  }

  /**
   * The process has restarted, and leads no more. It has the rank that its files prove.
   *
   * @param loaded where the data from its files end
   * @param intact whether files of their kind keep everything that the server acknowledged
   */
  public ServerState restart(Position loaded, boolean intact) {
    boolean isComplete = intact && isWitnessAt(loaded);
    return new ServerState(id, promised, view, reached, ranks.retaining(loaded), isComplete, false);
  }

  private boolean isWitnessAt(Position data) {
    return witness && rankAt(data).compareTo(reached) >= 0;
  }

  /** What the server reports to supervisors. */
  public Report report(Position data) {
    return new Report(id, promised, view, rankAt(data), data, isWitnessAt(data), leading);
  }
}
