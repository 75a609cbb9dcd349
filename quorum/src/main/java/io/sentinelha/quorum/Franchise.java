package io.sentinelha.quorum;

import java.util.List;

/**
 * The voters of a cluster, and the rule for which votes they may give.
 *
 * @param version the roster version in which the voters last changed
 * @param floor earlier sets of voters may have decided epochs up to this one
 * @param voters the ids of the members
 * @param plain the ids of voters that are not members, such as Redis Sentinels
 * @param isChanging whether a change of the voters may have been agreed but is not known here yet
 */
public record Franchise(
    long version, Epoch floor, List<String> voters, List<String> plain, boolean isChanging) {

  /**
   * Only members vote, only for candidates that count the same voters, and never in an epoch that
   * earlier voters may have decided.
   *
   * @param meant the version of the voters that the candidate counts; 0 if it has no roster
   */
  public boolean mayVote(String voter, String candidate, long meant, Epoch epoch) {
    return !isChanging
        && voters.contains(voter)
        && (meant == 0 ? plain.contains(candidate) : meant == version && voters.contains(candidate))
        && epoch.isAfter(floor);
  }
}
