package io.sentinelha.core.engine;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Franchise;
import java.util.List;
import java.util.Optional;

/**
 * Who votes, where the supervisors of a cluster have agreed on that. Without such an agreement
 * everybody votes who is known to watch a primary.
 *
 * @param version of this agreement; a candidate and its voters must mean the same one
 * @param floor votes are given in later epochs only
 * @param voters by id; nobody while this supervisor is in no cluster
 * @param plain by id, those who vote besides and know of no agreement, as redis-sentinels do
 * @param atLeast a majority is counted among no fewer than these
 * @param isChanging whether others may have been agreed on that are not known yet: nobody here
 *     votes until that is clear
 */
public record Electorate(
    long version,
    Epoch floor,
    List<String> voters,
    List<String> plain,
    int atLeast,
    boolean isChanging) {

  public Electorate {
    voters = List.copyOf(voters);
    plain = List.copyOf(plain);
  }

  /** How many a majority is counted among. */
  public int size() {
    return Math.max(voters.size() + plain.size(), atLeast);
  }

  /** Whether somebody's vote and opinion count. */
  public boolean counts(String id) {
    return voters.contains(id) || plain.contains(id);
  }

  /** See {@link Franchise#mayVote}. */
  public boolean mayVote(String voter, String candidate, long meant, Epoch epoch) {
    return new Franchise(version, floor, voters, plain, isChanging)
        .mayVote(voter, candidate, meant, epoch);
  }

  /** What a candidate says of its electorate; 0 when there is none. */
  public static long versionOf(Optional<Electorate> electorate) {
    return electorate.map(Electorate::version).orElse(0L);
  }
}
