package io.sentinelha.cli.demo;

import io.sentinelha.group.Await;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;

/** A client that sends numbered writes on one connection, and never retries or reconnects. */
final class DemoCounter implements AutoCloseable {

  /**
   * The numbers of the acknowledged writes, and the errors. A lost connection is its last error.
   */
  record Outcome(List<Long> acknowledged, List<String> errors, long slowestNanos) {}

  static final String KEY = "demo:counter";

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final long PAUSE_NANOS = Duration.ofMillis(1).toNanos();

  private final RespClient client;
  private final LongFunction<List<String>> write;
  private final AtomicLong replies = new AtomicLong();
  private final AtomicLong successes = new AtomicLong();
  private final CompletableFuture<Outcome> outcome;
  private volatile boolean stopped;

  DemoCounter(int port) throws IOException {
    this(port, number -> List.of("INCR", KEY));
  }

  DemoCounter(int port, LongFunction<List<String>> write) throws IOException {
    this.write = write;
    client = new RespClient(port, TIMEOUT_MILLIS);
    outcome =
        CompletableFuture.supplyAsync(this::run, work -> new Thread(work, "demo-counter").start());
  }

  private Outcome run() {
    List<String> errors = new ArrayList<>();
    List<Long> acknowledged = new ArrayList<>();
    long slowest = 0;
    try {
      while (!stopped) {
        long sent = System.nanoTime();
        client.send(write.apply(replies.get()).toArray(String[]::new));
        if (client.receive(TIMEOUT_MILLIS) instanceof RespValue.ErrorReply error) {
          errors.add(error.message());
        } else {
          acknowledged.add(replies.get());
          successes.incrementAndGet();
        }
        slowest = Math.max(slowest, System.nanoTime() - sent);
        replies.incrementAndGet();
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    } catch (IOException e) {
      errors.add("connection lost: " + e.getMessage());
    }
    return new Outcome(acknowledged, errors, slowest);
  }

  /** Waits for this many further replies, or until the connection is lost. */
  void awaitReplies(int count) {
    await(replies, count);
  }

  /** The same, without counting errors. */
  void awaitAcknowledged(int count) {
    await(successes, count);
  }

  private void await(AtomicLong counter, int count) {
    long wanted = counter.get() + count;
    Await.until(
        "the client has " + wanted + " replies",
        TIMEOUT_MILLIS,
        () -> outcome.isDone() || counter.get() >= wanted);
  }

  /** Stops after the outstanding reply, so that the counter can be compared with the outcome. */
  Outcome finish() {
    stopped = true;
    return outcome.join();
  }

  @Override
  public void close() {
    finish();
    client.close();
  }
}
