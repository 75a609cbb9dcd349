package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.figure.Figures;
import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Several clients that write at once, each keys of its own. They do as clients usually do: an error
 * sends them back to the supervisors, while an answer that is late is waited for.
 */
final class Crew implements AutoCloseable {

  /** What clients wait for an answer by default. */
  private static final int PATIENCE_MILLIS = 2_000;

  private static final int LONGEST_MILLIS = 120_000;

  private final List<SentinelWriter> writers = new ArrayList<>();

  /**
   * Begins at once.
   *
   * @param perSecond of all together; 0 for as fast as they are answered
   */
  Crew(ProcessGroup group, int count, String prefix, int perSecond) {
    List<Integer> supervisors = group.supervisors().stream().map(s -> s.port).toList();
    long pauseNanos = perSecond == 0 ? 0 : count * 1_000_000_000L / perSecond;
    for (int i = 0; i < count; i++) {
      writers.add(new SentinelWriter(supervisors, prefix + ":" + i, pauseNanos, PATIENCE_MILLIS));
    }
  }

  /** How many writes were acknowledged so far. */
  long written() {
    return writers.stream().mapToLong(SentinelWriter::count).sum();
  }

  /** Waits until so many more are acknowledged; there must be a thousand a second of many. */
  void awaitMore(int count) {
    long enough = written() + count;
    int millis = (int) Math.min(Integer.MAX_VALUE, LONGEST_MILLIS + (long) count);
    Await.until(count + " more writes", millis, () -> written() >= enough);
  }

  /** Waits until each of them writes at a server. */
  void awaitAt(int port) {
    Await.until(
        "everybody writes at " + port,
        LONGEST_MILLIS,
        () -> writers.stream().allMatch(w -> w.latest().filter(a -> a.port() == port).isPresent()));
  }

  /**
   * When the last of them had a write acknowledged elsewhere than at a server.
   *
   * @param since a moment at which all wrote there
   */
  long movedFrom(int port, long since) {
    return writers.stream()
        .flatMap(w -> w.firstElsewhere(port, since).stream())
        .mapToLong(SentinelWriter.Acknowledged::nanos)
        .max()
        .orElse(since);
  }

  /** As the function of the same name, of all acknowledged writes. */
  double longestPause(long from, long to) {
    long[] moments =
        writers.stream()
            .flatMap(w -> w.acknowledged().stream())
            .mapToLong(SentinelWriter.Acknowledged::nanos)
            .sorted()
            .toArray();
    return longestPause(moments, from, to);
  }

  /**
   * The longest time between two moments that follow each other, in milliseconds. It counts where
   * it ends.
   *
   * @param moments in their order
   * @param from exclusive
   * @param to inclusive
   */
  static double longestPause(long[] moments, long from, long to) {
    long longest = 0;
    for (int i = 1; i < moments.length; i++) {
      if (moments[i] > from && moments[i] <= to) {
        longest = Math.max(longest, moments[i] - moments[i - 1]);
      }
    }
    return Figures.millis(0, longest);
  }

  /** How many acknowledged writes a server does not have. */
  long missingOn(int port) throws IOException {
    long missing = 0;
    for (SentinelWriter writer : writers) {
      missing += writer.missingOn(port).size();
    }
    return missing;
  }

  /** How often something failed, by what was said. */
  Map<String, Long> errors() {
    return sum(writers.stream().map(SentinelWriter::errors).toList());
  }

  static Map<String, Long> sum(List<Map<String, Long>> all) {
    Map<String, Long> sum = new TreeMap<>();
    all.forEach(one -> one.forEach((how, count) -> sum.merge(how, count, Long::sum)));
    return sum;
  }

  /** Ends the writing; from then on, what was written can be looked for. */
  void finish() {
    writers.forEach(SentinelWriter::close);
  }

  @Override
  public void close() {
    finish();
  }
}
