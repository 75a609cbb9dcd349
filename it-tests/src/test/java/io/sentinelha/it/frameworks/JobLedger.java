package io.sentinelha.it.frameworks;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Records, outside Redis, which jobs an application accepted and ran, and which errors it saw. */
final class JobLedger {

  /**
   * What happened since the period began.
   *
   * @param hung whether the worker stopped consuming and had to be replaced
   * @param errorMillis the time from the first error to the last
   * @param stallMillis the longest time in which no job was completed
   * @param lost accepted jobs that did not run, although a later one did
   * @param repeated jobs that ran more than once
   */
  record Period(
      boolean hung,
      List<String> errors,
      long errorMillis,
      long stallMillis,
      List<Long> lost,
      List<Long> repeated) {

    boolean isFaultless() {
      return errors.isEmpty() && lost.isEmpty() && repeated.isEmpty();
    }
  }

  private final NavigableSet<Long> accepted = new TreeSet<>();
  private final NavigableMap<Long, Integer> runs = new TreeMap<>();
  private final List<String> errors = new ArrayList<>();
  private boolean hung;
  private long lastIssued;
  private long lastBeforePeriod;
  private long firstErrorNanos;
  private long lastErrorNanos;
  private long lastCompletionNanos;
  private long stallNanos;

  synchronized long nextJob() {
    return ++lastIssued;
  }

  synchronized void recordAccepted(long job) {
    accepted.add(job);
  }

  synchronized void recordCompleted(long job) {
    runs.merge(job, 1, Integer::sum);
    long now = System.nanoTime();
    stallNanos = Math.max(stallNanos, now - lastCompletionNanos);
    lastCompletionNanos = now;
  }

  synchronized void recordError(String error) {
    lastErrorNanos = System.nanoTime();
    if (errors.isEmpty()) {
      firstErrorNanos = lastErrorNanos;
    }
    errors.add(error);
  }

  synchronized void recordHang() {
    hung = true;
  }

  synchronized long lastIssued() {
    return lastIssued;
  }

  synchronized long lastCompleted() {
    return runs.isEmpty() ? 0 : runs.lastKey();
  }

  /** The number of accepted jobs that are still ahead of the worker. */
  synchronized int backlog() {
    return accepted.tailSet(lastCompleted(), false).size();
  }

  synchronized void beginPeriod() {
    hung = false;
    errors.clear();
    lastBeforePeriod = lastCompleted();
    lastCompletionNanos = System.nanoTime();
    stallNanos = 0;
  }

  synchronized Period period() {
    return new Period(
        hung,
        List.copyOf(errors),
        errors.isEmpty() ? 0 : TimeUnit.NANOSECONDS.toMillis(lastErrorNanos - firstErrorNanos),
        TimeUnit.NANOSECONDS.toMillis(stallNanos),
        accepted.subSet(lastBeforePeriod, false, lastCompleted(), true).stream()
            .filter(job -> !runs.containsKey(job))
            .toList(),
        runs.tailMap(lastBeforePeriod, true).keySet().stream()
            .filter(job -> runs.getOrDefault(job, 0) > 1)
            .toList());
  }
}
