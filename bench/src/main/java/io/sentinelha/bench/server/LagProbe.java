package io.sentinelha.bench.server;

import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures replication lag in time: writes increasing numbers to the master and polls the replica.
 * A number's lag runs from the master's reply until the replica shows it or a later one, so a stall
 * counts for every write made during it.
 */
final class LagProbe implements AutoCloseable {

  /** Lags in milliseconds. */
  record Lag(double p50, double p99, double max) {}

  private static final String KEY = "lag-probe";
  private static final long WRITE_NANOS = 5_000_000;
  private static final long POLL_NANOS = 1_000_000;
  private static final int MAX_SAMPLES = 600 * 200;
  private static final int REPLY_MILLIS = 60_000;
  private static final int TIMEOUT_MILLIS = 60_000;

  private final RespClient master;
  private final RespClient replica;

  /** When each number was acknowledged and first seen. Each array has a single writer. */
  private final long[] acknowledged = new long[MAX_SAMPLES + 1];

  private final long[] seen = new long[MAX_SAMPLES + 1];
  private final Thread writer = new Thread(this::write, "lag-writer");
  private final Thread poller = new Thread(this::poll, "lag-poller");
  private volatile int written;
  private volatile int found;
  private volatile boolean ending;
  private volatile boolean ended;

  private volatile Optional<IOException> failure = Optional.empty();

  /** Starts measuring immediately. */
  LagProbe(int masterPort, int replicaPort) throws IOException {
    this.master = new RespClient(masterPort, REPLY_MILLIS);
    this.replica = new RespClient(replicaPort, REPLY_MILLIS);
    // Remove the value of an earlier probe.
    master.send("DEL", KEY);
    master.receive(REPLY_MILLIS);
    Await.until("the replica has no old number", TIMEOUT_MILLIS, () -> readReplica() == 0);
    writer.setDaemon(true);
    poller.setDaemon(true);
    writer.start();
    poller.start();
  }

  private void write() {
    try {
      long next = System.nanoTime();
      for (int number = 1; number <= MAX_SAMPLES && !ending; number++) {
        master.send("SET", KEY, Integer.toString(number));
        String reply = RespClient.text(master.receive(REPLY_MILLIS));
        if (!reply.equals("OK")) {
          throw new IOException("the master refuses a write of the probe");
        }
        acknowledged[number] = System.nanoTime();
        written = number;
        next = Math.max(next + WRITE_NANOS, System.nanoTime());
        LockSupport.parkNanos(next - System.nanoTime());
      }
    } catch (IOException e) {
      failure = Optional.of(e);
    }
  }

  private void poll() {
    try {
      while (!ended) {
        int number = readReplica();
        long now = System.nanoTime();
        if (number > found) {
          Arrays.fill(seen, found + 1, number + 1, now);
          found = number;
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
    } catch (IOException e) {
      failure = Optional.of(e);
    }
  }

  private int readReplica() throws IOException {
    replica.send("GET", KEY);
    String value = RespClient.text(replica.receive(REPLY_MILLIS));
    return value.isEmpty() ? 0 : Integer.parseInt(value);
  }

  /** Stops writing, waits for the replica to catch up, and returns the statistics. */
  Lag finish() throws IOException, InterruptedException {
    ending = true;
    writer.join();
    Await.until(
        "the replica has the last number",
        TIMEOUT_MILLIS,
        () -> found >= written || failure.isPresent());
    ended = true;
    poller.join();
    if (failure.isPresent()) {
      throw new IOException("the lag could not be measured", failure.get());
    }
    long[] lags = new long[written];
    Arrays.setAll(lags, i -> Math.max(0, seen[i + 1] - acknowledged[i + 1]));
    Arrays.sort(lags);
    return new Lag(
        SummaryStatistics.percentile(lags, 0.5),
        SummaryStatistics.percentile(lags, 0.99),
        SummaryStatistics.percentile(lags, 1));
  }

  @Override
  public void close() {
    ending = true;
    ended = true;
    master.close();
    replica.close();
  }
}
