package io.sentinelha.server.persist.load;

import io.sentinelha.resp.server.CommandServer;
import java.io.IOException;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Loads a sequence of files, either in time slices between client requests or all at once. */
public final class LoadSequence {

  /** How long one slice may block clients. */
  private static final long SLICE_NANOS = 5_000_000;

  private static final long IDLE_MILLIS = 1;

  /** Opens one file when its turn comes. */
  public interface Source {
    IncrementalFileLoader open() throws IOException;
  }

  private final CommandServer server;
  private final Deque<Source> sources;

  private @Nullable IncrementalFileLoader stage;
  private boolean isCancelled;

  /** Takes the sources from the head of the queue. Opening one may put another at the head. */
  public LoadSequence(CommandServer server, Deque<Source> sources) {
    this.server = server;
    this.sources = sources;
  }

  /** Loads for one time slice, and schedules the next. {@code onEnd} gets null on success. */
  public void slice(Consumer<@Nullable IOException> onEnd) {
    if (isCancelled) {
      return;
    }
    server.updateTime();
    IOException failure = null;
    boolean finished = true;
    long endNanos = server.clock().nanos() + SLICE_NANOS;
    try {
      finished = step(endNanos);
    } catch (IOException e) {
      failure = e;
    } catch (RuntimeException | OutOfMemoryError e) {
      failure = new IOException(e);
    }
    if (finished) {
      cancel();
      onEnd.accept(failure);
    } else {
      boolean waitsForReader = server.clock().nanos() < endNanos;
      server.scheduler().after(waitsForReader ? IDLE_MILLIS : 0, () -> slice(onEnd));
    }
  }

  /** Loads everything synchronously. */
  public void runNow() throws IOException {
    try {
      while (!step(Long.MAX_VALUE)) {
        Thread.onSpinWait(); // The helper thread has not decoded the next batch yet.
      }
    } catch (IOException e) {
      cancel();
      throw e;
    }
  }

  /** Ends the load without calling its listener. */
  public void cancel() {
    isCancelled = true;
    if (stage != null) {
      stage.cancel();
    }
  }

  /** Returns whether all files are loaded. */
  private boolean step(long endNanos) throws IOException {
    while (true) {
      if (stage == null) {
        if (sources.isEmpty()) {
          return true;
        }
        stage = sources.remove().open();
      }
      if (!stage.step(endNanos)) {
        return false;
      }
      stage = null;
    }
  }
}
