package io.sentinelha.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A disk write that outlasts any timeout, for testing that {@code close} waits for it. */
public final class SlowWrite {

  private static final long TIMEOUT_SECONDS = 60;

  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

  /** Call this on the writer's thread. */
  public void block() {
    started.complete(true);
    finished.join();
  }

  /** Closes during the write, on an interrupted thread, as a cancelled caller does. */
  public void assertAwaitedBy(Runnable close) throws Exception {
    started.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    CompletableFuture<Boolean> keptInterrupt = new CompletableFuture<>();
    Thread closer =
        new Thread(() -> {
          Thread.currentThread().interrupt();
          close.run();
          keptInterrupt.complete(Thread.interrupted());
        });
    closer.start();
    try {
      // A wait with a timeout has the state TIMED_WAITING.
      await()
          .atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
          .until(() -> closer.getState() == Thread.State.WAITING || !closer.isAlive());
      assertThat(keptInterrupt).as("close, during the write").isNotDone();
    } finally {
      finished.complete(true);
    }
    assertThat(keptInterrupt.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
  }
}
