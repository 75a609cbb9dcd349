package io.sentinelha.it.checker;

import io.sentinelha.it.checker.OperationHistory.Append;
import io.sentinelha.it.checker.OperationHistory.ListRead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Collects the operations of all clients, and provides their clock, keys and unique values. */
final class OperationLog {

  /** All clients move to a new key this often, so that a read of a whole list stays cheap. */
  private static final Duration KEY_LIFETIME = Duration.ofSeconds(2);

  private final long origin = System.nanoTime();
  private final List<Append> appends = new ArrayList<>();
  private final List<ListRead> reads = new ArrayList<>();
  private final List<Long> heals = new ArrayList<>();
  private final Set<String> keys = new TreeSet<>();
  private final Map<String, Long> latestAcknowledgedStart = new HashMap<>();
  private final List<Predicate<Append>> exemptions = new ArrayList<>();
  private long skippedKeys;
  private long lastValue;
  private int acknowledged;

  long now() {
    return System.nanoTime() - origin;
  }

  synchronized String currentKey() {
    String key = "list:%05d".formatted(now() / KEY_LIFETIME.toNanos() + skippedKeys);
    keys.add(key);
    return key;
  }

  /** No later operation uses one of the present keys. */
  synchronized void moveToNewKey() {
    skippedKeys++;
  }

  synchronized List<String> keys() {
    return List.copyOf(keys);
  }

  synchronized long nextValue() {
    return ++lastValue;
  }

  synchronized void add(Append append) {
    appends.add(append);
    if (append.isAcknowledged()) {
      acknowledged++;
      latestAcknowledgedStart.merge(append.server(), append.start(), Math::max);
    }
  }

  synchronized void add(ListRead read) {
    reads.add(read);
  }

  /** Records that all faults are undone now, and returns the time. */
  synchronized long addHeal() {
    long time = now();
    heals.add(time);
    return time;
  }

  /**
   * Allows the loss of the writes that a dead master received since a time, unless a surviving
   * server has them. They count as indeterminate.
   */
  synchronized void exempt(String master, long since, Set<Long> surviving) {
    long until = now();
    exemptions.add(append ->
        append.isAcknowledged()
            && append.server().equals(master)
            && append.start() >= since
            && append.start() <= until
            && !surviving.contains(append.value()));
  }

  synchronized int acknowledged() {
    return acknowledged;
  }

  /** Whether one of the servers has acknowledged an append that began at or after a time. */
  synchronized boolean hasAcknowledged(List<GroupProcess> servers, long since) {
    return servers.stream()
        .anyMatch(s -> latestAcknowledgedStart.getOrDefault(s.name(), -1L) >= since);
  }

  synchronized OperationHistory toHistory(Map<String, List<Long>> finalLists) {
    List<Append> judged =
        appends.stream()
            .map(a -> exemptions.stream().anyMatch(e -> e.test(a)) ? a.asIndeterminate() : a)
            .toList();
    return new OperationHistory(judged, List.copyOf(reads), List.copyOf(heals), finalLists);
  }
}
