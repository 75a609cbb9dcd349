package io.sentinelha.quorum.stock;

import io.sentinelha.quorum.Ballot;

/**
 * Whether the master in a supervisor's configuration is certainly the last one that has confirmed
 * writes. A {@link Commit} ensures that only among supervisors that keep their state. So a
 * supervisor without state is like a restarted server: it votes, but does not vouch for the master
 * until it has evidence.
 */
public final class Vouching {

  private Vouching() {}

  /** Only the leader and its voters count, by their answers after the vote. */
  public static boolean isCertain(long vouching, int supervisors) {
    return vouching >= Ballot.majority(supervisors);
  }

  /**
   * Whether a supervisor vouches after it has adopted a configuration of a higher epoch. After a
   * loss of state, epochs repeat, so a higher one is known to be later only to its voters.
   *
   * @param wasProposed whether it has voted for the leader that made this configuration, in that
   *     epoch
   */
  public static boolean afterAdoption(boolean vouched, boolean isSameMaster, boolean wasProposed) {
    return (vouched && isSameMaster) || wasProposed;
  }

  /**
   * Whether a master has evidently not been replaced: k replicas follow it, and the other servers
   * are too few to have confirmed a write among themselves.
   *
   * @param following the replicas that it has seen caught up with the master
   */
  public static boolean isEvident(long following, ServerSet known) {
    return following >= known.confirmations() && !mayHideMaster(following, known);
  }

  /**
   * Whether a supervisor vouches while its group is of a lower level. No server has then confirmed
   * a write for another master, so dead addresses prove nothing. After the conversion, that could
   * no longer be told from a loss of state, and they would keep the master from being evident.
   */
  public static boolean beforeConversion(boolean vouched, long following, ServerSet known) {
    return (vouched || following >= known.confirmations()) && mayHideMaster(following, known);
  }

  private static boolean mayHideMaster(long following, ServerSet known) {
    long others = known.members().size() - 1 - following;
    return others > known.confirmations();
  }
}
