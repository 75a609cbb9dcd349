package io.sentinelha.cli.demo;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.group.LocalGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** The demo's client: writes one key at a time through Lettuce's Sentinel support. */
final class DemoWriter implements AutoCloseable {

  /** An acknowledged write. */
  record Write(int key, long nanos, int port) {}

  private static final long TIMEOUT_NANOS = Duration.ofSeconds(60).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMillis(1).toNanos();
  private static final long RETRY_NANOS = Duration.ofMillis(5).toNanos();

  private final RedisClient client;
  private final RedisURI sentinels;
  private final List<Write> writes = new CopyOnWriteArrayList<>();
  private final Thread thread = new Thread(this::run, "demo-writer");
  private volatile boolean stopped;

  DemoWriter(List<Integer> supervisorPorts) {
    RedisURI.Builder uri =
        RedisURI.Builder.sentinel("127.0.0.1", supervisorPorts.get(0), LocalGroup.NAME);
    supervisorPorts
        .subList(1, supervisorPorts.size())
        .forEach(port -> uri.withSentinel("127.0.0.1", port));
    this.sentinels = uri.withTimeout(Duration.ofSeconds(2)).build();
    this.client = RedisClient.create();
    client.setOptions(
        ClientOptions.builder()
            .autoReconnect(false)
            .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
            .build());
    thread.start();
  }

  private void run() {
    int key = 0;
    while (!stopped) {
      try (StatefulRedisConnection<String, String> connection = client.connect(sentinels)) {
        RedisCommands<String, String> master = connection.sync();
        int port = port(master);
        while (!stopped) {
          master.set("demo:" + ++key, Integer.toString(key));
          writes.add(new Write(key, System.nanoTime(), port));
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      } catch (RedisException e) {
        LockSupport.parkNanos(RETRY_NANOS); // Reconnecting asks the supervisors for the master.
      }
    }
  }

  private static int port(RedisCommands<String, String> node) {
    return Integer.parseInt(node.configGet("port").getOrDefault("port", "0"));
  }

  int count() {
    return writes.size();
  }

  void awaitWrites(int count) {
    await(() -> Optional.of(writes.size()).filter(size -> size >= count));
  }

  /** Waits for the first write that a different server acknowledged after the given time. */
  Write awaitFirstElsewhere(int port, long nanos) {
    return await(
        () -> writes.stream().filter(w -> w.nanos() > nanos && w.port() != port).findFirst());
  }

  private static <T> T await(Supplier<Optional<T>> poll) {
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (System.nanoTime() < end) {
      Optional<T> found = poll.get();
      if (found.isPresent()) {
        return found.get();
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    throw new CommandFailedException(
        CommandFailedException.FAILED, "no write was acknowledged within a minute");
  }

  /** Returns the time of the last acknowledgement before the given time. */
  long lastBefore(long nanos) {
    return writes.stream().mapToLong(Write::nanos).filter(n -> n < nanos).max().orElse(nanos);
  }

  /** Counts the acknowledged writes that are missing on a server. */
  long missingOn(int port) {
    RedisClient reader = RedisClient.create(RedisURI.create("127.0.0.1", port));
    try {
      RedisCommands<String, String> node = reader.connect().sync();
      return writes.stream()
          .filter(w -> !Integer.toString(w.key()).equals(node.get("demo:" + w.key())))
          .count();
    } finally {
      reader.shutdown(Duration.ZERO, Duration.ofMillis(200));
    }
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join(3_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is ending.
    }
    var unused = client.shutdownAsync(0, 200, TimeUnit.MILLISECONDS);
  }
}
