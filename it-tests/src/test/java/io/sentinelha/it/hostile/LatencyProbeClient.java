package io.sentinelha.it.hostile;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A well-behaved client that queries the supervisor continuously and records the slowest reply. */
final class LatencyProbeClient implements AutoCloseable {

  /** How long a Sentinel client waits before it tries the next supervisor. */
  private static final long BOUND_MILLIS = 5_000;

  private final RespClient client;
  private final Thread thread = new Thread(this::run, "bystander");
  private final AtomicLong answers = new AtomicLong();
  private final AtomicLong slowestNanos = new AtomicLong();
  private volatile boolean done;
  private volatile String failure = "";

  LatencyProbeClient(int port) throws IOException {
    client = new RespClient(port, WAIT_MILLIS);
    thread.start();
  }

  private void run() {
    try {
      while (!done) {
        long begin = System.nanoTime();
        client.send("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
        if (RespClient.elements(client.receive(WAIT_MILLIS)).size() != 2) {
          throw new IOException("the reply is not an address");
        }
        slowestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
        answers.incrementAndGet();
      }
    } catch (IOException e) {
      failure = e.toString();
    }
  }

  /** Stops the client and asserts that every request was answered in time. */
  String assertServed() throws InterruptedException {
    done = true;
    thread.join();
    long slowestMillis = TimeUnit.NANOSECONDS.toMillis(slowestNanos.get());
    assertThat(failure).isEmpty();
    assertThat(answers.get()).isPositive();
    assertThat(slowestMillis).as("slowest answer in ms").isLessThan(BOUND_MILLIS);
    return answers.get() + " answers, the slowest after " + slowestMillis + " ms";
  }

  @Override
  public void close() {
    done = true;
    client.close();
  }
}
