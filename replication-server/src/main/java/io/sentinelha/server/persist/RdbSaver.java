package io.sentinelha.server.persist;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.persist.file.AtomicFileOutput;
import io.sentinelha.server.persist.file.StaleTempFiles;
import io.sentinelha.server.persist.snapshot.SnapshotAbandonedException;
import io.sentinelha.server.persist.snapshot.SnapshotRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the RDB file: for SAVE and BGSAVE, at save points, and at shutdown. */
final class RdbSaver {

  private static final Logger log = LoggerFactory.getLogger(RdbSaver.class);
  private static final CommandError IN_PROGRESS =
      CommandError.of("ERR Background save already in progress");

  /** The delay before a failed background save is retried. */
  private static final long RETRY_MILLIS = 5_000;

  private final DataEngine engine;
  private final PersistenceSettings settings;
  private final SnapshotRunner snapshots;
  private final SnapshotEncoderFactory encoders;
  private long lastSaveMillis;
  private long lastTryMillis;
  private long startedMillis;
  private long lastSeconds = -1;
  private long count;
  private boolean running;
  private boolean scheduled;

  private boolean failed;
  private boolean diskFailed;
  private Runnable onChange = () -> {};

  RdbSaver(
      DataEngine engine,
      PersistenceSettings settings,
      SnapshotRunner snapshots,
      SnapshotEncoderFactory encoders) {
    this.engine = engine;
    this.settings = settings;
    this.snapshots = snapshots;
    this.encoders = encoders;
    this.lastSaveMillis = engine.now();
  }

  // --- Commands ---

  void save(DataCall call) {
    if (running) {
      throw IN_PROGRESS;
    }
    if (!saveNow()) {
      throw CommandError.of("ERR");
    }
    call.reply().ok();
  }

  void saveInBackground(DataCall call) {
    boolean schedule = call.args().count() == 2 && call.args().is(1, "SCHEDULE");
    if (call.args().count() > 1 && !schedule) {
      throw CommandError.SYNTAX;
    }
    if (running) {
      throw IN_PROGRESS;
    }
    if (snapshots.isActive() || engine.isInTransaction()) {
      if (!schedule && !engine.isInTransaction()) {
        throw CommandError.of(
            "ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE SCHEDULE"
                + " in order to schedule a BGSAVE whenever possible.");
      }
      scheduled = true;
      call.reply().simple("Background saving scheduled");
      return;
    }
    if (!begin()) {
      throw CommandError.of("ERR");
    }
    call.reply().simple("Background saving started");
  }

  void lastSave(DataCall call) {
    call.reply().integer(lastSaveMillis / 1000);
  }

  // --- Saving ---

  /** Saves synchronously. On failure, logs the reason and returns false. */
  boolean saveNow() {
    try {
      snapshots.writeNow(encoders.rdbEncoder(encoders.auxFields(false)), open());
      saved(engine.changes());
      log.info("DB saved on disk");
      return true;
    } catch (IOException | RuntimeException e) {
      log.error("{} could not be saved: {}", settings.rdbFile(), e.toString());
      return false;
    }
  }

  private AtomicFileOutput open() throws IOException {
    settings.claims.claimSnapshot();
    Path temporary = settings.directory().resolve(StaleTempFiles.newName("temp-", ".rdb"));
    return new AtomicFileOutput(
        temporary, settings.rdbFile(), settings.rdbIncrementalFsync.value());
  }

  private boolean begin() {
    long changes = engine.changes();
    lastTryMillis = engine.now();
    try {
      AtomicFileOutput file = open();
      snapshots.begin(
          encoders.rdbEncoder(encoders.auxFields(false)), file, failure -> ended(failure, changes));
    } catch (IOException e) {
      log.error("{} could not be saved: {}", settings.rdbFile(), e.toString());
      failed(true);
      return false;
    }
    running = true;
    scheduled = false;
    startedMillis = engine.now();
    log.info("Background saving started");
    return true;
  }

  private void ended(@Nullable Throwable failure, long changes) {
    running = false;
    lastSeconds = (engine.clock().millis() - startedMillis) / 1000;
    if (failure == null) {
      saved(changes);
      log.info("Background saving terminated with success");
      return;
    }
    if (failure instanceof SnapshotAbandonedException) {
      failed = true; // It gave way to the writes, so it must not stop them.
    } else {
      failed(true);
    }
    log.error("Background saving error: {}", failure.toString());
  }

  private void saved(long changes) {
    engine.changesSaved(changes);
    lastSaveMillis = engine.clock().millis();
    failed(false);
    count++;
  }

  boolean isRunning() {
    return running;
  }

  long completedCount() {
    return count;
  }

  /** Records that a master's RDB, which covers this many changes, has replaced the RDB file. */
  void received(long changes) {
    engine.changesSaved(changes);
    lastSaveMillis = engine.clock().millis();
  }

  /** Cancels the background save, if any. */
  void cancel() {
    if (running) {
      snapshots.cancel();
      running = false;
    }
  }

  /** Starts a scheduled or automatic save when it is due. Runs every 100 ms. */
  void cron() {
    if (snapshots.isActive() || engine.keys().isLoading()) {
      return;
    }
    long now = engine.now();
    boolean mayTry = !failed || now - lastTryMillis > RETRY_MILLIS;
    if (scheduled && mayTry) {
      begin();
      return;
    }
    for (SavePoints.Point point : settings.save.points()) {
      if (engine.changes() >= point.changes()
          && now - lastSaveMillis > TimeUnit.SECONDS.toMillis(point.seconds())
          && mayTry) {
        log.info("{} changes in {} seconds. Saving...", point.changes(), point.seconds());
        begin();
        return;
      }
    }
  }

  /** After FLUSHALL, cancels any save and overwrites the file, so that the data cannot return. */
  void flushedAll() {
    cancel();
    if (!settings.save.points().isEmpty() && !engine.keys().isLoading()) {
      saveNow();
    }
  }

  /** Saves for a shutdown if required. Returns false if that fails. */
  boolean beforeShutdown(ShutdownOptions options) {
    cancel();
    boolean wanted = options.save() || (!options.noSave() && !settings.save.points().isEmpty());
    return !wanted || engine.keys().isLoading() || saveNow();
  }

  /** Whether {@code stop-writes-on-bgsave-error} currently blocks writes. */
  boolean refusesWrites() {
    return diskFailed && settings.stopOnError.value() && !settings.save.points().isEmpty();
  }

  private void failed(boolean yes) {
    failed = yes;
    diskFailed = yes;
    onChange.run();
  }

  /** Whether the last save failed. */
  boolean hasFailed() {
    return failed;
  }

  void onChange(Runnable listener) {
    onChange = listener;
  }

  /** As in Redis, a snapshot for replicas is shown as a BGSAVE. */
  void info(InfoText line, boolean replicaSnapshotRunning) {
    line.accept("rdb_changes_since_last_save", engine.changes());
    line.accept("rdb_bgsave_in_progress", running || replicaSnapshotRunning ? 1 : 0);
    line.accept("rdb_last_save_time", lastSaveMillis / 1000);
    line.accept("rdb_last_bgsave_status", failed ? "err" : "ok");
    line.accept("rdb_last_bgsave_time_sec", lastSeconds);
    line.accept(
        "rdb_current_bgsave_time_sec", running ? (engine.now() - startedMillis) / 1000 : -1);
    line.accept("rdb_saves", count);
    line.accept("rdb_last_cow_size", 0);
  }
}
