package io.sentinelha.it.hostile;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A well-behaved client that queries the supervisor continuously and records the slowest reply. */
final class LatencyProbeClient implements AutoCloseable {

  /** At full speed, the probe itself would keep a core busy. */
  private static final long PACE_NANOS = 2_000_000;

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
        LockSupport.parkNanos(PACE_NANOS);
      }
    } catch (IOException e) {
      failure = e.toString();
    }
  }

  /**
   * Asserts that the client is served now, while the disturbance lasts, and stops it.
   *
   * @return the figures, for the test's report
   */
  String assertServed() throws InterruptedException {
    long before = answers.get();
    until("further requests are answered", () -> !thread.isAlive() || answers.get() > before + 1);
    done = true;
    thread.join();
    long slowestMillis = TimeUnit.NANOSECONDS.toMillis(slowestNanos.get());
    assertThat(failure).isEmpty();
    assertThat(answers.get()).isGreaterThan(before + 1);
    return answers.get() + " answers, the slowest after " + slowestMillis + " ms";
  }

  @Override
  public void close() {
    done = true;
    client.close();
  }
}
