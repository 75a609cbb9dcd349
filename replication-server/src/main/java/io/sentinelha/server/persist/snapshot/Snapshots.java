package io.sentinelha.server.persist.snapshot;

import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.rdb.RdbOutput;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs one {@link Snapshot} at a time, and schedules its slices on the engine's thread. */
public final class Snapshots {

  /** How long one slice of the scan may block commands. */
  private static final long SLICE_NANOS = 400_000;

  private static final long PAUSE_MILLIS = 1;

  /** Is notified on the engine's thread when a snapshot ends. */
  @FunctionalInterface
  public interface Listener {
    /** The failure is null on success. */
    void ended(@Nullable Throwable failure);
  }

  private final Engine engine;
  private final Executor helper;
  private @Nullable Snapshot active;
  private @Nullable Listener listener;
  private boolean scheduled;

  public Snapshots(Engine engine, Executor helper) {
    this.engine = engine;
    this.helper = helper;
  }

  public boolean isActive() {
    return active != null;
  }

  /** Starts a background snapshot of the current data. */
  public void begin(
      Function<RdbOutput.Sink, SnapshotEncoder> encoder, SnapshotOutput out, Listener whenOver) {
    if (active != null) {
      throw new IllegalStateException("a snapshot is in progress");
    }
    active = new Snapshot(engine, helper, encoder.apply(out::write), out);
    listener = whenOver;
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
    Snapshot running = active;
    if (running == null) {
      return;
    }
    if (!running.step(SLICE_NANOS)) {
      schedule();
      return;
    }
    Listener told = listener;
    active = null;
    running.close();
    listener = null;
    if (told != null) {
      told.ended(running.failure());
    }
  }

  /** Cancels the running snapshot, if any, without notifying its listener. */
  public void cancel() {
    Snapshot running = active;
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
      SnapshotEncoder now = encoder.apply(output::write);
      now.begin();
      for (Cut cut : Cut.of(engine)) {
        now.database(cut.index());
        ItemsOf.each(cut.keys(), now::item);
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
    Snapshot running = active;
    return running == null ? 0 : running.written();
  }

  /** The number of keys in the running snapshot, or 0. */
  public long keysTotal() {
    return active == null ? 0 : active.total();
  }
}
