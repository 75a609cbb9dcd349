package io.sentinelha.core.membership;

import io.sentinelha.quorum.roster.DurableClusterState;
import io.sentinelha.resp.file.BackgroundWriter;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/** Writes the cluster file on its own thread, skipping states that a newer one has superseded. */
final class ClusterFileWriter implements AutoCloseable {

  private static final long RETRY_MILLIS = 1_000;

  private record PendingWrite(long version, DurableClusterState state) {}

  private final ClusterFile file;
  private final BiConsumer<Long, String> outcome;
  private final AtomicReference<PendingWrite> waiting = new AtomicReference<>();
  private final BackgroundWriter writer = new BackgroundWriter("cluster-state", this::write);

  /**
   * @param outcome receives the version and an error message, which is empty on success; a failed
   *     write is retried
   */
  ClusterFileWriter(ClusterFile file, BiConsumer<Long, String> outcome) {
    this.file = file;
    this.outcome = outcome;
  }

  void start() {
    writer.start();
  }

  void save(long version, DurableClusterState state) {
    waiting.set(new PendingWrite(version, state));
    writer.request(0);
  }

  private void write() {
    PendingWrite next = waiting.getAndSet(null);
    if (next == null) {
      return; // The previous write has taken it.
    }
    try {
      file.write(next.state());
      outcome.accept(next.version(), "");
    } catch (IOException | RuntimeException e) {
      outcome.accept(next.version(), String.valueOf(e.getMessage()));
      waiting.compareAndSet(null, next);
      writer.request(RETRY_MILLIS);
    }
  }

  /** Writes the pending state and stops. */
  @Override
  public void close() {
    writer.close();
  }
}
