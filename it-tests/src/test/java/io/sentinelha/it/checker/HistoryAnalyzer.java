package io.sentinelha.it.checker;

import static java.util.stream.Collectors.groupingBy;

import io.sentinelha.it.checker.HistoryReport.HealRecovery;
import io.sentinelha.it.checker.OperationHistory.Append;
import io.sentinelha.it.checker.OperationHistory.AppendOutcome;
import io.sentinelha.it.checker.OperationHistory.ListRead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the anomalies in a history, without I/O or a clock.
 *
 * <p>Values are unique and lists only grow, so the final list of a key is the order in which its
 * appends took effect. No search for a linearization is needed. A read of an unconfirmed value that
 * is committed later is linearizable, and is therefore not reported.
 */
final class HistoryAnalyzer {

  private final String key;
  private final Map<Long, Append> appends = new LinkedHashMap<>();
  private final List<ListRead> reads;
  private final List<Long> finalList;
  private final Set<Long> finalValues;
  private final List<Anomaly> anomalies = new ArrayList<>();

  private HistoryAnalyzer(
      String key, List<Append> appends, List<ListRead> reads, List<Long> finalList) {
    this.key = key;
    appends.forEach(append -> this.appends.put(append.value(), append));
    this.reads = reads;
    this.finalList = finalList;
    this.finalValues = new HashSet<>(finalList);
  }

  static HistoryReport analyze(OperationHistory history) {
    Map<String, List<Append>> appends = history.appends().stream().collect(groupingBy(Append::key));
    Map<String, List<ListRead>> reads = history.reads().stream().collect(groupingBy(ListRead::key));
    Set<String> keys = new TreeSet<>(history.finalLists().keySet());
    keys.addAll(appends.keySet());
    keys.addAll(reads.keySet());
    List<Anomaly> anomalies = new ArrayList<>();
    for (String key : keys) {
      anomalies.addAll(
          new HistoryAnalyzer(
                  key,
                  appends.getOrDefault(key, List.of()),
                  reads.getOrDefault(key, List.of()),
                  history.finalLists().getOrDefault(key, List.of()))
              .findAnomalies());
    }
    List<Append> acknowledged = history.appends().stream().filter(Append::isAcknowledged).toList();
    return new HistoryReport(
        acknowledged.size(),
        history.reads().size(),
        countPromotions(history.appends()),
        anomalies,
        history.heals().stream().map(heal -> recoveryAfter(heal, acknowledged)).toList());
  }

  private List<Anomaly> findAnomalies() {
    findLost();
    findDuplicated();
    findPhantoms();
    // Each of those faults shifts all later positions, which would repeat it as many more
    // anomalies.
    boolean positionsAreReliable = anomalies.isEmpty();
    if (positionsAreReliable) {
      findReordered();
    }
    findStaleReads();
    reads.forEach(read -> checkForDirtyRead(read, positionsAreReliable));
    return anomalies;
  }

  private void findLost() {
    for (Append append : appends.values()) {
      if (append.isAcknowledged() && !finalValues.contains(append.value())) {
        report(Anomaly.Type.LOST, append.describe());
      }
    }
  }

  private void findDuplicated() {
    Set<Long> duplicates = new LinkedHashSet<>(duplicatesIn(finalList));
    reads.forEach(read -> duplicates.addAll(duplicatesIn(read.values())));
    duplicates.forEach(value -> report(Anomaly.Type.DUPLICATED, describeValue(value)));
  }

  private static List<Long> duplicatesIn(List<Long> values) {
    Set<Long> seen = new HashSet<>();
    return values.stream().filter(value -> !seen.add(value)).toList();
  }

  private void findPhantoms() {
    for (long value : finalList) {
      Append append = appends.get(value);
      if (append == null || !append.outcome().mayTakeEffect()) {
        report(Anomaly.Type.PHANTOM, describeValue(value));
      }
    }
  }

