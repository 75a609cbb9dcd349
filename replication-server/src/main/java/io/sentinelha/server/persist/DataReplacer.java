package io.sentinelha.server.persist;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.persist.load.LoadProgress;
import io.sentinelha.server.persist.load.RdbSpoolStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the RDB of a full sync, and replaces the data and the files with it. */
public final class DataReplacer {
  private static final Logger log = LoggerFactory.getLogger(DataReplacer.class);

  /** How often to poll whether a received RDB file has been synced. */
  private static final long POLL_MILLIS = 5;

  private final DataEngine engine;
  private final PersistenceSettings settings;
  private final RdbSaver saves;
  private final AofRewriter rewrites;
  private final DataFileLoader loader;

  /** The running load of a full sync for which the old data has been dropped. */
  private @Nullable FullSyncLoad fromDisk;

  /** The file of the most recent full sync. */
  private @Nullable RdbSpoolStream installed;

  private @Nullable LoadProgress syncProgress;

  DataReplacer(
      DataEngine engine,
      PersistenceSettings settings,
      RdbSaver saves,
      AofRewriter rewrites,
      DataFileLoader loader) {
    this.engine = engine;
    this.settings = settings;
    this.saves = saves;
    this.rewrites = rewrites;
    this.loader = loader;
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
    RdbSpoolStream file = load.file();
    if (file == null || !load.isOnDisk()) {
      replaceData(load, stopWriting(), keepsFile, listener);
      return;
    }
    long size = Files.size(file.path());
    InputStream in = Files.newInputStream(file.path());
    log.info("MASTER <-> REPLICA sync: Dropping the current data to load the verified file");
    boolean appends = stopWriting();
    loader.beginWithoutData(size);
    fromDisk =
        load.loadFromDisk(
            in,
            loader.progress(),
            failure -> loadedFromDisk(failure, appends, keepsFile, listener));
  }

  public boolean isLoadingFullSync() {
    return syncProgress != null && syncProgress.isActive();
  }

  /** The progress of the most recent full sync, if there was one. */
  @Nullable LoadProgress progress() {
    return syncProgress;
  }

  /** Cancels a load from disk, which only a shutdown may do. */
  void cancel() {
    if (fromDisk != null) {
      fromDisk.cancel();
    }
  }

  /** Returns whether the AOF was enabled. */
  boolean stopWriting() {
    boolean appends = rewrites.isEnabled();
    saves.cancel();
    rewrites.disable();
    return appends;
  }

  private void loadedFromDisk(
      @Nullable IOException failure, boolean appends, boolean keepsFile, InstallListener listener) {
    FullSyncLoad load = Objects.requireNonNull(fromDisk);
    fromDisk = null;
    if (failure == null) {
      loader.end();
      replaceData(load, appends, keepsFile, listener);
      return;
    }
    log.error(
        "Cannot load the master's RDB after dropping the old data: {}. Exiting. Any data files are"
            + " unchanged, and a restart loads them",
        failure.getMessage());
    engine.shutdown().fail();
  }

  private void replaceData(
      FullSyncLoad load, boolean appends, boolean keepsFile, InstallListener listener) {
    listener.adoptHistory(load);
    engine.replace(load.databases());
    engine.databases().libraries().clear();
    engine.databases().libraries().addAll(load.functions());
    if (appends) {
      rewrites.restart();
    }
    keepSyncFile(load, keepsFile);
    listener.installed(load);
  }

  /** Makes the received file this server's RDB file as soon as it is synced. */
  private void keepSyncFile(FullSyncLoad load, boolean keepsFile) {
    RdbSpoolStream file = load.file();
    if (file == null) {
      return;
    }
    if (!keepsFile) {
      load.deleteFile();
    } else {
      installed = file;
      keepWhenSynced(load, file, saves.completedCount(), engine.changes());
    }
  }

  private void keepWhenSynced(
      FullSyncLoad load, RdbSpoolStream file, long saveCount, long changes) {
    switch (file.state()) {
      case WRITING -> pollAgain(load, file, saveCount, changes);
      case SYNCED -> {
        if (file != installed || saveCount != saves.completedCount()) {
          load.deleteFile(); // A newer RDB file exists.
        } else if (saves.isRunning()) {
          pollAgain(load, file, saveCount, changes); // The running save may supersede it.
        } else {
          keepNow(load, file.path(), changes);
        }
      }
      default -> log.debug("The master's RDB was not kept on disk");
    }
  }

  private void pollAgain(FullSyncLoad load, RdbSpoolStream file, long saveCount, long changes) {
    engine.scheduler().after(POLL_MILLIS, () -> keepWhenSynced(load, file, saveCount, changes));
  }

  private void keepNow(FullSyncLoad load, Path file, long changes) {
    try {
      settings.claims.claimSnapshot();
      Files.move(file, settings.rdbFile(), StandardCopyOption.ATOMIC_MOVE);
      saves.received(changes);
    } catch (IOException e) {
      log.error(
          "Cannot rename the master's RDB {} to {}: {}. That file is out of date until"
              + " the next save",
          file,
          settings.rdbFile(),
          e.toString());
      load.deleteFile();
    }
  }
}
