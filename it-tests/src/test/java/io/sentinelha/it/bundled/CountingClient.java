package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Increments a counter on one connection, and never retries. An error, a disconnect, and a lost or
 * repeated write all end it.
 */
final class CountingClient implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final int STEADY_WRITES = 10;

  private final RespClient client;
  private final AtomicLong count = new AtomicLong();
  private final CompletableFuture<String> failure = new CompletableFuture<>();

  CountingClient(int port) throws IOException {
    client = new RespClient(port, WAIT_MILLIS);
    new Thread(this::run, "counting-client").start();
  }

  private void run() {
    try {
      while (true) {
        client.send("INCR", "counter");
        RespValue reply = client.receive(WAIT_MILLIS);
        if (!reply.equals(new RespValue.Int(count.get() + 1))) {
          throw new IOException("the reply was " + reply);
        }
        count.incrementAndGet();
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    } catch (IOException e) {
      failure.complete("after " + count + " writes: " + e);
    }
  }

  /** Waits for further writes, and fails if any so far went wrong. */
  void awaitMore() {
    long target = count.get() + STEADY_WRITES;
    until("the client writes", () -> count.get() >= target || failure.isDone());
    assertThat(failure.getNow("")).isEmpty();
  }

  @Override
  public void close() {
    client.close();
  }
}
