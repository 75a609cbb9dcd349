package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.OperationHistory.seconds;
import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The result of {@link HistoryAnalyzer}. */
record HistoryReport(
    int acknowledged,
    int reads,
    int promotions,
    List<Anomaly> anomalies,
    List<HealRecovery> recoveries) {

  /**
   * The time from one heal to the first acknowledged write.
   *
   * @param delay empty if no write was acknowledged after the heal
   */
  record HealRecovery(long healedAt, Optional<Duration> delay) {}

  private static final int EXAMPLES_PER_TYPE = 5;

  long count(Anomaly.Type type) {
    return anomalies.stream().filter(anomaly -> anomaly.type() == type).count();
  }

  /** One line per violation, but only the first few anomalies of each type; empty if none. */
  List<String> violations(ConsistencyLevel level, Duration recoveryLimit) {
    List<String> lines = new ArrayList<>();
    if (acknowledged == 0) {
      lines.add("no write was acknowledged, so nothing was checked");
    }
    if (reads == 0 && level == ConsistencyLevel.LINEARIZABLE) {
      lines.add("no read was answered, so reads were not checked");
    }
    for (Anomaly.Type type : Anomaly.Type.values()) {
      anomalies.stream()
          .filter(anomaly -> anomaly.type() == type && level.forbids(type))
          .limit(EXAMPLES_PER_TYPE)
          .forEach(anomaly -> lines.add(type.label() + ": " + anomaly.description()));
    }
    for (HealRecovery recovery : recoveries) {
      String heal = " after the heal at " + seconds(recovery.healedAt());
      if (recovery.delay().isEmpty()) {
        lines.add("unavailable: no write was acknowledged" + heal);
      } else if (recovery.delay().get().compareTo(recoveryLimit) > 0) {
        lines.add(
            "slow recovery: first write acknowledged " + seconds(recovery.delay().get()) + heal);
      }
    }
    return lines;
  }

  String summary(Duration recoveryLimit) {
    String counts =
        Arrays.stream(Anomaly.Type.values())
            .map(type -> count(type) + " " + type.label())
            .collect(joining(", "));
    List<Duration> delays = recoveries.stream().flatMap(r -> r.delay().stream()).sorted().toList();
    long inTime = delays.stream().filter(delay -> delay.compareTo(recoveryLimit) <= 0).count();
    String times =
        delays.isEmpty()
            ? ""
            : " (median %s, max %s)"
                .formatted(seconds(delays.get(delays.size() / 2)), seconds(delays.getLast()));
    return "%d acknowledged writes, %d reads, %d promotions; %s; writable within %s after %d of %d heals%s"
        .formatted(
            acknowledged,
            reads,
            promotions,
            counts,
            seconds(recoveryLimit),
            inTime,
            recoveries.size(),
            times);
  }
}
