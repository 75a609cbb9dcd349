package io.sentinelha.server.persist.snapshot;

import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.rdb.RdbOutput;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link BackgroundSnapshot} at a time, and schedules its slices on the engine's thread.
 */
public final class SnapshotRunner {

  /** How long one slice of the scan may block commands. */
  private static final long SLICE_NANOS = 400_000;

  private static final long PAUSE_MILLIS = 1;

  /** Is notified on the engine's thread when a snapshot ends. */
  @FunctionalInterface
  public interface Listener {
    /** The failure is null on success. */
    void ended(@Nullable Throwable failure);
  }

  private final DataEngine engine;
  private final Executor helper;
  private @Nullable BackgroundSnapshot active;
  private @Nullable Listener listener;
  private boolean scheduled;
  private boolean wasLastAbandoned;

  public SnapshotRunner(DataEngine engine, Executor helper) {
    this.engine = engine;
    this.helper = helper;
    engine.eviction().beforeRefusal(this::giveWay);
  }

  /** The snapshot after an abandoned one is kept, or a busy master would never complete any. */
  private boolean giveWay() {
    return active != null && !wasLastAbandoned && active.abandon();
  }

  public boolean isActive() {
    return active != null;
  }

  /** Starts a background snapshot of the current data. */
  public void begin(
      Function<RdbOutput.Sink, SnapshotEncoder> encoder, SnapshotOutput out, Listener onEnd) {
    if (active != null) {
      throw new IllegalStateException("a snapshot is in progress");
    }
    active = new BackgroundSnapshot(engine, helper, encoder.apply(out), out);
    listener = onEnd;
    schedule();
  }

  private void schedule() {
    if (!scheduled) { // The step of a cancelled snapshot may still be scheduled.
      scheduled = true;
      engine.scheduler().after(PAUSE_MILLIS, this::step);
    }
  }

  private void step() {
    scheduled = false;
    BackgroundSnapshot running = active;
    if (running == null) {
      return;
    }
    // A replica applies its master's writes without a check.
    if (engine.isReplica() && HeapHeadroom.OF_PROCESS.isExhausted()) {
      running.abandon();
    }
    if (!running.step(SLICE_NANOS)) {
      schedule();
      return;
    }
    Listener current = listener;
    active = null;
    running.close();
    wasLastAbandoned = running.failure() instanceof SnapshotAbandonedException;
    listener = null;
    if (current != null) {
      current.ended(running.failure());
    }
  }

  /** Cancels the running snapshot, if any, without notifying its listener. */
  public void cancel() {
    BackgroundSnapshot running = active;
    if (running != null) {
      active = null;
      listener = null;
      running.cancel();
    }
  }

  /** Writes a snapshot synchronously, which blocks all clients. */
  public void writeNow(Function<RdbOutput.Sink, SnapshotEncoder> encoder, SnapshotOutput output)
      throws IOException {
    boolean done = false;
    try {
      SnapshotEncoder now = encoder.apply(output);
      now.begin();
      for (SnapshotDatabase database : SnapshotDatabase.of(engine.databases())) {
        now.database(database.index());
        database.keys().forEach(now::item);
      }
      now.end();
      output.prepare();
      output.finish();
      done = true;
    } finally {
      if (!done) {
        output.abort();
      }
    }
  }

  /** The number of keys that the running snapshot has written, or 0. */
  public long keysWritten() {
    return active == null ? 0 : active.written();
  }

  /** The number of keys in the running snapshot, or 0. */
  public long keysTotal() {
    return active == null ? 0 : active.total();
  }
}
