package io.sentinelha.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Increments a counter, and never retries. A failed login, an error, a disconnect, and a lost or
 * repeated write all end it.
 */
public final class CountingClient implements AutoCloseable {

  /** Opens the client's connections, which are numbered from 0. */
  public interface Connector {
    RespClient open(int number) throws IOException;
  }

  private static final int BATCH = 10;

  private final AtomicLong count = new AtomicLong();
  private final CompletableFuture<String> ending = new CompletableFuture<>();
  private volatile boolean isClosed;

  private CountingClient(Connector connector, long writesPerConnection, Duration pause) {
    new Thread(() -> run(connector, writesPerConnection, pause), "counting-client").start();
    awaitBatches(1);
  }

  /** Stays on one connection. Returns after the first writes. */
  public static CountingClient at(int port) {
    return new CountingClient(
        number -> new RespClient(port, Waits.WAIT_MILLIS), Long.MAX_VALUE, Duration.ofMillis(10));
  }

  /** Opens a new connection for each batch of ten writes. Returns after the first writes. */
  public static CountingClient reconnecting(Connector connector) {
    return new CountingClient(connector, BATCH, Duration.ofMillis(50));
  }

  private void run(Connector connector, long writesPerConnection, Duration pause) {
    try {
      for (int number = 0; !isClosed; number++) {
        try (RespClient client = connector.open(number)) {
          if (number == 0) {
            client.call("DEL", "counter");
          }
          for (long i = 0; i < writesPerConnection && !isClosed; i++) {
            increment(client);
            LockSupport.parkNanos(pause.toNanos());
          }
        }
      }
      ending.complete("");
    } catch (IOException | RuntimeException e) {
      ending.complete("after " + count + " writes: " + e);
    }
  }

  private void increment(RespClient client) throws IOException {
    client.send("INCR", "counter");
    RespValue reply = client.receive(Waits.WAIT_MILLIS);
    if (!reply.equals(new RespValue.Int(count.get() + 1))) {
      throw new IOException("the reply was " + reply);
    }
    count.incrementAndGet();
  }

  /** Waits for as many further writes as fill these batches, and fails if any went wrong. */
  public void awaitBatches(int batches) {
    long target = count.get() + (long) batches * BATCH;
    Waits.until("the client writes", () -> count.get() >= target || ending.isDone());
    assertThat(ending.getNow("")).isEmpty();
  }

  /** Also fails if a write went wrong. */
  @Override
  public void close() {
    isClosed = true;
    assertThat(ending.join()).isEmpty();
  }
}
