package io.sentinelha.server.persist;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandGuard;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCommandExecutor;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.persist.load.LoadProgress;
import io.sentinelha.server.persist.snapshot.SnapshotRunner;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point to persistence: assembles its parts, registers SAVE, BGSAVE and the AOF, and
 * loads the data at start-up. Call {@link #open} after the settings are applied and before clients
 * are served.
 */
public final class Persistence implements CommandFamily {

  private static final Logger log = LoggerFactory.getLogger(Persistence.class);
  private static final CommandError NOT_SAVED =
      CommandError.of(
          "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist"
              + " to disk. Commands that may modify the data set are disabled, because this"
              + " instance is configured to report errors during writes if RDB snapshotting fails"
              + " (stop-writes-on-bgsave-error option). Please check the Redis logs for details"
              + " about the RDB error.");
  private static final CommandError SHUTDOWN_FAILED =
      CommandError.of("ERR Errors trying to SHUTDOWN. Check logs.");

  private final PersistenceSettings settings = new PersistenceSettings();
  private final DataEngine engine;
  private final SnapshotRunner snapshots;
  private final SnapshotEncoderFactory encoders;
  private final RdbSaver saves;
  private final AofWriter aof;
  private final AofRewriter rewrites;
  private final DataFileLoader loader;
  private final DataReplacer replacer;
  private final AofDurability durability;
  private final ReplicaSnapshots replicaSnapshots;

  /**
   * Creates the command family.
   *
   * @param snapshotHelper a thread that encodes, writes and reads files, and may block for long
   * @param syncHelper a separate thread for AOF fsyncs
   */
  public Persistence(DataEngine engine, Executor snapshotHelper, Executor syncHelper) {
    this.engine = engine;
    snapshots = new SnapshotRunner(engine, snapshotHelper);
    encoders = new SnapshotEncoderFactory(engine, settings);
    saves = new RdbSaver(engine, settings, snapshots, encoders);
    aof = new AofWriter(engine, settings, snapshots, syncHelper);
    AofFiles files = new AofFiles(settings, snapshotHelper);
    rewrites = new AofRewriter(engine, settings, snapshots, encoders, aof, files);
    loader = new DataFileLoader(engine, settings, snapshotHelper, aof, files, rewrites, saves);
    replacer = new DataReplacer(engine, settings, saves, rewrites, loader);
    durability = new AofDurability(settings, aof, rewrites, syncHelper);
    replicaSnapshots = new ReplicaSnapshots(snapshots, encoders, loader);
  }

  @Override
  public void register(DataCommandRegistry registry) {
    settings.register(registry);
    registry
        .table(Persistence.class, "persistence.txt")
        .on("save", saves::save)
        .on("bgsave", saves::saveInBackground)
        .on("lastsave", saves::lastSave)
        .on("bgrewriteaof", rewrites::rewrite)
        .debug("reload", loader::reload)
        .debug("loadaof", loader::loadAof)
        .info("Persistence", this::info)
        .cron(this::logProgress)
        .cron(saves::cron)
        .cron(rewrites::cron)
        .cron(aof::flush)
        .endOfIteration(aof::flush)
        .onFlushAll(saves::flushedAll)
        .beforeShutdown(this::beforeShutdown)
        .propagation(aof);
    settings.appendOnly.onChange(this::switchAof);
    loader.onLoading(registry.guard(CommandGuard.GuardStage.LOADING, this::isLoaded)::set);
    CommandGuard.Switch disk = registry.guard(CommandGuard.GuardStage.DISK, this::mayWrite);
    Runnable updateDiskGuard = () -> disk.set(saves.hasFailed() || aof.file() != null);
    saves.onChange(updateDiskGuard);
    aof.onChange(updateDiskGuard);
  }

  /** Sets the file system through which the data directory is used. Call before {@link #open}. */
  public void fileSystem(FileSystem fileSystem) {
    settings.fileSystem(fileSystem);
  }

  /**
   * Looks for data files. If there are none, the server is ready when this returns.
   *
   * @return whether {@link #load} must follow; clients get LOADING until it completes
   */
  public boolean open() throws IOException {
    return loader.open();
  }

  /**
   * Fails if another server writes the same files, and keeps others from doing so. Call before
   * {@link #open}.
   */
  public void claimFiles() throws IOException {
    settings.claims.begin();
  }

  /** Starts loading in slices on the engine's thread. A failure stops the server. */
  public void load() {
    loader.load();
  }

  /** Runs a task once the initial load is complete. Thread-safe. */
  public void whenLoaded(Runnable task) {
    loader.whenLoaded(task);
  }

  /** Whether the AOF or save points keep the data on disk. */
  public boolean persists() {
    return rewrites.isEnabled() || !settings.save.points().isEmpty();
  }

  /** Cancels any save and syncs the AOF. The last task on the engine's thread. */
  public void close() {
    loader.cancelStartup();
    replacer.cancel();
    replacer.stopWriting();
    settings.claims.release();
  }

  // --- For replication ---

  public Path directory() {
    return settings.directory();
  }

  public AofDurability aof() {
    return durability;
  }

  public ReplicaSnapshots replicaSnapshots() {
    return replicaSnapshots;
  }

  public DataReplacer replacer() {
    return replacer;
  }

  /** Sets the source of the replication position, which supplies null if there is none. */
  public void position(Supplier<@Nullable SavedReplicationPosition> source) {
    encoders.position = source;
    aof.marks().source(source);
  }

  public void onLoad(LoadListener listener) {
    loader.listener(listener);
  }

  private void switchAof() {
    if (!loader.isOpen()) {
      return; // Still reading the configuration; open() applies the value.
    }
    boolean wanted = settings.appendOnly.value();
    if (loader.isLoading()) {
      if (wanted != loader.beganWithAof()) {
        throw new IllegalArgumentException("the data is still being loaded: try again afterwards");
      }
      return;
    }
    if (wanted == rewrites.isEnabled()) {
      return;
    }
    if (!wanted) {
      rewrites.disable();
      return;
    }
    try {
      settings.claims.claimAppendOnlyFile();
      rewrites.enable();
    } catch (IOException e) {
      log.error("appendonly cannot be turned on: {}", e.toString());
      throw new IllegalArgumentException("Unable to turn on AOF. Check server logs.", e);
    }
  }

  private @Nullable CommandError mayWrite(ServerClient client, Command command, Args args) {
    boolean unsaved = saves.refusesWrites();
    String error = aof.error();
    if ((!unsaved && error == null) || engine.isReplica()) {
      return null;
    }
    if (!DataCommandExecutor.changesData(client, command) && !command.name().equals("ping")) {
      return null;
    }
    return unsaved
        ? NOT_SAVED
        : CommandError.of("MISCONF Errors writing to the AOF file: " + error);
  }

  private @Nullable CommandError isLoaded(ServerClient client, Command command, Args args) {
    return loader.isLoading() && !DataCommandExecutor.has(client, command, CommandFlag.LOADING)
        ? DataFileLoader.LOADING
        : null;
  }

  private @Nullable CommandError beforeShutdown(ShutdownOptions options) {
    String problem = rewrites.beforeShutdown(options.force());
    if (problem != null) {
      log.warn("{}", problem);
      return SHUTDOWN_FAILED;
    }
    return saves.beforeShutdown(options) ? null : SHUTDOWN_FAILED;
  }

  private void logProgress() {
    loader.progress().logIfDue("Loading", engine.now());
    LoadProgress syncProgress = replacer.progress();
    if (syncProgress != null) {
      syncProgress.logIfDue("MASTER <-> REPLICA sync", engine.now());
    }
  }

  private void info(InfoText line) {
    LoadProgress progress = loader.progress();
    LoadProgress running = replacer.progress();
    boolean isAsyncLoading = replacer.isLoadingFullSync();
    line.accept("loading", loader.isLoading() ? 1 : 0);
    line.accept("async_loading", isAsyncLoading ? 1 : 0);
    line.constants(
        """
        current_cow_peak:0
        current_cow_size:0
        current_cow_size_age:0
        current_fork_perc:0.00
        """);
    line.accept("current_save_keys_processed", snapshots.keysWritten());
    line.accept("current_save_keys_total", snapshots.keysTotal());
    saves.info(line, replicaSnapshots.isRunning());
    line.accept("rdb_last_load_keys_expired", progress.keysExpired());
    line.accept("rdb_last_load_keys_loaded", progress.keysLoaded());
    rewrites.info(line);
    line.accept("module_fork_in_progress", 0);
    line.accept("module_fork_last_cow_size", 0);
    rewrites.infoWhenEnabled(line);
    if (loader.isLoading()) {
      progress.info(line, engine.clock().millis());
    }
    if (running != null && isAsyncLoading) {
      running.info(line, engine.clock().millis());
    }
  }
}
