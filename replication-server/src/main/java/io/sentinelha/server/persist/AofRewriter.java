package io.sentinelha.server.persist;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.persist.file.AofManifest;
import io.sentinelha.server.persist.file.AofManifest.Part;
import io.sentinelha.server.persist.file.AtomicFileOutput;
import io.sentinelha.server.persist.file.IncrementalAofFile;
import io.sentinelha.server.persist.snapshot.SnapshotEncoder;
import io.sentinelha.server.persist.snapshot.SnapshotRunner;
import io.sentinelha.server.rdb.RdbOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enables, disables and rewrites the AOF. A rewrite saves a snapshot as the new base file while
 * later commands go to a new incremental file. Only the manifest defines which files are valid, so
 * a crash at any step is safe.
 */
final class AofRewriter {

  private static final Logger log = LoggerFactory.getLogger(AofRewriter.class);
  private static final long RETRY_MILLIS = 10_000;

  /** Caps the retry backoff at 43 minutes. */
  private static final long MAX_DOUBLINGS = 8;

  private final DataEngine engine;
  private final PersistenceSettings settings;
  private final SnapshotRunner snapshots;
  private final SnapshotEncoderFactory encoders;
  private final AofWriter aof;
  private final AofFiles files;
  private boolean running;
  private boolean scheduled;

  /**
   * Set from enabling the AOF until its first base is complete; the files are invalid until then.
   */
  private boolean isInitialRewrite;

  private boolean failed;
  private long startedMillis;
  private long failedMillis;
  private long lastSeconds = -1;
  private long count;
  private long consecutiveFailures;
  private long baseSize;

  /** The total size of the incremental files before the current one. */
  private long earlierIncrements;

  AofRewriter(
      DataEngine engine,
      PersistenceSettings settings,
      SnapshotRunner snapshots,
      SnapshotEncoderFactory encoders,
      AofWriter aof,
      AofFiles files) {
    this.engine = engine;
    this.settings = settings;
    this.snapshots = snapshots;
    this.encoders = encoders;
    this.aof = aof;
    this.files = files;
  }

  // --- Enabling and disabling ---

  /** Continues the loaded AOF, or creates one for an empty data set. */
  void open() throws IOException {
    files.createDirectory();
    AofManifest manifest = files.manifest();
    if (manifest.isEmpty()) {
      Part base = files.nextBase(settings.preamble.value());
      snapshots.writeNow(
          encoder(), new AtomicFileOutput(files.temporaryBase(), files.path(base.name()), false));
      manifest = manifest.withBase(base, List.of());
      log.info("Creating AOF base file {} on server start", base.name());
    }
    List<Part> increments = manifest.increments();
    Part last;
    if (increments.isEmpty()) {
      last = files.nextIncrement();
      manifest = manifest.withIncrement(last);
    } else {
      last = increments.getLast();
    }
    IncrementalAofFile file = new IncrementalAofFile(files.path(last.name()));
    if (manifest.equals(files.manifest())) {
      // If the last process was killed before it synced the manifest, a power loss would undo it.
      FileOps.DISK.syncDirectory(settings.appendDirectory());
    } else {
      files.write(manifest);
    }
    files.deleteHistory();
    measure(manifest, file);
    aof.switchTo(file);
  }

  private void measure(AofManifest manifest, IncrementalAofFile current) throws IOException {
    Part base = manifest.base();
    baseSize = base == null ? 0 : files.size(base.name());
    earlierIncrements = files.size() - baseSize - current.size();
  }

  /** CONFIG SET appendonly yes. */
  void enable() throws IOException {
    cancel(); // No file has the writes since a running rewrite took its snapshot.
    openFirstIncrement();
    if (snapshots.isActive() || engine.isInTransaction()) {
      scheduled = true;
    } else if (!begin()) {
      aof.switchTo(null);
      isInitialRewrite = false;
      throw new IOException("cannot start the initial AOF rewrite");
    }
  }

  private void openFirstIncrement() throws IOException {
    files.read();
    files.createDirectory();
    IncrementalAofFile file = new IncrementalAofFile(files.temporaryIncrement());
    file.truncate();
    aof.switchTo(file);
    isInitialRewrite = true;
  }

  private void cancel() {
    if (running) {
      snapshots.cancel();
      running = false;
    }
  }

