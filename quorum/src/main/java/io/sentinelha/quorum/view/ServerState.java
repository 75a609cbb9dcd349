package io.sentinelha.quorum.view;

import java.util.Optional;

/**
 * A data server's part in the protocol. The server has each new state on disk before it acts on it
 * or reports it; only {@code leading} is not stored.
 *
 * @param id see {@link Member#id}
 * @param promised the server neither leads nor replicates in an earlier term
 * @param view the latest that it has led or replicated in
 * @param rank as of the last change of this state; see {@link #rankAt}
 * @param history the replication ID under which the rank grows with the offset; empty if the data
 *     have left it
 * @param witness whether the server certainly has all the data that it has ever acknowledged
 * @param leading whether it is the master of {@code view}, and may confirm writes
 */
public record ServerState(
    String id,
    Term promised,
    Optional<View> view,
    Rank rank,
    String history,
    boolean witness,
    boolean leading) {

  /** A server that has never taken part, or has lost its disk. */
  public static ServerState initial(String id) {
    return new ServerState(id, Term.NONE, Optional.empty(), Rank.NONE, "", false, false);
  }

  public Rank rankAt(Position data) {
    return history.equals(data.history()) ? rank.at(data.offset()) : rank;
  }

  /**
   * Promises a term; empty if its epoch is not new. With a new promise the server closes its
   * replication links, and a master stops confirming writes.
   */
  public Optional<ServerState> promise(Term term) {
    if (term.epoch() > promised.epoch()) {
      return Optional.of(new ServerState(id, term, view, rank, history, witness, false));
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
        ? Optional.of(enter(next, data, true))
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
   */
  public ServerState follow(View masters, Position data) {
    return enter(masters, data, false);
  }

  private ServerState enter(View next, Position data, boolean asMaster) {
    Rank start = new Rank(next.era(), next.term(), data.offset());
    return new ServerState(
        id, next.term(), Optional.of(next), start, data.history(), true, asMaster);
  }

  /** The master changes its own view, by {@link View#propose} or {@link View#commit}. */
  public ServerState amend(View next) {
    return new ServerState(id, promised, Optional.of(next), rank, history, witness, leading);
  }

  /** The master becomes a replica. It needs a new term to lead again. */
  public ServerState stepDown() {
    return new ServerState(id, promised, view, rank, history, witness, false);
  }

  /** The data are about to continue under another replication ID, so the rank stops growing. */
  public ServerState leaveHistory(Position data) {
    return new ServerState(id, promised, view, rankAt(data), "", witness, false);
  }

  /**
   * The process has restarted, and leads no more.
   *
   * @param loaded where the data from its files end
   * @param intact whether these files have kept everything that the server acknowledged
   */
  public ServerState restart(Position loaded, boolean intact) {
    boolean keepsRank =
        history.isEmpty() ? intact : loaded.covers(new Position(history, rank.offset()));
    return keepsRank
        ? new ServerState(id, promised, view, rank, history, witness && intact, false)
        : new ServerState(id, promised, view, Rank.NONE, "", false, false);
  }

  /** What the server reports to supervisors. */
  public Report report(Position data) {
    return new Report(id, promised, view, rankAt(data), data, witness, leading);
  }
}
