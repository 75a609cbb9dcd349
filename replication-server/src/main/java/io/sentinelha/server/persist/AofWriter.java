package io.sentinelha.server.persist;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.PropagationSink;
import io.sentinelha.server.persist.file.AofPositionMarks;
import io.sentinelha.server.persist.file.IncrementalAofFile;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.persist.snapshot.SnapshotRunner;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends write commands to the append-only file (AOF), at the end of each event loop iteration and
 * before its replies are sent.
 *
 * <p>With {@code appendfsync always}, one fsync covers all clients of the iteration, and a client
 * whose write could not be synced is disconnected without a reply. With {@code everysec}, a helper
 * thread syncs, and writing is postponed for up to two seconds while it does.
 */
final class AofWriter implements PropagationSink {

  private static final Logger log = LoggerFactory.getLogger(AofWriter.class);
  private static final long SYNC_NANOS = 1_000_000_000L;
  private static final long MAX_DELAY_NANOS = 2_000_000_000L;
  private static final long MAX_UNWRITTEN_BYTES =
      Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 32);

  private final DataEngine engine;
  private final PersistenceSettings settings;
  private final SnapshotRunner snapshots;
  private final Executor helper;
  private final Set<ServerClient> writers = new LinkedHashSet<>();
  private final RequestEncoder select = new RequestEncoder();
  private final AofPositionMarks.Writer marks = new AofPositionMarks.Writer();
  private @Nullable IncrementalAofFile file;
  private Runnable onChange = () -> {};
  private int database = NO_DATABASE;
  private long writtenOffset = -1;
  private @Nullable SavedReplicationPosition writtenPosition;
  private long stampedSecond;
  private long lastSyncNanos;
  private long lastTryNanos;
  private long delayedSinceNanos;
  private boolean delayed;
  private boolean paused;
  private long delayedSyncs;
  private @Nullable String error;
  private volatile boolean syncing;
  private volatile @Nullable String syncError;

  // Writes are numbered across files: the last one buffered, passed to the kernel, and synced.
  private long appendedSequence;
  private long writtenSequence;
  private final AtomicLong syncedSequence = new AtomicLong();

  AofWriter(
      DataEngine engine, PersistenceSettings settings, SnapshotRunner snapshots, Executor helper) {
    this.snapshots = snapshots;
    this.engine = engine;
    this.settings = settings;
    this.helper = helper;
  }

  /** Switches to another file, or to none. The caller must have synced the previous one. */
  void switchTo(@Nullable IncrementalAofFile next) {
    file = next;
    writtenSequence = appendedSequence;
    syncedSequence.set(appendedSequence);
    error = null;
    database = NO_DATABASE;
    writtenOffset = -1;
    stampedSecond = 0;
    marks.reset();
    onChange.run();
  }

  AofPositionMarks.Writer marks() {
    return marks;
  }

  void onChange(Runnable listener) {
    onChange = listener;
  }

  @Nullable IncrementalAofFile file() {
    return file;
  }

  @Override
  public boolean isActive() {
    return file != null && !paused;
  }

  /** Suspends logging while the AOF is being replayed. */
  void pause(boolean on) {
    paused = on;
    database = NO_DATABASE;
  }

  @Override
  public void write(int db, int lastDb, byte[] bytes, int from, int length) {
    if (file == null || db == NO_DATABASE) { // PUBLISH goes to replicas only.
      return;
    }
    if (settings.timestamps.value() && engine.now() / 1000 > stampedSecond) {
      stampedSecond = engine.now() / 1000;
      byte[] line = ("#TS:" + stampedSecond + "\r\n").getBytes(ISO_8859_1);
      file.append(line, 0, line.length);
    }
    if (db != database) {
      select.clear();
      OutgoingCommand.of("SELECT", db).encode(select);
      file.append(select.array(), 0, select.length());
    }
    database = lastDb;
    file.append(bytes, from, length);
    appendedSequence++;
    ServerClient client = engine.executor().running();
    if (client != null) {
      DataSession.of(client).aofSequence = appendedSequence;
      if (isAlways()) {
        writers.add(client);
      }
    }
  }

  long appendedSequence() {
    return appendedSequence;
  }

  @Nullable SavedReplicationPosition writtenPosition() {
    return writtenPosition;
  }

  long syncedSequence() {
    return syncedSequence.get();
  }

  private boolean maySync() {
    return !settings.noSyncOnRewrite.value() || !snapshots.isActive();
  }

  private boolean isAlways() {
    return settings.appendSync.value().equals("always");
  }

  /** Writes buffered commands. Runs after each event loop iteration and every 100 ms. */
  void flush() {
    IncrementalAofFile to = file;
    if (to == null) {
      return;
    }
    if (to.pending() > 0 && to.pending() < MAX_UNWRITTEN_BYTES / 2 && !isAlways() && mayDelay()) {
      return;
    }
    delayed = false;
    marks.mark(to);
    if (to.pending() > 0) {
      tryWrite(to);
    }
    writers.clear();
    if (settings.appendSync.value().equals("everysec") && maySync()) {
      syncInBackgroundIfDue(to);
    }
  }

  /** Writes buffered commands to the kernel, unless the file already covers this offset. */
  void writeUpTo(long offset) {
    if (file != null && file.pending() > 0 && offset > writtenOffset) {
      marks.mark(file);
      tryWrite(file);
    }
  }

  /** Writes the replication position even if no command is buffered. */
  void markNow() {
    if (file != null) {
      marks.mark(file);
      writeUpTo(Long.MAX_VALUE);
    }
  }

  /** Whether every write is synced before it is acknowledged. */
  boolean syncsEveryWrite() {
    return isAlways() && !settings.noSyncOnRewrite.value();
  }

  /** Whether to postpone the write, because it would block on a running fsync. */
  private boolean mayDelay() {
    if (!syncing || !settings.appendSync.value().equals("everysec")) {
      return false;
    }
    long now = engine.clock().nanos();
    if (!delayed) {
      delayed = true;
      delayedSinceNanos = now;
    }
    if (now - delayedSinceNanos < MAX_DELAY_NANOS) {
      return true;
    }
    delayedSyncs++;
    log.warn("Asynchronous AOF fsync is taking too long (disk is busy?). Writing without waiting.");
    return false;
  }

  private void tryWrite(IncrementalAofFile to) {
    long now = engine.clock().nanos();
    if (error == null || now - lastTryNanos >= SYNC_NANOS) {
      lastTryNanos = now;
      try {
        to.write();
        writtenOffset = marks.offset();
        writtenPosition = marks.last();
        writtenSequence = appendedSequence;
        if (error != null) {
          log.warn("AOF write error looks solved, writes are accepted again");
        }
        error = null;
        if (isAlways() && maySync()) {
          sync(to, to.size(), writtenSequence);
        }
      } catch (IOException e) {
        if (error == null) {
          log.error("writing to {} failed: {}", to.path(), e.toString());
        }
        error = String.valueOf(e.getMessage());
      }
    }
    if (isAlways() && error() != null) {
      writers.forEach(client -> client.transport().close());
    }
  }

  /**
   * Runs fsync. After a failure the state of the file is unknown, and a successful retry proves
   * nothing, so only a rewrite clears the error.
   */
  private void sync(IncrementalAofFile to, long size, long sequence) {
    try {
      to.sync(size);
      syncedSequence.accumulateAndGet(sequence, Math::max);
    } catch (ClosedChannelException e) {
      log.debug("{} was already synced and closed", to.path());
    } catch (IOException e) {
      log.error("syncing {} failed: {}", to.path(), e.toString());
      syncError = String.valueOf(e.getMessage());
    }
  }

  private void syncInBackgroundIfDue(IncrementalAofFile to) {
    long now = engine.clock().nanos();
    if (!to.isSynced() && !syncing && now - lastSyncNanos >= SYNC_NANOS) {
      lastSyncNanos = now;
      syncing = true;
      long size = to.size();
      long sequence = writtenSequence;
      helper.execute(() -> {
        sync(to, size, sequence);
        syncing = false;
      });
    }
  }

  /** Writes and syncs everything, regardless of {@code appendfsync}. */
  void writeAndSync() throws IOException {
    if (file != null) {
      marks.mark(file);
      file.write();
      writtenPosition = marks.last();
      writtenSequence = appendedSequence;
      file.sync(file.size());
      syncedSequence.set(writtenSequence);
    }
  }

  /** The current write or fsync error, or null. */
  @Nullable String error() {
    return file == null ? null : error != null ? error : syncError;
  }

  /** Whether writes are failing and the buffer has outgrown its memory limit. */
  boolean isBufferFull() {
    return file != null && error != null && file.pending() > MAX_UNWRITTEN_BYTES;
  }

  /** Whether an fsync has failed, so that the file must be rewritten. */
  boolean needsRewrite() {
    return syncError != null;
  }

  /** Clears the fsync error after a successful rewrite. */
  void rewritten() {
    syncError = null;
  }

  boolean isSyncing() {
    return syncing;
  }

  long delayedSyncs() {
    return delayedSyncs;
  }
}
