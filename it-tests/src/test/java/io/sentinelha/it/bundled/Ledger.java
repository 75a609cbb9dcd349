package io.sentinelha.it.bundled;

import io.sentinelha.group.Await;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.SentinelWriter.Acknowledged;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What was acknowledged to the writers of one round, and which of it nobody can be asked for: a
 * write that only servers had which were killed afterwards.
 */
final class Ledger {

  private static final int CONNECT_MILLIS = 500;

  /**
   * What was left of the writes of one primary after it was killed.
   *
   * @param kept for each writer the sequence of the last one that a survivor has
   */
  private record Remains(Outage primary, List<Long> kept) {

    private boolean excuses(int writer, Acknowledged write) {
      return write.port() == primary.port
          && write.nanos() < primary.endedNanos()
          && write.sequence() > kept.get(writer);
    }
  }

  private final List<SentinelWriter> writers;
  private final List<Remains> remains = new ArrayList<>();

  Ledger(List<SentinelWriter> writers) {
    this.writers = List.copyOf(writers);
  }

  /**
   * Asks those that are left what they have of the writes of a killed primary. Each has the stream
   * up to some place, and each writer wrote one key after the other, so the last one tells all.
   */
  void ask(Outage primary, List<Integer> survivors) {
    List<Long> kept = new ArrayList<>();
    for (SentinelWriter writer : writers) {
      List<Acknowledged> written = writer.acknowledged();
      long last = 0;
      for (int survivor : survivors) {
        last = Math.max(last, lastAt(survivor, writer, written));
      }
      kept.add(last);
    }
    remains.add(new Remains(primary, List.copyOf(kept)));
  }

  private static long lastAt(int port, SentinelWriter writer, List<Acknowledged> written) {
    int[] range = {0, written.size()};
    Await.until(
        port + " tells what it has",
        Bundled.PATIENCE_MILLIS,
        () -> {
          try (RespClient client = new RespClient(port, CONNECT_MILLIS)) {
            while (range[0] < range[1]) {
              int middle = (range[0] + range[1]) / 2;
              if (has(client, writer.key(written.get(middle).sequence()))) {
                range[0] = middle + 1;
              } else {
                range[1] = middle;
              }
            }
            return true;
          }
        });
    return range[0] == 0 ? 0 : written.get(range[0] - 1).sequence();
  }

  private static boolean has(RespClient client, String key) throws IOException {
    RespValue reply = client.call("EXISTS", key);
    if (reply instanceof RespValue.Int count) {
      return count.value() == 1;
    }
    throw new IOException(client.port + " does not tell whether it has " + key + ": " + reply);
  }

  /** The keys of all acknowledged writes that a server should have and has not. */
  List<String> missingOn(int port) throws IOException {
    List<String> missing = new ArrayList<>();
    for (int i = 0; i < writers.size(); i++) {
      int writer = i;
      for (Acknowledged write : writers.get(writer).missingOn(port)) {
        if (remains.stream().noneMatch(r -> r.excuses(writer, write))) {
          missing.add(writers.get(writer).key(write.sequence()) + " of " + write.port());
        }
      }
    }
    return missing;
  }

  long acknowledged() {
    return writers.stream().mapToLong(writer -> writer.acknowledged().size()).sum();
  }

  long unconfirmed() {
    return writers.stream().mapToLong(SentinelWriter::unconfirmed).sum();
  }

  /** The longest time after an instant in which no writer had an acknowledgement. */
  long longestPauseMillis(long since) {
    List<Long> times =
        writers.stream()
            .flatMap(writer -> writer.acknowledged().stream())
            .map(Acknowledged::nanos)
            .filter(nanos -> nanos >= since)
            .sorted()
            .toList();
    long longest = 0;
    long last = since;
    for (long time : times) {
      longest = Math.max(longest, time - last);
      last = time;
    }
    return longest / 1_000_000;
  }
}
