package io.sentinelha.server.persist.load;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbReader;
import io.sentinelha.server.rdb.RdbValueReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Loads an RDB file into the live databases. A helper thread reads and decodes it, and the engine's
 * thread inserts the keys.
 */
public final class RdbFileLoader implements IncrementalFileLoader {

  private static final int BATCHES = 32;

  private final DataEngine engine;
  private final RdbKeyInserter loader;
  private final BlockingQueue<Object[]> queue = new ArrayBlockingQueue<>(BATCHES);
  private volatile boolean cancelled;
  private volatile boolean complete;
  private volatile @Nullable Throwable failure;

  /**
   * Starts reading.
   *
   * @param in the stream behind {@code input}; closed when reading ends
   */
  public RdbFileLoader(
      DataEngine engine,
      Executor helper,
      InputStream in,
      RdbInput input,
      RdbValueReader values,
      RdbKeyInserter loader,
      LoadProgress progress) {
    this.engine = engine;
    this.loader = loader;
    helper.execute(() -> read(in, input, values, progress));
  }

  private void read(InputStream in, RdbInput input, RdbValueReader values, LoadProgress progress) {
    Queued batches = new Queued(input, progress);
    try (in) {
      LoadMemory.FILES.watch(new RdbReader(input, values, batches)::read);
      batches.flush();
      complete = true;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      failure = e;
    }
  }

  private final class Queued extends RdbBatcher {
    private final RdbInput input;
    private final LoadProgress progress;

    Queued(RdbInput input, LoadProgress progress) {
      this.input = input;
      this.progress = progress;
    }

    @Override
    void deliver(Object[] full) throws IOException {
      if (cancelled) {
        throw new IOException("loading was cancelled");
      }
      try {
        queue.put(full);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
      progress.read(input.offset());
    }
  }

  @Override
  public boolean step(long endNanos) throws IOException {
    do {
      boolean wasComplete = complete;
      Throwable wasFailure = failure;
      Object[] batch = queue.poll();
      if (batch != null) {
        LoadMemory.FILES.require(0);
        loader.applyBatch(batch);
        continue;
      }
      if (wasFailure != null) {
        throw wasFailure instanceof IOException e ? e : new IOException(wasFailure);
      }
      return wasComplete;
    } while (engine.clock().nanos() < endNanos);
    return false;
  }

  @Override
  public void cancel() {
    cancelled = true;
    queue.clear();
  }
}
