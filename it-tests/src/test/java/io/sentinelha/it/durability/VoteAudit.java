package io.sentinelha.it.durability;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records a supervisor's votes and epochs across restarts, and collects any contradictions. */
final class VoteAudit {

  private final TreeMap<Long, String> leaders = new TreeMap<>();
  private final List<String> contradictions = new ArrayList<>();
  private long answers;
  private long highestEpoch;

  /** Records a reply to a vote request. */
  synchronized void recordVote(ReportedVote vote) {
    answers++;
    highestEpoch = Math.max(highestEpoch, vote.epoch());
    if (vote.hasCandidate()) {
      String before = leaders.putIfAbsent(vote.epoch(), vote.leader());
      if (before != null && !before.equals(vote.leader())) {
        contradictions.add(
            "two votes in epoch %d: %s and %s".formatted(vote.epoch(), before, vote.leader()));
      }
    }
  }

  /**
   * Records the supervisor's current epoch. Call it only after all earlier replies are recorded.
   */
  synchronized void recordCurrentEpoch(String where, long epoch) {
    if (epoch < highestEpoch) {
      contradictions.add("%s: epoch %d after %d".formatted(where, epoch, highestEpoch));
    }
    highestEpoch = Math.max(highestEpoch, epoch);
  }

  /** Records the reply, after a restart, to a request for a vote in an earlier epoch. */
  synchronized void recordAfterRestart(long asked, ReportedVote vote) {
    if (vote.epoch() < highestEpoch) {
      contradictions.add(
          "vote of epoch %d forgotten: asked in %d it answered %s"
              .formatted(highestEpoch, asked, vote));
    }
    recordVote(vote);
  }

  /** The latest votes: candidates by epoch. */
  synchronized Map<Long, String> latestVotes(int count) {
    TreeMap<Long, String> latest = new TreeMap<>(leaders.descendingMap());
    while (latest.size() > count) {
      latest.pollFirstEntry();
    }
    return latest;
  }

  synchronized void contradiction(String what) {
    contradictions.add(what);
  }

  synchronized List<String> contradictions() {
    return List.copyOf(contradictions);
  }

  synchronized long answers() {
    return answers;
  }

  synchronized long votes() {
    return leaders.size();
  }

  synchronized long highestEpoch() {
    return highestEpoch;
  }
}