  private void findReordered() {
    long earliestLaterAck = Long.MAX_VALUE;
    for (int position = finalList.size(); position > 0; position--) {
      Append append = appends.get(finalList.get(position - 1));
      if (append == null) {
        continue;
      }
      if (append.isAcknowledged() && append.length() != position) {
        report(
            Anomaly.Type.REORDERED,
            "%s at position %d, is finally at %d"
                .formatted(append.describe(), append.length(), position));
      } else if (append.start() > earliestLaterAck) {
        report(
            Anomaly.Type.REORDERED,
            append.describe() + ", precedes an append that was acknowledged before it began");
      }
      if (append.isAcknowledged()) {
        earliestLaterAck = Math.min(earliestLaterAck, append.end());
      }
    }
  }

  private void findStaleReads() {
    Map<Long, Long> visibleSince = new LinkedHashMap<>();
    for (Append append : appends.values()) {
      if (append.isAcknowledged()) {
        visibleSince.put(append.value(), append.end());
      }
    }
    for (ListRead read : reads) {
      // A value that was rolled back makes this read dirty, not the later ones stale.
      read.values().stream()
          .filter(finalValues::contains)
          .forEach(value -> visibleSince.merge(value, read.end(), Math::min));
    }
    for (ListRead read : reads) {
      Set<Long> returned = new HashSet<>(read.values());
      visibleSince.entrySet().stream()
          .filter(entry -> entry.getValue() < read.start() && !returned.contains(entry.getKey()))
          .findFirst()
          .ifPresent(entry ->
              report(
                  Anomaly.Type.STALE,
                  read.describe() + "; misses " + describeValue(entry.getKey())));
    }
  }

  private void checkForDirtyRead(ListRead read, boolean positionsAreReliable) {
    for (long value : read.values()) {
      Append append = appends.get(value);
      boolean committed =
          append != null
              && append.start() <= read.end()
              && (append.isAcknowledged() || finalValues.contains(value));
      if (!committed) {
        report(Anomaly.Type.DIRTY, read.describe() + "; returns " + describeValue(value));
        return;
      }
    }
    int size = Math.min(read.values().size(), finalList.size());
    if (positionsAreReliable && !read.values().equals(finalList.subList(0, size))) {
      report(Anomaly.Type.DIRTY, read.describe() + "; is not a prefix of the final list");
    }
  }

  private String describeValue(long value) {
    Append append = appends.get(value);
    return append == null ? value + ", which was never appended to " + key : append.describe();
  }

  private void report(Anomaly.Type type, String description) {
    anomalies.add(new Anomaly(type, description));
  }

  /**
   * Counts how often a server that had answered READONLY took over acknowledging writes. This is a
   * lower bound: two masters that acknowledge in turns count once, and a master that is replaced
   * before it acknowledges anything does not count.
   */
  static int countPromotions(List<Append> appends) {
    Map<String, Long> replicaAt = new HashMap<>();
    String master = "";
    int promotions = 0;
    for (Append append :
        appends.stream().sorted(Comparator.comparingLong(Append::start)).toList()) {
      if (append.outcome() == AppendOutcome.READONLY) {
        replicaAt.put(append.server(), append.end());
      } else if (append.isAcknowledged()) {
        if (master.isEmpty()) {
          master = append.server();
        }
        if (replicaAt.getOrDefault(append.server(), Long.MAX_VALUE) < append.start()) {
          replicaAt.remove(append.server());
          promotions += append.server().equals(master) ? 0 : 1;
          master = append.server();
        }
      }
    }
    return promotions;
  }

  /** Only an append that began after the heal shows that the group is writable. */
  private static HealRecovery recoveryAfter(long heal, List<Append> acknowledged) {
    Optional<Duration> delay =
        acknowledged.stream()
            .filter(append -> append.start() >= heal)
            .min(Comparator.comparingLong(Append::end))
            .map(append -> Duration.ofNanos(append.end() - heal));
    return new HealRecovery(heal, delay);
  }
}
