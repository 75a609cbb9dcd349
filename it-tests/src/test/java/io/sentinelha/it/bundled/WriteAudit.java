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
 * Tracks the acknowledged writes of one round and finds the lost ones. A write is exempt if every
 * server that had it was killed.
 */
final class WriteAudit {

  private static final int CONNECT_MILLIS = 500;

  /**
   * Which writes of a killed master survived.
   *
   * @param kept for each writer, the highest sequence number that a surviving server has
   */
  private record SurvivingWrites(ServerOutage master, List<Long> kept) {

    private boolean exempts(int writer, Acknowledged write) {
      return write.port() == master.port
          && write.nanos() < master.endedNanos()
          && write.sequence() > kept.get(writer);
    }
  }

  private final List<SentinelWriter> writers;
  private final List<SurvivingWrites> remains = new ArrayList<>();

  WriteAudit(List<SentinelWriter> writers) {
    this.writers = List.copyOf(writers);
  }

  /**
   * Records which writes of a killed master the survivors have. Each survivor has a prefix of the
   * replication stream and each writer writes in sequence, so the last key is enough.
   */
  void recordSurvivingWrites(ServerOutage master, List<Integer> survivors) {
    List<Long> kept = new ArrayList<>();
    for (SentinelWriter writer : writers) {
      List<Acknowledged> written = writer.acknowledged();
      long last = 0;
      for (int survivor : survivors) {
        last = Math.max(last, lastAt(survivor, writer, written));
      }
      kept.add(last);
    }
    remains.add(new SurvivingWrites(master, List.copyOf(kept)));
  }

  private static long lastAt(int port, SentinelWriter writer, List<Acknowledged> written) {
    int[] range = {0, written.size()};
    Await.until(
        port + " reports its last key",
        GroupWorkload.WAIT_MILLIS,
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
    throw new IOException(
        client.port + " returned an unexpected reply to EXISTS " + key + ": " + reply);
  }

  /** The keys of the acknowledged, non-exempt writes that a server lacks. */
  List<String> missingOn(int port) throws IOException {
    List<String> missing = new ArrayList<>();
    for (int i = 0; i < writers.size(); i++) {
      int writer = i;
      for (Acknowledged write : writers.get(writer).missingOn(port)) {
        if (remains.stream().noneMatch(r -> r.exempts(writer, write))) {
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

  /** The longest interval since the given time in which no write was acknowledged. */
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
