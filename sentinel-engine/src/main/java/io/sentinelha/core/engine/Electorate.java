package io.sentinelha.core.engine;

import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.Franchise;
import java.util.List;
import java.util.Optional;

/**
 * The voters in failover elections, as agreed by a cluster of supervisors. Without a cluster, every
 * supervisor known to monitor a master votes.
 *
 * @param version of the member list; a candidate and its voters must use the same one
 * @param floor votes are given in later epochs only
 * @param voters the members' ids; empty while this supervisor is in no cluster
 * @param plain the ids of additional voters that have no member list, such as redis-sentinels
 * @param atLeast the minimum size from which a majority is computed
 * @param isChanging whether a newer member list may exist; this supervisor does not vote meanwhile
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

  /** The number of voters from which a majority is computed. */
  public int size() {
    return Math.max(voters.size() + plain.size(), atLeast);
  }

  /** Whether this supervisor's vote and down report count. */
  public boolean counts(String id) {
    return voters.contains(id) || plain.contains(id);
  }

  /** See {@link Franchise#mayVote}. */
  public boolean mayVote(String voter, String candidate, long meant, Epoch epoch) {
    return new Franchise(version, floor, voters, plain, isChanging)
        .mayVote(voter, candidate, meant, epoch);
  }

  /** The version that a candidate sends; 0 without an electorate. */
  public static long versionOf(Optional<Electorate> electorate) {
    return electorate.map(Electorate::version).orElse(0L);
  }
}
