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
import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.persist.load.LoadProgress;
import io.sentinelha.server.persist.snapshot.SnapshotOutput;
import io.sentinelha.server.persist.snapshot.SnapshotRunner;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry point to persistence: registers SAVE, BGSAVE and the AOF, loads the data at start-up,
 * and provides snapshots and durability to replication. Call {@link #open} after the settings are
 * applied and before clients are served.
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

  public static final String VOLATILE = "none";
  public static final String SURVIVES_REBOOT = "reboot";

  private final String thisBoot = survivesUntilReboot();
  private final PersistenceSettings settings = new PersistenceSettings();
  private final DataEngine engine;
  private final SnapshotRunner snapshots;
  private final SnapshotEncoderFactory encoders;
  private final RdbSaver saves;
  private final AofWriter aof;
  private final AofRewriter rewrites;
  private final DataFileLoader loader;
  private final DataReplacer replacer;
  private final Executor syncHelper;
  private @Nullable LoadProgress syncProgress;
  private boolean replicaSnapshotRunning;

  /**
   * Creates the command family.
   *
   * @param snapshotHelper a thread that encodes, writes and reads files, and may block for long
   * @param syncHelper a separate thread for AOF fsyncs
   */
  public Persistence(DataEngine engine, Executor snapshotHelper, Executor syncHelper) {
    this.engine = engine;
    this.syncHelper = syncHelper;
    snapshots = new SnapshotRunner(engine, snapshotHelper);
    encoders = new SnapshotEncoderFactory(engine, settings);
    saves = new RdbSaver(engine, settings, snapshots, encoders);
    aof = new AofWriter(engine, settings, snapshots, syncHelper);
    AofFiles files = new AofFiles(settings, snapshotHelper);
    rewrites = new AofRewriter(engine, settings, snapshots, encoders, aof, files);
    loader = new DataFileLoader(engine, settings, snapshotHelper, aof, files, rewrites, saves);
    replacer = new DataReplacer(engine, settings, saves, rewrites, loader);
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

  /** Starts loading in slices on the engine's thread. A failure stops the server. */
  public void load() {
    loader.load();
  }

  /** Runs a task once the initial load is complete. Thread-safe. */
  public void whenLoaded(Runnable task) {
    loader.whenLoaded(task);
  }

  /**
   * Starts loading a master's RDB into separate databases while the current data is still served.
   * {@link #install} then switches over.
   *
   * @param size the RDB size, or {@link Long#MAX_VALUE} if unknown
   * @param spooling null for no file
   * @param helper a thread dedicated to this load
   */
  public FullSyncLoad loadFullSync(
      InputStream in,
      long size,
      FullSyncLoad.@Nullable Spooling spooling,
      Executor helper,
      FullSyncLoad.Listener listener) {
    FullSyncLoad load = FullSyncLoad.receive(engine, helper, in, size, spooling, listener);
    syncProgress = load.progress();
    return load;
  }

  /** The steps of replication in {@link #install}. Each gets the load that has the new data. */
  public interface InstallListener {
    /**
     * Runs after the old AOF is closed and before the new one starts, so that the old one is not
     * marked with the new replication position.
     */
    void adoptHistory(FullSyncLoad loaded);

    void installed(FullSyncLoad loaded);
  }

  /**
   * Replaces the data with that of a completed full sync, and updates the files to match.
   *
   * <p>If the new data is on disk, the old is dropped first, and this returns before the new has
   * loaded. Until then the server answers LOADING, so it makes no promise and keeps its role. Its
   * files and its replication position stay those of the old data, which a crash brings back.
   * Nothing but a shutdown cancels that load, and if it fails, the server exits.
   *
   * @param keepsFile whether the received RDB becomes this server's RDB file
   * @throws IOException if the received file cannot be opened; nothing has changed then
   */
  public void install(FullSyncLoad load, boolean keepsFile, InstallListener listener)
      throws IOException {
    replacer.install(load, keepsFile, listener);
  }

  /** Whether the AOF or save points keep the data on disk. */
  public boolean persists() {
    return rewrites.isEnabled() || !settings.save.points().isEmpty();
  }

  public boolean isLoadingFullSync() {
    return syncProgress != null && syncProgress.isActive();
  }

  /** Cancels any save and syncs the AOF. The last task on the engine's thread. */
  public void close() {
    loader.cancelStartup();
    replacer.cancel();
    replacer.stopWriting();
  }

  // --- For replication ---

  public Path directory() {
    return settings.directory();
  }

  /** Whether the AOF is enabled. An RDB file alone may be arbitrarily old. */
  public boolean isAppendOnly() {
    return settings.appendOnly.value();
  }

  /** Writes the AOF up to a replication offset. Returns false if it is enabled but incomplete. */
  public boolean catchUp(long offset) {
    aof.writeUpTo(offset);
    return !isAppendOnly() || isAofComplete();
  }

  private boolean isAofComplete() {
    return rewrites.isEnabled() && aof.error() == null && !rewrites.awaitsFirstBase();
  }

  /** The last replication position that was written to the AOF; null if there is none yet. */
  public @Nullable SavedReplicationPosition writtenPosition() {
    return aof.writtenPosition();
  }

  /** The thread for fsyncs. */
  public Executor syncHelper() {
    return syncHelper;
  }

  /** The sequence number of the last write to the AOF. */
  public long aofSequence() {
    return aof.appendedSequence();
  }

  /** The sequence number up to which the AOF is on disk; -1 if it is disabled or incomplete. */
  public long fsyncedSequence() {
    // Read first: a successful fsync after a failed one proves nothing.
    long synced = aof.syncedSequence();
    return isAofComplete() ? synced : -1;
  }

  /**
   * Which restarts the acknowledged writes survive: {@link #VOLATILE} for none, {@code process:}
   * and the kernel's boot ID for those without a reboot, or {@code reboot} for all.
   */
  public String durability() {
    if (!isAppendOnly()) {
      return VOLATILE;
    }
    return aof.syncsEveryWrite() ? SURVIVES_REBOOT : thisBoot;
  }

  /** Whether the loaded data has all acknowledged writes, given the durability they had. */
  public boolean survivedRestart(String durability) {
    return isAppendOnly()
        && !durability.equals(VOLATILE)
        && (durability.equals(SURVIVES_REBOOT) || durability.equals(thisBoot));
  }

  private static String survivesUntilReboot() {
    try {
      return "process:" + Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException notLinux) {
      return VOLATILE; // Without a boot ID, a reboot looks like a process restart.
    }
  }

  /** Records the replication position in the append-only file, and syncs the file if asked. */
  public void markPosition(boolean sync) throws IOException {
    if (sync) {
      aof.writeAndSync();
    } else {
      aof.markNow();
    }
  }

  /** Whether a snapshot can start now. Only one runs at a time. */
  public boolean maySnapshot() {
    return !snapshots.isActive() && !loader.isLoading();
  }

  /** The version that a snapshot of the current data needs, for a reader of this dialect. */
  public RdbVersion snapshotVersion(RdbVersion dialect) {
    return encoders.version(dialect);
  }

  /**
   * Starts an RDB snapshot for replicas.
   *
   * @throws IOException if another snapshot or a load is in progress
   */
  public void snapshot(RdbVersion version, SnapshotOutput output, SnapshotRunner.Listener onEnd)
      throws IOException {
    if (!maySnapshot()) {
      throw new IOException("another snapshot is in progress");
    }
    replicaSnapshotRunning = true;
    snapshots.begin(
        encoders.rdbEncoder(encoders.auxFields(false), version),
        output,
        failure -> {
          replicaSnapshotRunning = false;
          onEnd.ended(failure);
        });
  }

  /** Cancels the snapshot started by {@link #snapshot}, if it is still running. */
  public void cancelSnapshot() {
    if (replicaSnapshotRunning) {
      snapshots.cancel();
      replicaSnapshotRunning = false;
    }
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
    if (syncProgress != null) {
      syncProgress.logIfDue("MASTER <-> REPLICA sync", engine.now());
    }
  }

  private void info(InfoText line) {
    LoadProgress progress = loader.progress();
    LoadProgress running = syncProgress;
    boolean isAsyncLoading = isLoadingFullSync();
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
    saves.info(line, replicaSnapshotRunning);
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
