package io.sentinelha.core.membership;

import io.sentinelha.quorum.roster.DurableClusterState;
import io.sentinelha.resp.file.WriterThreads;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes the cluster file on its own thread, skipping states that a newer one has superseded. */
final class ClusterFileWriter implements AutoCloseable {

  private static final long RETRY_MILLIS = 1_000;

  private record PendingWrite(long version, DurableClusterState state) {}

  private final ClusterFile file;
  private final BiConsumer<Long, String> outcome;
  private final AtomicReference<PendingWrite> waiting = new AtomicReference<>();
  private final Thread thread = new Thread(this::run, "cluster-state");
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * @param outcome receives the version and an error message, which is empty on success; a failed
   *     write is retried
   */
  ClusterFileWriter(ClusterFile file, BiConsumer<Long, String> outcome) {
    this.file = file;
    this.outcome = outcome;
  }

  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  synchronized void save(long version, DurableClusterState state) {
    waiting.set(new PendingWrite(version, state));
    notifyAll();
  }

  private void run() {
    try {
      for (PendingWrite order = next(); order != null; order = next()) {
        try {
          file.write(order.state());
          outcome.accept(order.version(), "");
        } catch (IOException | RuntimeException e) {
          outcome.accept(order.version(), String.valueOf(e.getMessage()));
          waiting.compareAndSet(null, order);
          if (closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
            return;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized @Nullable PendingWrite next() throws InterruptedException {
    while (waiting.get() == null && closed.getCount() > 0) {
      wait();
    }
    return waiting.getAndSet(null);
  }

  /** Writes the pending state and stops. */
  @Override
  public void close() {
    synchronized (this) {
      closed.countDown();
      notifyAll();
    }
    WriterThreads.awaitEnd(thread);
  }
}
