package io.sentinelha.server.persist.load;

import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.keyspace.Database;
import io.sentinelha.server.keyspace.Libraries;
import io.sentinelha.server.persist.file.Naps;
import io.sentinelha.server.rdb.Limits;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbReader;
import io.sentinelha.server.rdb.ValueReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Loads a master's RDB into separate databases while the current data is still served. A helper
 * thread decodes it, fills the databases and optionally writes it to a file, so clients are not
 * delayed.
 */
public final class SideLoad {

  /** How often to poll the helper thread for completion. */
  private static final long LOOK_MILLIS = 1;

  /** Is notified once when the load ends, unless it is cancelled. */
  @FunctionalInterface
  public interface Listener {
    /** The failure is null on success. */
    void ended(@Nullable IOException failure);
  }

  private final Engine engine;
  private final Executor helper;
  private final Listener listener;
  private final @Nullable Spool spool;
  private final List<Database> databases;
  private final Libraries functions = new Libraries();
  private final Progress progress = new Progress();
  private final Loader loader;
  private volatile boolean complete;
  private volatile @Nullable IOException failure;
  private volatile boolean over;

  /**
   * Starts the load.
   *
   * @param size the RDB size, or {@link Long#MAX_VALUE} if unknown
   * @param file where to also write the RDB; null for no file
   */
  public SideLoad(
      Engine engine,
      Executor helper,
      InputStream in,
      long size,
      @Nullable Path file,
      Listener listener) {
    this.engine = engine;
    this.helper = helper;
    this.listener = listener;
    this.databases = engine.databases().aside();
    this.spool = file == null ? null : new Spool(in, file);
    InputStream source = spool == null ? in : spool;
    // Do not allocate memory on the strength of the size that the master announced.
    RdbInput input = RdbInput.of(source, Long.MAX_VALUE, Limits.SAVED);
    long now = engine.now();
    loader =
        new Loader(
            engine,
            databases,
            progress,
            Loader.Mode.OF_MASTER,
            () -> now,
            functions,
            LoadListener.NONE);
    progress.begin(now, size == Long.MAX_VALUE ? 0 : size);
    ValueReader values = new ValueReader(engine.forms());
    helper.execute(() -> read(source, input, values));
    engine.scheduler().after(LOOK_MILLIS, this::look);
  }

  // --- The helper thread ---

  private void read(InputStream in, RdbInput input, ValueReader values) {
    Naps naps = new Naps(); // The load is a single task, so it must yield on its own.
    naps.begin();
    Batches batches =
        new Batches() {
          @Override
          void pass(Object[] full) throws IOException {
            if (over) {
              throw new IOException("loading was cancelled");
            }
            loader.take(full);
            progress.read(input.offset());
            naps.breathe();
          }
        };
    try (in) {
      new RdbReader(input, values, batches).read();
      batches.flush();
      complete = true;
    } catch (IOException e) {
      failure = e;
    } catch (RuntimeException | OutOfMemoryError e) {
      failure = new IOException(e);
    }
  }

  // --- The engine's thread ---

  private void look() {
    if (over) {
      return;
    }
    IOException problem = failure;
    if (problem == null && !complete) {
      engine.scheduler().after(LOOK_MILLIS, this::look);
      return;
    }
    engine.updateTime();
    if (problem == null) {
      over = true;
      progress.end();
      if (spool != null) {
        helper.execute(spool::makeSafe);
      }
    } else {
      cancel();
    }
    listener.ended(problem);
  }

  /** Cancels the load without notifying the listener. The caller must end the input stream. */
  public void cancel() {
    over = true;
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
  public @Nullable Spool file() {
    return spool;
  }

  public List<Database> databases() {
    return databases;
  }

  public Libraries functions() {
    return functions;
  }

  public Progress progress() {
    return progress;
  }

  public long keys() {
    return progress.keysLoaded();
  }

  /** The database that the master's replication stream has selected. */
  public int streamDatabase() {
    try {
      int number = Integer.parseInt(loader.notes().getOrDefault("repl-stream-db", "0"));
      return number >= 0 && number < databases.size() ? number : 0;
    } catch (NumberFormatException e) {
      return 0; // The master will send SELECT before the first write.
    }
  }
}