  /** CONFIG SET appendonly no. */
  void disable() {
    cancel();
    scheduled = false;
    isInitialRewrite = false;
    try (IncrementalAofFile file = aof.file()) {
      if (file != null) {
        aof.writeAndSync();
      }
    } catch (IOException e) {
      log.error("Cannot sync and close the AOF: {}", e.toString());
    }
    aof.switchTo(null);
  }

  /** Starts a new AOF, because the current one no longer matches the data, as after a full sync. */
  void restart() {
    disable();
    try {
      openFirstIncrement();
      if (snapshots.isActive() || engine.isInTransaction() || !begin()) {
        scheduled = true;
      }
    } catch (IOException e) {
      log.error(
          "Cannot start a new AOF: {}. The AOF is now disabled; fix the cause, then run"
              + " CONFIG SET appendonly yes",
          e.toString());
    }
  }

  /** Flushes the AOF before DEBUG LOADAOF reads it. */
  void flushForLoading() {
    try {
      aof.writeAndSync();
    } catch (IOException e) {
      log.error("the append-only file could not be written: {}", e.toString());
    }
  }

  /** Whether a restart would still load the old files, without the commands appended now. */
  boolean awaitsFirstBase() {
    return isInitialRewrite;
  }

  boolean isEnabled() {
    return aof.file() != null;
  }

  // --- Rewriting ---

  void rewrite(DataCall call) {
    if (running) {
      throw CommandError.of("ERR Background append only file rewriting already in progress");
    }
    if (snapshots.isActive() || engine.isInTransaction()) {
      scheduled = true;
      call.reply().simple("Background append only file rewriting scheduled");
    } else if (begin()) {
      call.reply().simple("Background append only file rewriting started");
    } else {
      throw CommandError.of(
          "ERR Can't execute an AOF background rewriting. Please check the server logs for more"
              + " information.");
    }
  }

  private Function<RdbOutput.Sink, SnapshotEncoder> encoder() {
    return settings.preamble.value()
        ? encoders.rdbEncoder(encoders.auxFields(true))
        : encoders.commandEncoder();
  }

  private boolean begin() {
    scheduled = false;
    Part increment = null;
    try {
      if (!isEnabled()) {
        files.read();
      } else if (isInitialRewrite) {
        restartFirstIncrement();
      } else {
        increment = beginIncrement();
      }
      files.createDirectory();
      Part base = files.nextBase(settings.preamble.value());
      AtomicFileOutput file =
          new AtomicFileOutput(
              files.temporaryBase(), files.path(base.name()), settings.aofIncrementalFsync.value());
      Part kept = increment;
      snapshots.begin(encoder(), file, failure -> ended(failure, base, kept));
    } catch (IOException e) {
      failed(e);
      return false;
    }
    running = true;
    startedMillis = engine.now();
    log.info("Background append only file rewriting started");
    return true;
  }

  /** Switches logging to a new incremental file, and adds that file to the manifest. */
  private Part beginIncrement() throws IOException {
    IncrementalAofFile before = aof.file();
    Part increment = files.nextIncrement();
    if (aof.needsRewrite() && before != null) {
      before.write();
    } else {
      aof.writeAndSync();
    }
    IncrementalAofFile next = new IncrementalAofFile(files.path(increment.name()));
    next.truncate();
    FileOps.DISK.syncDirectory(settings.appendDirectory());
    files.write(files.manifest().withIncrement(increment));
    aof.switchTo(next);
    if (before != null) {
      earlierIncrements += before.size();
      before.close();
    }
    return increment;
  }

  /** Discards the logged commands, which the snapshot about to be taken will contain. */
  private void restartFirstIncrement() throws IOException {
    IncrementalAofFile file = aof.file();
    if (file != null) {
      file.truncate();
      aof.switchTo(file);
    }
  }

  private void ended(@Nullable Throwable failure, Part base, @Nullable Part increment) {
    running = false;
    lastSeconds = (engine.clock().millis() - startedMillis) / 1000;
    try {
      if (failure != null) {
        throw failure instanceof IOException e ? e : new IOException(failure);
      }
      install(base, increment);
      count++;
      consecutiveFailures = 0;
      failed = false;
      log.info("Background AOF rewrite finished successfully");
    } catch (IOException e) {
      failed(e);
      if (isInitialRewrite) {
        scheduled = true;
      }
    }
  }

