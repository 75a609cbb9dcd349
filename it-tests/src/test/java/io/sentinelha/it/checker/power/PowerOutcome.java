package io.sentinelha.it.checker.power;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What one side made of a schedule.
 *
 * @param checkpoints in the schedule's order; they end with the first that has an outage
 * @param shutdownMillis how long each shutdown took, by its place in the schedule
 */
record PowerOutcome(List<LedgerState> checkpoints, Map<String, Long> shutdownMillis) {

  /**
   * The ledger at a point where the running machines should form a healthy group.
   *
   * @param kept the acknowledged writes that the master has; in an outage, that any server has
   * @param outage why the group was still not healthy at the time limit
   */
  record LedgerState(
      String name, Set<LedgerWrite> acknowledged, Set<LedgerWrite> kept, Optional<String> outage) {}

  /** The acknowledged writes that are missing at the end. */
  int lostWrites() {
    LedgerState last = checkpoints.getLast();
    return last.acknowledged().size() - last.kept().size();
  }

  /** As a reference, it then excuses no loss. */
  PowerOutcome withoutLosses() {
    return new PowerOutcome(
        checkpoints.stream()
            .map(at -> new LedgerState(at.name, at.acknowledged, at.acknowledged, at.outage))
            .toList(),
        shutdownMillis);
  }

  long longestShutdownMillis() {
    return shutdownMillis.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }
}
