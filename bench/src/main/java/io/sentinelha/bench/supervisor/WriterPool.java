package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Several concurrent writers, each with its own keys. Like typical clients, they wait for a late
 * reply and ask the supervisors again after an error.
 */
final class WriterPool implements AutoCloseable {

  /** A typical client's default timeout. */
  private static final int REPLY_TIMEOUT_MILLIS = 2_000;

  private static final int TIMEOUT_MILLIS = 120_000;

  private final List<SentinelWriter> writers = new ArrayList<>();

  /** Starts writing at a total of {@code perSecond}; 0 means at full speed. */
  WriterPool(ProcessGroup group, int count, String prefix, int perSecond) {
    List<Integer> supervisors = group.supervisors().stream().map(s -> s.port).toList();
    long pauseNanos = perSecond == 0 ? 0 : count * 1_000_000_000L / perSecond;
    for (int i = 0; i < count; i++) {
      writers.add(
          new SentinelWriter(supervisors, prefix + ":" + i, pauseNanos, REPLY_TIMEOUT_MILLIS));
    }
  }

  /** Starts writing to a proxy at full speed. */
  WriterPool(ServerProcess proxy, int count, String prefix) {
    for (int i = 0; i < count; i++) {
      writers.add(SentinelWriter.through(proxy.port, prefix + ":" + i));
    }
  }

  /** Counts the acknowledged writes. */
  long written() {
    return writers.stream().mapToLong(SentinelWriter::count).sum();
  }

  /** Waits for this many more acknowledgements. The timeout allows 1 ms for each. */
  void awaitMore(int count) {
    long enough = written() + count;
    int millis = (int) Math.min(Integer.MAX_VALUE, TIMEOUT_MILLIS + (long) count);
    Await.until(count + " more writes", millis, () -> written() >= enough);
  }

  /** Waits until every writer writes to the given server. */
  void awaitAt(int port) {
    Await.until(
        "all clients write to " + port,
        TIMEOUT_MILLIS,
        () -> writers.stream().allMatch(w -> w.latest().filter(a -> a.port() == port).isPresent()));
  }

  /** Returns when the last writer moved away from a server that all used at {@code since}. */
  long movedFrom(int port, long since) {
    return writers.stream()
        .flatMap(w -> w.firstElsewhere(port, since).stream())
        .mapToLong(SentinelWriter.Acknowledged::nanos)
        .max()
        .orElse(since);
  }

  /** Returns the longest gap between acknowledgements of any writer. */
  double longestPause(long from, long to) {
    long[] moments =
        writers.stream()
            .flatMap(w -> w.acknowledged().stream())
            .mapToLong(SentinelWriter.Acknowledged::nanos)
            .sorted()
            .toArray();
    return longestPause(moments, from, to);
  }

  /** Returns the longest gap in milliseconds between sorted times that ends in (from, to]. */
  static double longestPause(long[] moments, long from, long to) {
    long longest = 0;
    for (int i = 1; i < moments.length; i++) {
      if (moments[i] > from && moments[i] <= to) {
        longest = Math.max(longest, moments[i] - moments[i - 1]);
      }
    }
    return SummaryStatistics.millis(0, longest);
  }

  /** Counts the acknowledged writes that are missing on a server. */
  long missingOn(int port) throws IOException {
    long missing = 0;
    for (SentinelWriter writer : writers) {
      missing += writer.missingOn(port).size();
    }
    return missing;
  }

  /** Counts failures by error message. */
  Map<String, Long> errors() {
    return sum(writers.stream().map(SentinelWriter::errors).toList());
  }

  static Map<String, Long> sum(List<Map<String, Long>> all) {
    Map<String, Long> sum = new TreeMap<>();
    all.forEach(one -> one.forEach((how, count) -> sum.merge(how, count, Long::sum)));
    return sum;
  }

  /** Stops writing, so that the writes can be verified. */
  void finish() {
    writers.forEach(SentinelWriter::close);
  }

  @Override
  public void close() {
    finish();
  }
}
