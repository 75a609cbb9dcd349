package io.sentinelha.it.clients;

import io.sentinelha.group.Await;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Writes through a client library every 20 ms, as an application would, and measures delays. */
final class ContinuousWriter implements AutoCloseable {

  private static final int WAIT_MILLIS = 90_000;

  private final String name;
  private final SentinelClient client;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private long writes;
  private long errors;
  private long lastSuccess = System.nanoTime();
  private long longestGap;
  private long longestCall;
  private String lastError = "none";

  @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as missing writes.
  ContinuousWriter(String name, SentinelClient client) {
    this.name = name;
    this.client = client;
    thread.scheduleWithFixedDelay(this::write, 0, 20, TimeUnit.MILLISECONDS);
  }

  private void write() {
    long start = System.nanoTime();
    try {
      client.write("key", "value");
      synchronized (this) {
        long now = System.nanoTime();
        longestGap = Math.max(longestGap, now - lastSuccess);
        lastSuccess = now;
        writes++;
      }
    } catch (IOException e) {
      synchronized (this) {
        lastError = String.valueOf(e.getMessage());
        errors++;
      }
    }
    synchronized (this) {
      longestCall = Math.max(longestCall, System.nanoTime() - start);
    }
  }

  /** Waits for the success of a write that starts after this call. */
  void awaitWrite() {
    long before = writes();
    try {
      Await.until(name + " writes", WAIT_MILLIS, () -> writes() > before + 1);
    } catch (IllegalStateException timeout) {
      throw new AssertionError(errors() + " errors; " + this, timeout);
    }
  }

  private synchronized long writes() {
    return writes;
  }

  synchronized void resetMeasurements() {
    longestGap = 0;
    longestCall = 0;
    errors = 0;
  }

  synchronized long errors() {
    return errors;
  }

  /** The longest time between two successful writes. */
  synchronized long longestGapMillis() {
    return TimeUnit.NANOSECONDS.toMillis(longestGap);
  }

  synchronized long longestCallMillis() {
    return TimeUnit.NANOSECONDS.toMillis(longestCall);
  }

  @Override
  public synchronized String toString() {
    return "%s: longest gap %d ms, longest call %d ms, last error: %s"
        .formatted(name, longestGapMillis(), longestCallMillis(), lastError);
  }

  @Override
  public void close() throws IOException {
    thread.shutdown();
    client.close();
  }
}
