package io.sentinelha.it.checker;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What the clients observed during one run. Times are nanoseconds since the start of the run.
 *
 * @param heals the times at which all faults were undone and every process answered PING
 * @param finalLists the lists on the master after the run, by key
 */
record OperationHistory(
    List<Append> appends,
    List<ListRead> reads,
    List<Long> heals,
    Map<String, List<Long>> finalLists) {

  /** What a client knows about its append. */
  enum AppendOutcome {
    ACKNOWLEDGED,
    /** Refused with READONLY: not executed, and the server was a replica. */
    READONLY,
    /** Refused with another error that means "not executed", such as NOREPLICAS. */
    REFUSED,
    /** A timeout, a closed connection or UNCONFIRMED: it may take effect at any later time. */
    INDETERMINATE;

    boolean mayTakeEffect() {
      return this == ACKNOWLEDGED || this == INDETERMINATE;
    }
  }

  /**
   * An RPUSH of a value that is unique within the run.
   *
   * @param length the length of the list according to the reply; 0 unless acknowledged
   */
  record Append(
      String server,
      String key,
      long value,
      long start,
      long end,
      AppendOutcome outcome,
      long length) {

    Append asIndeterminate() {
      return new Append(server, key, value, start, end, AppendOutcome.INDETERMINATE, 0);
    }

    boolean isAcknowledged() {
      return outcome == AppendOutcome.ACKNOWLEDGED;
    }

    String describe() {
      return "%s to %s: RPUSH %s %d on %s, %s"
          .formatted(seconds(start), seconds(end), key, value, server, outcome);
    }
  }

  /** An LRANGE of a whole list, answered by a server that reported the master role. */
  record ListRead(String server, String key, long start, long end, List<Long> values) {

    String describe() {
      return "%s to %s: LRANGE %s on %s, %d values"
          .formatted(seconds(start), seconds(end), key, server, values.size());
    }
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }

  static String seconds(Duration duration) {
    return seconds(duration.toNanos());
  }
}
