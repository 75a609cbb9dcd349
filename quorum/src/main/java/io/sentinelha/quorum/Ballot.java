package io.sentinelha.quorum;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The vote count of one leader election.
 *
 * <p>A winner needs a majority of <em>all</em> known voters, including those that are down, and at
 * least the configured quorum. The majority makes the leader unique in its epoch; the quorum lets
 * an operator require more.
 *
 * @param epoch of the election; votes from other epochs must not be added
 * @param voters the number of voters, including the candidate; at least 1
 * @param quorum the configured minimum number of votes; at least 1
 * @param votes candidate by voter, in order of arrival
 */
public record Ballot(Epoch epoch, int voters, int quorum, Map<String, String> votes) {

  /** The state of the election for one candidate. */
  public enum Outcome {
    /** The candidate has both majority and quorum. */
    WON,
    /** Another candidate has won. */
    LOST,
    /** Enough votes were cast, but they are split so that no candidate can win. */
    SPLIT,
    /** Too few votes were cast for any candidate to win, and no more are expected. */
    TOO_FEW,
    /** The outstanding votes can still decide the election. */
    OPEN
  }

  public Ballot {
    if (voters < 1 || quorum < 1) {
      throw new IllegalArgumentException(
          "voters and quorum must be at least 1: got " + voters + " and " + quorum);
    }
    if (votes.size() > voters) {
      throw new IllegalArgumentException(votes.size() + " votes of " + voters + " voters");
    }
    votes = Collections.unmodifiableMap(new LinkedHashMap<>(votes));
  }

  /** An election without votes. */
  public static Ballot open(Epoch epoch, int voters, int quorum) {
    return new Ballot(epoch, voters, quorum, Map.of());
  }

  /** The same votes with a new number of voters, which is at least the number of votes. */
  public Ballot among(int count) {
    int sound = Math.max(count, votes.size());
    return sound == voters ? this : new Ballot(epoch, sound, quorum, votes);
  }

  /** More than half of the voters. */
  public static int majority(int voters) {
    return voters / 2 + 1;
  }

  /** The votes needed to win: the larger of majority and quorum. */
  public int needed() {
    return Math.max(majority(voters), quorum);
  }

  /**
   * Counts a vote. Only a voter's first vote counts. A vote beyond the known number of voters
   * increases that number, which can only raise the majority.
   */
  public Ballot with(String voter, String candidate) {
    if (votes.containsKey(voter)) {
      return this;
    }
    Map<String, String> more = new LinkedHashMap<>(votes);
    more.put(voter, candidate);
    return new Ballot(epoch, Math.max(voters, more.size()), quorum, more);
  }

  public int votesFor(String candidate) {
    return (int) votes.values().stream().filter(candidate::equals).count();
  }

  /**
   * The candidate's index, from 0, among all candidates with votes, sorted by id. Supervisors that
   * know the same votes compute the same ranks.
   */
  public int rank(String candidate) {
    return (int) votes.values().stream().distinct().filter(c -> c.compareTo(candidate) < 0).count();
  }

  /** The candidate with both majority and quorum, if there is one. */
  public Optional<String> winner() {
    return votes.values().stream().filter(c -> votesFor(c) >= needed()).findFirst();
  }

  /**
   * The state of the election for a candidate.
   *
   * @param expected how many more votes may still arrive; not negative
   */
  public Outcome outcomeFor(String candidate, int expected) {
    Optional<String> winner = winner();
    if (winner.isPresent()) {
      return winner.get().equals(candidate) ? Outcome.WON : Outcome.LOST;
    }
    int most = votes.values().stream().mapToInt(this::votesFor).max().orElse(0);
    if (most + expected >= needed()) {
      return Outcome.OPEN;
    }
    return votes.size() >= needed() ? Outcome.SPLIT : Outcome.TOO_FEW;
  }
}
