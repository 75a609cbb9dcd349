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
 *
 * <p>If both data sets do not fit, the load ends {@linkplain #isOnDisk on disk}, and {@link
 * #loadFromDisk} follows once the current data has been dropped.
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

  /**
   * Where to also write the RDB.
   *
   * @param fillsHeapFirst whether both data sets may exceed the limit while the heap has space
   */
  public record Spooling(Path file, boolean fillsHeapFirst) {}

  private final DataEngine engine;
  private final Executor helper;
  private final Listener listener;
  private final @Nullable RdbSpoolStream spool;
  private final List<Database> databases;
  private final FunctionSources functions = new FunctionSources();
  private final LoadProgress progress;
  private final RdbKeyInserter loader;
  private final CpuYielder yielder = new CpuYielder(); // A single task must yield on its own.

  /** Null if there is no file, or no data whose memory the new data could use. */
  private @Nullable DiskFallback fallback;

  private volatile boolean isOnDisk;
  private volatile boolean complete;
  private volatile @Nullable IOException failure;
  private volatile boolean finished;

  private FullSyncLoad(
      DataEngine engine,
      Executor helper,
      @Nullable RdbSpoolStream spool,
      LoadProgress progress,
      Listener listener) {
    this.engine = engine;
    this.helper = helper;
    this.listener = listener;
    this.databases = engine.databases().createDetached();
    this.spool = spool;
    this.progress = progress;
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
  }

  /**
   * Starts loading an RDB as it arrives.
   *
   * @param size the RDB size, or {@link Long#MAX_VALUE} if unknown
   * @param spooling null for no file
   */
  public static FullSyncLoad receive(
      DataEngine engine,
      Executor helper,
      InputStream in,
      long size,
      @Nullable Spooling spooling,
      Listener listener) {
    LoadProgress progress = new LoadProgress();
    progress.begin(engine.now(), size == Long.MAX_VALUE ? 0 : size);
    if (spooling == null) {
      return new FullSyncLoad(engine, helper, null, progress, listener).start(in);
    }
    RdbSpoolStream spool = new RdbSpoolStream(in, spooling.file());
    FullSyncLoad load = new FullSyncLoad(engine, helper, spool, progress, listener);
    if (engine.databases().keyCount() > 0) {
      load.fallback = new DiskFallback(engine, spool, spooling.fillsHeapFirst());
    }
    return load.start(spool);
  }

  /** Starts loading the {@link #file} of a load that has ended on disk, from this stream. */
  public FullSyncLoad loadFromDisk(InputStream in, LoadProgress shown, Listener onEnd) {
    return new FullSyncLoad(engine, helper, spool, shown, onEnd).start(in);
  }

  private FullSyncLoad start(InputStream in) {
    helper.execute(() -> read(in));
    engine.scheduler().after(POLL_MILLIS, this::poll);
    return this;
  }

  // --- The helper thread ---

  private void read(InputStream in) {
    yielder.begin();
    try (in) {
      loadOrFallBack(in);
      complete = true;
    } catch (IOException e) {
      failure = e;
    } catch (RuntimeException e) {
      failure = new IOException(e);
    }
  }

  private void loadOrFallBack(InputStream in) throws IOException {
    try {
      LoadMemory.FULL_SYNC.guard(() -> load(in));
    } catch (InsufficientMemoryException e) {
      if (fallback == null) {
        throw e;
      }
      databases.forEach(Database::clear);
      fallback.run(loader, progress, this::checkpoint);
      isOnDisk = true;
    }
  }

  private void load(InputStream in) throws IOException {
    // Do not allocate memory on the strength of the size that the master announced.
    RdbInput input = RdbInput.of(in, Long.MAX_VALUE);
    new RdbReader(input, engine.encodingLimits())
        .read(batch -> {
          checkpoint();
          LoadMemory.FULL_SYNC.require(0); // Small values report no allocation.
          if (fallback != null && fallback.isDue(databases)) {
            throw LoadMemory.FULL_SYNC.shortage();
          }
          loader.applyBatch(batch);
          progress.read(input.offset());
          return batch.clear();
        });
  }

  private void checkpoint() throws IOException {
    if (finished) {
      throw new IOException("loading was cancelled");
    }
    yielder.yieldIfDue();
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

  /** Whether the data is in a verified {@link #file}, and not in the {@link #databases}. */
  public boolean isOnDisk() {
    return isOnDisk;
  }

  public long keys() {
    return isOnDisk && fallback != null ? fallback.keys() : progress.keysLoaded();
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
