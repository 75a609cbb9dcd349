package io.sentinelha.server.persist.load;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.FunctionSources;
import io.sentinelha.server.persist.file.CpuYielder;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Loads a master's RDB into separate databases while the current data is still served. A helper
 * thread decodes it, fills the databases and optionally writes it to a file, so clients are not
 * delayed. The databases are swapped at the end, so an interrupted transfer loses nothing.
 */
public final class FullSyncLoad {

  /** How often to poll the helper thread for completion. */
  private static final long POLL_MILLIS = 1;

  /** Is notified once when the load ends, unless it is cancelled. */
  @FunctionalInterface
  public interface Listener {
    /** The failure is null on success. */
    void ended(@Nullable IOException failure);
  }

  private final DataEngine engine;
  private final Executor helper;
  private final Listener listener;
  private final @Nullable RdbSpoolStream spool;
  private final List<Database> databases;
  private final FunctionSources functions = new FunctionSources();
  private final LoadProgress progress = new LoadProgress();
  private final RdbKeyInserter loader;
  private volatile boolean complete;
  private volatile @Nullable IOException failure;
  private volatile boolean finished;

  /**
   * Starts the load.
   *
   * @param size the RDB size, or {@link Long#MAX_VALUE} if unknown
   * @param file where to also write the RDB; null for no file
   */
  public FullSyncLoad(
      DataEngine engine,
      Executor helper,
      InputStream in,
      long size,
      @Nullable Path file,
      Listener listener) {
    this.engine = engine;
    this.helper = helper;
    this.listener = listener;
    this.databases = engine.databases().createDetached();
    this.spool = file == null ? null : new RdbSpoolStream(in, file);
    InputStream source = spool == null ? in : spool;
    // Do not allocate memory on the strength of the size that the master announced.
    RdbInput input = RdbInput.of(source, Long.MAX_VALUE);
    long now = engine.now();
    loader =
        new RdbKeyInserter(
            engine,
            databases,
            progress,
            RdbKeyInserter.Mode.FULL_SYNC,
            () -> now,
            functions,
            LoadListener.NONE);
    progress.begin(now, size == Long.MAX_VALUE ? 0 : size);
    RdbReader reader = new RdbReader(input, engine.encodingLimits());
    helper.execute(() -> read(source, input, reader));
    engine.scheduler().after(POLL_MILLIS, this::poll);
  }

  // --- The helper thread ---

  private void read(InputStream in, RdbInput input, RdbReader reader) {
    CpuYielder yielder = new CpuYielder(); // A single task must yield on its own.
    yielder.begin();
    RdbReader.BatchSink sink =
        batch -> {
          if (finished) {
            throw new IOException("loading was cancelled");
          }
          LoadMemory.FULL_SYNC.require(0); // Small values report no allocation.
          loader.applyBatch(batch);
          progress.read(input.offset());
          yielder.yieldIfDue();
          return batch.clear();
        };

    try (in) {
      LoadMemory.FULL_SYNC.read(reader, sink);
      complete = true;
    } catch (IOException e) {
      failure = e;

    } catch (RuntimeException e) {
      failure = new IOException(e);
    }
  }

  // --- The engine's thread ---

  private void poll() {
    if (finished) {
      return;
    }
    IOException problem = failure;
    if (problem == null && !complete) {
      engine.scheduler().after(POLL_MILLIS, this::poll);
      return;
    }
    engine.updateTime();
    if (problem == null) {
      finished = true;
      progress.end();
      if (spool != null) {
        helper.execute(spool::sync);
      }
    } else {
      cancel();
    }
    listener.ended(problem);
  }

  /** Cancels the load without notifying the listener. The caller must end the input stream. */
  public void cancel() {
    finished = true;
    progress.end();
    deleteFile();
    helper.execute(() -> databases.forEach(Database::clear));
  }

  /** Deletes the file copy, if any. */
  public void deleteFile() {
    if (spool != null) {
      helper.execute(spool::delete);
    }
  }

  /** The file copy, or null if there is none. */
  public @Nullable RdbSpoolStream file() {
    return spool;
  }

  public List<Database> databases() {
    return databases;
  }

  public FunctionSources functions() {
    return functions;
  }

  public LoadProgress progress() {
    return progress;
  }

  public long keys() {
    return progress.keysLoaded();
  }

  /** The database that the master's replication stream has selected. */
  public int streamDatabase() {
    try {
      int number = Integer.parseInt(loader.auxFields().getOrDefault("repl-stream-db", "0"));
      return number >= 0 && number < databases.size() ? number : 0;
    } catch (NumberFormatException e) {
      return 0; // The master will send SELECT before the first write.
    }
  }
}
