package io.sentinelha.quorum;

import java.util.Optional;

/**
 * A voter's last vote in the elections for one master. The first candidate to ask in an epoch gets
 * the vote, which never changes within that epoch.
 *
 * <p>The epoch must be on disk before the vote is sent. The candidate need not be: after a restart,
 * the epoch is enough to refuse every other request.
 *
 * @param epoch of the last vote; zero if there was none
 * @param candidate the id voted for; empty without a vote, and after a restart
 */
public record Votes(Epoch epoch, Optional<String> candidate) {

  /** A voter that never voted. */
  public static final Votes NONE = new Votes(Epoch.ZERO, Optional.empty());

  /** The state after a restart, when only the saved epoch is known. */
  public static Votes afterRestart(Epoch saved) {
    return new Votes(saved, Optional.empty());
  }

  /**
   * Answers a request for a vote.
   *
   * @param id the candidate
   * @param asked the epoch of the election
   * @param current the voter's current epoch, already raised to {@code asked} if that was higher
   * @return this object if the vote is refused, a new one if it is granted
   * @throws IllegalArgumentException if {@code current} is lower than {@code asked}
   */
  public Votes request(String id, Epoch asked, Epoch current) {
    if (asked.isAfter(current)) {
      throw new IllegalArgumentException(
          "current epoch " + current + " was not raised to " + asked + " before voting");
    }
    boolean stale = current.isAfter(asked);
    boolean alreadyVoted = !asked.isAfter(epoch);
    return stale || alreadyVoted ? this : new Votes(asked, Optional.of(id));
  }
}
