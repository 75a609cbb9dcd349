package io.sentinelha.server.persist.snapshot;

import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.server.engine.DataEngine;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time snapshot that is written while commands keep running, without fork.
 *
 * <p>The engine's thread scans the key tables in short slices. An item that is about to be modified
 * is captured first, ahead of the scan. Captured items are copies or frozen values, so a helper
 * thread can safely encode and write them.
 */
final class BackgroundSnapshot {

  private static final int BATCH = 256;

  /** The scan pauses while the helper is this many batches behind. Commands do not. */
  private static final int MAX_PENDING_BATCHES = 16;

  private final ServerClock clock;
  private final Executor helper;
  private final SnapshotEncoder encoder;
  private final SnapshotOutput out;
  private final long delayMicros;
  private final List<SnapshotDatabase> databases;
  private final Collector[] collectors;
  private final AtomicInteger pending = new AtomicInteger();

  /** Not referenced by the helper's tasks, so that they can be dropped while it is stuck. */
  private final Queue<Object[]> batches = new ConcurrentLinkedQueue<>();

  private final AtomicLong written = new AtomicLong();
  private int scanIndex;
  private volatile boolean cancelled;

  /** Makes completion and cancellation mutually exclusive. */
  private final Object completionLock = new Object();

  private volatile boolean finished;
  private volatile @Nullable Throwable failure;
  private int encodedDatabase = -1;

  /** Starts a snapshot of the current data. */
  BackgroundSnapshot(
      DataEngine engine, Executor helper, SnapshotEncoder encoder, SnapshotOutput out) {
    this.clock = engine.clock();
    this.helper = helper;
    this.encoder = encoder;
    this.out = out;
    this.delayMicros = KeyDelay.SAVE.micros(engine.settings());
    this.databases = SnapshotDatabase.of(engine.databases());
    this.collectors = new Collector[databases.size()];
    for (int i = 0; i < collectors.length; i++) {
      Collector collector = new Collector(databases.get(i));
      collectors[i] = collector;
      databases.get(i).keys().beginSnapshot(collector);
    }
    helper.execute(() -> encode(encoder::begin));
    if (databases.isEmpty()) {
      end();
    }
  }

  /** Batches the items of one database for the helper thread. */
  private final class Collector implements Consumer<Object> {
    private final int database;
    private Object[] batch = new Object[BATCH];
    private int size;

    Collector(SnapshotDatabase cut) {
      database = cut.index();
    }

    @Override
    public void accept(Object item) {
      batch[size++] = item;
      if (size == BATCH) {
        submitBatch();
      }
    }

    void submitBatch() {
      if (size == 0) {
        return;
      }
      Object[] full = size == BATCH ? batch : Arrays.copyOf(batch, size);
      batch = new Object[BATCH];
      size = 0;
      pending.incrementAndGet();
      batches.add(full);
      helper.execute(() -> {
        Object[] next = batches.peek(); // It stays queued, so that it can be dropped too.
        if (next != null) {
          encode(() -> items(database, next));
          batches.remove(next);
        }
        pending.decrementAndGet();
      });
    }
  }

  private interface Step {
    void run() throws IOException;
  }

  /** Runs on the helper thread. */
  private void encode(Step step) {
    if (cancelled || failure != null) {
      return;
    }
    try {
      step.run();
    } catch (IOException | RuntimeException | Error e) {
      failure = e;
      out.abort();
    }
  }

  private void items(int database, Object[] items) throws IOException {
    if (database != encodedDatabase) {
      encoder.database(database);
      encodedDatabase = database;
    }
    for (Object item : items) {
      if (item == null) {
        return; // The batch was dropped.
      }
      encoder.item(item);
    }
    KeyDelay.sleep(delayMicros * items.length, () -> cancelled || failure != null);
    written.addAndGet(items.length);
  }

  /**
   * Continues the scan for about {@code budgetNanos}.
   *
   * @return whether the snapshot has completed, failed or been cancelled
   */
  boolean step(long budgetNanos) {
    if (failure != null && scanIndex < databases.size()) {
      release();
    }
    long end = clock.nanos() + budgetNanos;
    while (scanIndex < databases.size() && pending.get() < MAX_PENDING_BATCHES) {
      if (databases.get(scanIndex).keys().advanceSnapshot(1)) {
        collectors[scanIndex].submitBatch();
        scanIndex++;
        if (scanIndex == databases.size()) {
          end();
        }
      }
      if (clock.nanos() >= end) {
        break;
      }
    }
    return finished;
  }

  /** Releases the key tables after the snapshot has ended. */
  void close() {
    databases.forEach(cut -> cut.keys().endSnapshot());
  }

  private void end() {
    helper.execute(() -> {
      encode(() -> {
        encoder.end();
        out.prepare();
        finish();
      });
      finished = true;
    });
  }

  /** A cancelled snapshot must not replace a file that was written since. */
  private void finish() throws IOException {
    synchronized (completionLock) {
      if (!cancelled && failure == null) {
        out.finish();
      }
    }
  }

  /** Cancels the snapshot unless it is complete. The output is aborted asynchronously. */
  void cancel() {
    synchronized (completionLock) {
      cancelled = true;
    }
    release();
  }

  /** Fails the snapshot if items wait to be written, which frees their old values. */
  boolean abandon() {
    synchronized (completionLock) {
      if (batches.isEmpty() || failure != null) {
        return false;
      }
      failure = new SnapshotAbandonedException();
    }
    release();
    return true;
  }

  private void release() {
    batches.forEach(batch -> Arrays.fill(batch, null));
    batches.clear();
    for (Collector collector : collectors) {
      Arrays.fill(collector.batch, null);
    }
    close();
    scanIndex = databases.size();
    helper.execute(() -> {
      out.abort();
      finished = true;
    });
  }

  /** The cause of the failure, or null. */
  @Nullable Throwable failure() {
    return failure;
  }

  long written() {
    return written.get();
  }

  long total() {
    return databases.stream().mapToLong(SnapshotDatabase::size).sum();
  }
}
