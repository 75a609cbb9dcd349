package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account.Vote;
import io.sentinelha.core.engine.Account.Vote.State;
import io.sentinelha.core.engine.EngineTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The vote requests and votes that this supervisor saw in one epoch, for up to 100 voters. */
final class VoteLog {

  private static final int MAX_VOTERS = 100;

  private final Map<String, Vote> votes = new LinkedHashMap<>();

  void clear() {
    votes.clear();
  }

  List<Vote> all() {
    return List.copyOf(votes.values());
  }

  /** This supervisor's own vote. */
  void own(String voter, String candidate, long now) {
    put(new Vote(voter, State.GIVEN, Optional.of(candidate), EngineTime.NEVER, now));
  }

  /** A vote was requested, possibly again. */
  void asked(String voter, long now) {
    if (!isGiven(voter)) {
      long first = Optional.ofNullable(votes.get(voter)).map(Vote::askedAt).orElse(now);
      put(new Vote(voter, State.NO_ANSWER, Optional.empty(), first, EngineTime.NEVER));
    }
  }

  /** A voter answered; {@code candidate} is empty if it gave no vote in this epoch. */
  void received(String voter, Optional<String> candidate, long now) {
    if (isGiven(voter)) {
      return; // A vote is final.
    }
    long asked = Optional.ofNullable(votes.get(voter)).map(Vote::askedAt).orElse(EngineTime.NEVER);
    if (candidate.isPresent()) {
      put(new Vote(voter, State.GIVEN, candidate, asked, now));
    } else if (asked != EngineTime.NEVER) {
      put(new Vote(voter, State.REFUSED, Optional.empty(), asked, now));
    }
  }

  void notReached(String voter) {
    if (!votes.containsKey(voter)) {
      put(new Vote(voter, State.NOT_REACHED, Optional.empty(), EngineTime.NEVER, EngineTime.NEVER));
    }
  }

  long count(String candidate) {
    return votes.values().stream().filter(v -> isFor(v, candidate)).count();
  }

  /** The candidate with at least this many votes, if any. */
  Optional<String> winner(int needed) {
    return votes.values().stream()
        .flatMap(v -> v.candidate().stream())
        .filter(candidate -> count(candidate) >= needed)
        .findFirst();
  }

  private boolean isGiven(String voter) {
    return Optional.ofNullable(votes.get(voter)).filter(v -> v.state() == State.GIVEN).isPresent();
  }

  private static boolean isFor(Vote vote, String candidate) {
    return vote.candidate().filter(candidate::equals).isPresent();
  }

  private void put(Vote vote) {
    if (votes.size() < MAX_VOTERS || votes.containsKey(vote.voter())) {
      votes.put(vote.voter(), vote);
    }
  }
}
