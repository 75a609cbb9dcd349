package io.sentinelha.server.persist.load;

import io.sentinelha.server.engine.DataEngine;
import java.io.IOException;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Loads a sequence of files, either in time slices between client requests or all at once. */
public final class LoadSequence {

  /** How long one slice may block clients. */
  private static final long SLICE_NANOS = 5_000_000;

  private static final long IDLE_MILLIS = 1;

  /** Is notified once, when loading succeeds or fails. */
  public interface Listener {
    void ended(@Nullable IOException failure);
  }

  /** Opens one file when its turn comes. */
  public interface Source {
    IncrementalFileLoader open() throws IOException;
  }

  private final DataEngine engine;
  private final Deque<Source> sources;
  private final Listener listener;
  private @Nullable IncrementalFileLoader stage;

  /** Takes the sources from the head of the queue. Opening one may put another at the head. */
  public LoadSequence(DataEngine engine, Deque<Source> sources, Listener listener) {
    this.engine = engine;
    this.sources = sources;
    this.listener = listener;
  }

  /** Loads for one time slice, and schedules the next. */
  public void slice() {
    engine.updateTime();
    IOException failure = null;
    boolean finished = true;
    try {
      finished = step(engine.clock().nanos() + SLICE_NANOS);
    } catch (IOException e) {
      failure = e;
    } catch (RuntimeException | OutOfMemoryError e) {
      failure = new IOException(e);
    }
    if (finished) {
      cancel();
      listener.ended(failure);
    } else {
      engine.scheduler().after(IDLE_MILLIS, this::slice);
    }
  }

  /** Loads everything synchronously. */
  public void runNow() {
    IOException failure = null;
    try {
      while (!step(Long.MAX_VALUE)) {
        Thread.onSpinWait(); // The helper thread has not decoded the next batch yet.
      }
    } catch (IOException e) {
      failure = e;
    }
    cancel();
    listener.ended(failure);
  }

  private void cancel() {
    if (stage != null) {
      stage.cancel();
    }
  }

  /** Returns whether all files are loaded. */
  private boolean step(long endNanos) throws IOException {
    while (true) {
      IncrementalFileLoader running = stage;
      if (running == null) {
        if (sources.isEmpty()) {
          return true;
        }
        running = sources.remove().open();
        stage = running;
      }
      if (!running.step(endNanos)) {
        return false;
      }
      stage = null;
    }
  }
}
