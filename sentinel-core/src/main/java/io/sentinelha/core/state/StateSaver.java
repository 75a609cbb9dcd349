package io.sentinelha.core.state;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.resp.file.WriterThreads;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves the engine's durable state on a dedicated thread. Only the newest pending request is kept,
 * because each request contains the whole state.
 */
public final class StateSaver implements AutoCloseable {

  /** Notified after every save. Must not block or throw. */
  public interface Observer {
    Observer NONE = (ok, nanos) -> {};

    /** Reports the outcome and duration of a save. */
    void onSave(boolean ok, long nanos);
  }

  private static final long SHORT_SAVE_NANOS = 30_000_000;
  private static final long MAX_PAUSE_NANOS = 150_000_000;

  /** With fewer masters there is little to batch, and a pause would only delay their failovers. */
  private static final int MANY_MASTERS = 10;

  private final StateStore store;
  private final Consumer<Event> outcomes;
  private final Observer observer;
  private final Thread thread;

  private Effect.@Nullable Save pending;
  private boolean closed;

  /**
   * Creates a saver.
   *
   * @param outcomes receives {@code Saved} and {@code SaveFailed}; must not block
   */
  public StateSaver(StateStore store, Consumer<Event> outcomes, Observer observer) {
    this.store = store;
    this.outcomes = outcomes;
    this.observer = observer;
    this.thread = new Thread(this::run, "state-saver");
  }

  public void start() {
    thread.start();
  }

  public synchronized void save(Effect.Save request) {
    pending = request;
    notifyAll();
  }

  private void run() {
    store.reserveSpace(true);
    try {
      for (Effect.Save request = next(); request != null; request = next()) {
        long start = System.nanoTime();
        persist(request);
        if (request.state().primaries().size() >= MANY_MASTERS) {
          pauseAfterSlowSave(System.nanoTime() - start);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is shutting down.
    }
    store.reserveSpace(false);
  }

  /**
   * After a slow save, pauses for a similar time so that the requests made meanwhile (hundreds of
   * votes in a mass failover) are batched into one save.
   */
  private synchronized void pauseAfterSlowSave(long nanos) throws InterruptedException {
    if (nanos < SHORT_SAVE_NANOS) {
      return;
    }
    long end = System.nanoTime() + Math.min(nanos, MAX_PAUSE_NANOS);
    while (!closed && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  /** Waits for the next request; returns null when closed and none is pending. */
  private synchronized Effect.@Nullable Save next() throws InterruptedException {
    while (pending == null && !closed) {
      wait();
    }
    Effect.Save request = pending;
    pending = null;
    return request;
  }

  private void persist(Effect.Save request) {
    long start = System.nanoTime();
    try {
      store.save(request.state());
      observer.onSave(true, System.nanoTime() - start);
      outcomes.accept(new Event.Saved(request.version()));
    } catch (IOException | RuntimeException e) { // The thread must survive: votes depend on it.
      observer.onSave(false, System.nanoTime() - start);
      outcomes.accept(new Event.SaveFailed(request.version(), String.valueOf(e.getMessage())));
    }
  }

  /** Finishes the pending save, if any, and stops. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    WriterThreads.awaitEnd(thread);
  }
}
