package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.OperationHistory.seconds;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The periods in which the master must keep its role: it runs, reaches a replica and a majority of
 * the supervisors, and no switchover was requested. Times are those of the history.
 */
final class HealthyPeriods {

  private final NavigableMap<Long, Optional<String>> masterSince =
      new TreeMap<>(Map.of(Long.MIN_VALUE, Optional.empty()));

  /**
   * Has no effect within a period, so that a wrongly promoted server does not become its master.
   */
  void begin(long time, String master) {
    if (masterAt(time).isEmpty()) {
      masterSince.put(time, Optional.of(master));
    }
  }

  void end(long time) {
    masterSince.put(time, Optional.empty());
  }

  /** Judges a report that a server is the master; empty if it may be. */
  Optional<String> violation(long time, String server, String source) {
    return masterAt(time)
        .filter(master -> !master.equals(server))
        .map(master ->
            "failover of a healthy master: from %s to %s at %s, according to %s"
                .formatted(master, server, seconds(time), source));
  }

  private Optional<String> masterAt(long time) {
    return masterSince.floorEntry(time).getValue();
  }
}
