package io.sentinelha.testkit;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A client that writes to one fixed server, like a client partitioned together with it. It records
 * which writes were acknowledged, and which were refused with NOREPLICAS.
 */
public final class PinnedWriter implements AutoCloseable {

  /** A write, with the {@link System#nanoTime} of its reply. */
  public record Write(String key, long nanos) {}

  private static final long PAUSE_NANOS = 1_000_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final Queue<Write> refused = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private volatile boolean stopped;

  /** Starts writing. */
  public PinnedWriter(String host, int port) {
    thread = new Thread(() -> run(new InetSocketAddress(host, port)), "pinned-writer");
    thread.start();
  }

  private void run(InetSocketAddress server) {
    long sequence = 0;
    while (!stopped) {
      try (RawClient client = new RawClient(server, TIMEOUT)) {
        while (!stopped) {
          String key = "pinned:" + ++sequence;
          String reply = client.call("SET", key, key);
          if (reply.equals("+OK\r\n")) {
            acknowledged.add(new Write(key, System.nanoTime()));
          } else if (reply.startsWith("-NOREPLICAS ")) {
            refused.add(new Write(key, System.nanoTime()));
          }
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      } catch (IOException e) {
        LockSupport.parkNanos(PAUSE_NANOS); // Disconnected or down; reconnect.
      }
    }
  }

  /** The acknowledged writes so far, in order. */
  public List<Write> acknowledged() {
    return List.copyOf(acknowledged);
  }

  /** The first write that was refused at or after a {@link System#nanoTime} value. */
  public Optional<Write> firstRefusedAfter(long nanos) {
    return refused.stream().filter(write -> write.nanos() - nanos >= 0).findFirst();
  }

  /** The acknowledged writes that a server lacks. */
  public List<Write> missingOn(String host, int port) throws IOException {
    List<Write> missing = new ArrayList<>();
    try (RawClient client = new RawClient(new InetSocketAddress(host, port))) {
      for (Write write : acknowledged()) {
        if (!client.summarize(List.of("GET", write.key())).equals(write.key())) {
          missing.add(write);
        }
      }
    }
    return missing;
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The test is ending.
    }
  }
}
