package io.sentinelha.it.standby;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients of one proxy: writers that push and announce jobs, workers that block for them, and a
 * subscriber. None of them reconnects, so the proxy must keep each connection.
 */
final class Applications implements AutoCloseable {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int NEVER_MILLIS = Integer.MAX_VALUE;

  private interface Step {
    void run(RespClient client) throws IOException;
  }

  private final SiteGroup group;
  private final List<RespClient> clients = new ArrayList<>();
  private final List<Thread> writers = new ArrayList<>();
  private final AtomicInteger lastJob = new AtomicInteger();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> worked = ConcurrentHashMap.newKeySet();
  private final Set<String> published = ConcurrentHashMap.newKeySet();
  private final Set<String> received = ConcurrentHashMap.newKeySet();
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private final Queue<IOException> disconnections = new ConcurrentLinkedQueue<>();
  private final AtomicLong longestNanos = new AtomicLong();
  private volatile boolean isWriting = true;

  Applications(SiteGroup group) throws IOException {
    this.group = group;
    RespClient subscriber = connect();
    subscriber.call("SUBSCRIBE", "news");
    start(subscriber, this::listen, false);
    for (int i = 0; i < 2; i++) {
      start(connect(), this::work, false);
      writers.add(start(connect(), this::write, true));
    }
    awaitProgress();
  }

  private RespClient connect() throws IOException {
    RespClient client = group.site.connect(group.proxy().orElseThrow().port);
    clients.add(client);
    return client;
  }

  private Thread start(RespClient client, Step step, boolean isWriter) {
    Thread thread =
        new Thread(() -> {
          try {
            while (!isWriter || isWriting) {
              step.run(client);
            }
          } catch (IOException e) {
            disconnections.add(e);
          }
        });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private void write(RespClient client) throws IOException {
    String job = Integer.toString(lastJob.incrementAndGet());
    if (timed(client, "RPUSH", "jobs", job)) {
      acknowledged.add(job);
    }
    if (timed(client, "PUBLISH", "news", job)) {
      published.add(job);
    }
    LockSupport.parkNanos(PAUSE_NANOS);
  }

  private boolean timed(RespClient client, String... command) throws IOException {
    long start = System.nanoTime();
    RespValue reply = client.call(command);
    longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
    return succeeded(reply);
  }

  private void work(RespClient client) throws IOException {
    client.send("BLMOVE", "jobs", "done", "LEFT", "RIGHT", "0");
    RespValue reply = client.receive(NEVER_MILLIS);
    if (succeeded(reply)) {
      worked.add(RespClient.text(reply));
    } else {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private void listen(RespClient client) throws IOException {
    RespValue message = client.receive(NEVER_MILLIS);
    if (succeeded(message)) {
      received.add(RespClient.text(RespClient.elements(message).get(2)));
    }
  }

  private boolean succeeded(RespValue reply) {
    if (reply instanceof RespValue.ErrorReply error) {
      errors.add(error.code());
      return false;
    }
    return true;
  }

  /** Waits until a new job has reached a worker and the subscriber. */
  void awaitProgress() {
    int last = lastJob.get();
    until(
        "the applications make progress",
        () -> {
          assertThat(disconnections).isEmpty();
          return received.stream()
              .anyMatch(job -> Integer.parseInt(job) > last && worked.contains(job));
        });
  }

  /** Stops the writers, checks that this group has each acknowledged job once, and sums up. */
  String finish(SiteGroup primary) throws IOException, InterruptedException {
    awaitProgress();
    isWriting = false;
    for (Thread writer : writers) {
      writer.join();
    }
    until(
        "the workers have taken all jobs",
        () -> primary.site.text(primary.master(), "LLEN jobs").equals("0"));
    List<String> done =
        RespClient.elements(primary.site.call(primary.master(), "LRANGE done 0 -1")).stream()
            .map(RespClient::text)
            .toList();
    assertThat(done).doesNotHaveDuplicates();
    Set<String> kept = Set.copyOf(done);
    assertThat(acknowledged.stream().filter(job -> !kept.contains(job))).as("lost").isEmpty();
    until("each job has reached its worker", () -> worked.containsAll(kept));
    assertThat(disconnections).isEmpty();
    return "%d writes, 0 lost, %d errors %s, longest wait %d ms, %d of %d messages missed"
        .formatted(
            acknowledged.size(),
            errors.size(),
            Set.copyOf(errors),
            TimeUnit.NANOSECONDS.toMillis(longestNanos.get()),
            published.stream().filter(job -> !received.contains(job)).count(),
            published.size());
  }

  @Override
  public void close() {
    clients.forEach(RespClient::close);
  }
}