  private void install(Part base, @Nullable Part increment) throws IOException {
    AofManifest next = files.manifest();
    IncrementalAofFile file = aof.file();
    if (isInitialRewrite && file != null) {
      Part first = files.nextIncrement();
      aof.writeAndSync();
      Files.move(file.path(), files.path(first.name()), StandardCopyOption.ATOMIC_MOVE);
      FileOps.DISK.syncDirectory(settings.appendDirectory());
      file.moved(files.path(first.name()));
      next = next.withIncrement(first).withBase(base, List.of(first));
    } else {
      // After BGREWRITEAOF with appendonly off, the base is the only valid file.
      next = next.withBase(base, increment == null ? List.of() : List.of(increment));
    }
    files.write(next);
    isInitialRewrite = false;
    aof.rewritten();
    files.deleteHistory();
    if (file != null) {
      measure(next, file);
    }
  }

  private void failed(IOException e) {
    log.error("Background AOF rewrite failed: {}", e.toString());
    failed = true;
    consecutiveFailures++;
    failedMillis = engine.clock().millis();
  }

  /** Starts a scheduled or automatic rewrite when it is due. Runs every 100 ms. */
  void cron() {
    if (engine.isReplica() && aof.isBufferFull()) { // A master refuses writes instead.
      log.error(
          "AOF writes keep failing and the buffer is full, so it is discarded. The AOF is"
              + " out of date until a rewrite succeeds; check the disk");
      restart();
    }
    if (snapshots.isActive() || engine.keys().isLoading()) {
      return;
    }
    boolean mayTry = consecutiveFailures == 0 || engine.now() - failedMillis > retryMillis();
    if (mayTry && (scheduled || (isEnabled() && (aof.needsRewrite() || hasGrown())))) {
      begin();
    }
  }

  /** Backs off because each failed rewrite, except the initial one, leaves an incremental file. */
  private long retryMillis() {
    long doublings = isInitialRewrite ? 0 : Math.min(MAX_DOUBLINGS, consecutiveFailures - 1);
    return RETRY_MILLIS << doublings;
  }

  private boolean hasGrown() {
    long percentage = settings.rewritePercentage.value();
    long size = size();
    if (percentage == 0 || size <= settings.rewriteSize.value()) {
      return false;
    }
    long growth = 100 * size / Math.max(1, baseSize) - 100;
    if (growth < percentage) {
      return false;
    }
    log.info("Starting automatic rewriting of AOF on {}% growth", growth);
    return true;
  }

  private long size() {
    IncrementalAofFile file = aof.file();
    return baseSize + earlierIncrements + (file == null ? 0 : file.size());
  }

  /** Syncs the AOF for a shutdown. Returns the reason why the server must not stop, or null. */
  @Nullable String beforeShutdown(boolean force) {
    if (isInitialRewrite && isEnabled() && !force) {
      return "Writing initial AOF, can't exit";
    }
    cancel();
    try {
      aof.writeAndSync();
      return null;
    } catch (IOException e) {
      return "the append-only file could not be written: " + e;
    }
  }

  void info(InfoText line) {
    line.accept("aof_enabled", isEnabled() ? 1 : 0);
    line.accept("aof_rewrite_in_progress", running ? 1 : 0);
    line.accept("aof_rewrite_scheduled", scheduled ? 1 : 0);
    line.accept("aof_last_rewrite_time_sec", lastSeconds);
    line.accept(
        "aof_current_rewrite_time_sec", running ? (engine.now() - startedMillis) / 1000 : -1);
    line.accept("aof_last_bgrewrite_status", failed ? "err" : "ok");
    line.accept("aof_rewrites", count);
    line.accept("aof_rewrites_consecutive_failures", consecutiveFailures);
    line.accept("aof_last_write_status", aof.error() == null ? "ok" : "err");
    line.accept("aof_last_cow_size", 0);
  }

  void infoWhenEnabled(InfoText line) {
    IncrementalAofFile file = aof.file();
    if (file != null) {
      line.accept("aof_current_size", size());
      line.accept("aof_base_size", baseSize);
      line.accept("aof_pending_rewrite", 0);
      line.accept("aof_buffer_length", file.pending());
      line.accept("aof_pending_bio_fsync", aof.isSyncing() ? 1 : 0);
      line.accept("aof_delayed_fsync", aof.delayedSyncs());
    }
  }
}
