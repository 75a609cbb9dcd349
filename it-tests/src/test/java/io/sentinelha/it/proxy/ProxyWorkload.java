package io.sentinelha.it.proxy;

import static io.sentinelha.it.proxy.RunningProxy.TIMEOUT_MILLIS;
import static io.sentinelha.resp.client.RespClient.elements;
import static io.sentinelha.resp.client.RespClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that never reconnect and check every reply. Each producer counts up through one proxy,
 * and its consumer expects exactly that sequence through the other.
 */
final class ProxyWorkload implements AutoCloseable {
  /** One proxy has a single subscriber, and the other so many that it moves them in turn. */
  private static final int SUBSCRIBERS = 150;

  private static final int PIPELINE = 20;

  /** Leaves CPU for the group under test. */
  private static final long PAUSE_NANOS = 5_000_000;

  private static final AtomicLong INSTANCES = new AtomicLong();

  private interface Round {
    void run(long number) throws IOException;
  }

  private final String prefix = INSTANCES.incrementAndGet() + ":";
  private final List<RespClient> clients = new ArrayList<>();
  private final List<AtomicLong> rounds = new ArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final AtomicLong longestNanos = new AtomicLong();
  private volatile boolean stopped;

  ProxyWorkload(int onePort, int otherPort) throws IOException {
    RespClient pipeline = connect(onePort);
    call(pipeline, "SELECT", "3");
    repeat(n -> pipeline(pipeline, n));

    RespClient multi = connect(otherPort);
    repeat(n -> transaction(multi, n));

    String sha =
        text(call(connect(onePort), "SCRIPT", "LOAD", "return redis.pcall('incr', KEYS[1])"));
    RespClient script = connect(otherPort);
    repeat(n -> expect(call(script, "EVALSHA", sha, "1", prefix + "scripted"), n));

    RespClient pusher = connect(onePort);
    RespClient popper = connect(otherPort);
    repeat(n -> {
      popper.send("BLPOP", prefix + "queue", "0");
      call(pusher, "RPUSH", prefix + "queue", Long.toString(n));
      expect(elements(receive(popper)).get(1), n);
    });

    RespClient adder = connect(otherPort);
    RespClient reader = connect(onePort);
    repeat(n -> {
      reader.send("XREAD", "BLOCK", "0", "STREAMS", prefix + "stream", (n - 1) + "-1");
      assertThat(text(call(adder, "XADD", prefix + "stream", "MAXLEN", "10", n + "-1", "f", "v")))
          .isEqualTo(n + "-1");
      RespValue entries = elements(elements(receive(reader)).get(0)).get(1);
      assertThat(elements(entries))
          .extracting(e -> text(elements(e).get(0)))
          .containsExactly(n + "-1");
    });

    RespClient publisher = connect(onePort);
    List<RespClient> subscribers = new ArrayList<>();
    for (int i = 0; i < SUBSCRIBERS; i++) {
      subscribers.add(connect(i == 0 ? onePort : otherPort));
      call(subscribers.get(i), "SUBSCRIBE", prefix + "news");
    }
    repeat(n -> {
      call(publisher, "PUBLISH", prefix + "news", Long.toString(n));
      for (RespClient subscriber : subscribers) {
        expect(elements(receive(subscriber)).get(2), n);
      }
    });
  }

  private void pipeline(RespClient client, long round) throws IOException {
    for (int i = 0; i < PIPELINE; i++) {
      client.send("INCR", prefix + "pipelined");
      client.send("GET", prefix + "pipelined");
    }
    for (int i = 0; i < 2 * PIPELINE; i++) {
      expect(receive(client), (round - 1) * PIPELINE + i / 2 + 1);
    }
  }

  private void transaction(RespClient client, long round) throws IOException {
    assertThat(text(call(client, "MULTI"))).isEqualTo("OK");
    assertThat(text(call(client, "INCR", prefix + "left"))).isEqualTo("QUEUED");
    assertThat(text(call(client, "INCR", prefix + "right"))).isEqualTo("QUEUED");
    RespValue count = new RespValue.Int(round);
    assertThat(call(client, "EXEC")).isEqualTo(new RespValue.Array(List.of(count, count)));
  }

  private static RespValue call(RespClient client, String... command) throws IOException {
    client.send(command);
    return receive(client);
  }

  private static RespValue receive(RespClient client) throws IOException {
    RespValue reply = client.receive(TIMEOUT_MILLIS);
    if (reply instanceof RespValue.ErrorReply error) {
      throw new IOException(error.message());
    }
    return reply;
  }

  private static void expect(RespValue reply, long number) {
    assertThat(text(reply)).isEqualTo(Long.toString(number));
  }

  private RespClient connect(int port) throws IOException {
    RespClient client = new RespClient(port, TIMEOUT_MILLIS);
    clients.add(client);
    return client;
  }

  private void repeat(Round round) {
    AtomicLong done = new AtomicLong();
    rounds.add(done);
    new Thread(
            () -> {
              try {
                while (!stopped) {
                  long start = System.nanoTime();
                  round.run(done.get() + 1);
                  longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
                  done.incrementAndGet();
                  LockSupport.parkNanos(PAUSE_NANOS);
                }
              } catch (IOException | RuntimeException | AssertionError e) {
                failures.add(e);
              }
            },
            "workload")
        .start();
  }

  /** Waits until every client has made progress, and returns the longest round since last time. */
  long awaitProgressMillis() {
    for (AtomicLong done : rounds) {
      long target = done.get() + 3;
      RunningProxy.until(() -> done.get() >= target || !failures.isEmpty());
    }
    assertThat(failures).isEmpty();
    return longestNanos.getAndSet(0) / 1_000_000;
  }

  @Override
  public void close() {
    stopped = true;
    clients.forEach(RespClient::close);
  }
}
