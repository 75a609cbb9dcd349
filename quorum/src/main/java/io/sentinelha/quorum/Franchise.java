package io.sentinelha.quorum;

import java.util.List;

/**
 * Who may vote for whom in the elections of a cluster.
 *
 * @param version of the agreement on the voters
 * @param floor earlier voters may have decided epochs up to this one
 * @param voters the members, by id
 * @param plain by id, those who vote besides and know of no agreement
 * @param isChanging whether other voters may have been agreed on that are not known yet
 */
public record Franchise(
    long version, Epoch floor, List<String> voters, List<String> plain, boolean isChanging) {

  /**
   * Only members vote, for members with the same voters in mind, and never in an epoch that may
   * have been decided by earlier voters.
   *
   * @param meant the version that the candidate means; 0 if it knows of none
   */
  public boolean mayVote(String voter, String candidate, long meant, Epoch epoch) {
    return !isChanging
        && voters.contains(voter)
        && (meant == 0 ? plain.contains(candidate) : meant == version && voters.contains(candidate))
        && epoch.isAfter(floor);
  }
}
