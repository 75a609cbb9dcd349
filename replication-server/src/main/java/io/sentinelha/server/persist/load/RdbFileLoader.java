package io.sentinelha.server.persist.load;

import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.rdb.RdbBatch;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Loads an RDB file into the live databases. A helper thread reads and decodes it, and the engine's
 * thread inserts the keys.
 */
public final class RdbFileLoader implements IncrementalFileLoader {

  private static final int BATCHES = 32;

  private final ServerClock clock;
  private final RdbInput input;
  private final RdbKeyInserter loader;
  private final BlockingQueue<RdbBatch> queue = new ArrayBlockingQueue<>(BATCHES);
  private final Queue<RdbBatch> spare = new ConcurrentLinkedQueue<>();
  private volatile boolean cancelled;
  private volatile boolean complete;
  private volatile @Nullable Throwable failure;

  /** Opens the file and starts reading. */
  public RdbFileLoader(
      DataEngine engine, Executor helper, Path path, RdbKeyInserter loader, LoadProgress progress)
      throws IOException {
    InputStream in = Files.newInputStream(path);
    long size = Files.size(path);
    this.input = RdbInput.of(in, size);
    this.clock = engine.clock();
    this.loader = loader;
    RdbReader reader = new RdbReader(input, engine.encodingLimits());
    RdbReader.BatchSink sink =
        batch -> {
          enqueue(batch);
          progress.read(input.offset());
          return Objects.requireNonNullElseGet(spare.poll(), RdbBatch::new);
        };
    helper.execute(() -> read(in, size, reader, sink));
  }

  /** The file offset after the RDB data, once that is loaded. */
  public long end() {
    return input.offset();
  }

  private void read(InputStream in, long size, RdbReader reader, RdbReader.BatchSink sink) {
    HeapHeadroom.OF_PROCESS.expectGrowth(size);
    try (in) {
      LoadMemory.FILES.guard(() -> reader.read(sink));
      complete = true;
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      failure = e;
    } finally {
      HeapHeadroom.OF_PROCESS.expectGrowth(0);
    }
  }

  private void enqueue(RdbBatch batch) throws IOException {
    if (cancelled) {
      throw new IOException("loading was cancelled");
    }
    try {
      queue.put(batch);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public boolean step(long endNanos) throws IOException {
    do {
      boolean wasComplete = complete;
      Throwable wasFailure = failure;
      RdbBatch batch = queue.poll();
      if (batch != null) {
        LoadMemory.FILES.require(0);
        loader.applyBatch(batch);
        spare.add(batch.clear());
        continue;
      }
      if (wasFailure != null) {
        throw wasFailure instanceof IOException e ? e : new IOException(wasFailure);
      }
      return wasComplete;
    } while (clock.nanos() < endNanos);
    return false;
  }

  @Override
  public void cancel() {
    cancelled = true;
    queue.clear();
  }
}
