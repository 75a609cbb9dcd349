package io.sentinelha.core.state;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.resp.file.WriterThreads;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the engine's durable state on a dedicated thread. Only the newest pending request is kept,
 * because each request contains the whole state. A second thread compacts the store.
 */
public final class StateSaver implements AutoCloseable {

  /** Notified after every save. Must not block or throw. */
  public interface Observer {
    Observer NONE = (ok, nanos) -> {};

    /** Reports the outcome and duration of a save. */
    void onSave(boolean ok, long nanos);
  }

  private static final Logger LOG = LoggerFactory.getLogger(StateSaver.class);

  /** Long enough for the failover whose first vote made the compaction due. */
  private static final long COMPACTION_DELAY_MILLIS = 500;

  private final StateStore store;
  private final Consumer<Event> outcomes;
  private final Observer observer;
  private final Thread thread;
  private final Thread compactor;

  private Effect.@Nullable Save pending;
  private boolean isCompactionDue;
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
    this.compactor = new Thread(this::compact, "state-compactor");
  }

  public void start() {
    thread.start();
  }

  public synchronized void save(Effect.Save request) {
    boolean isRequested = request.isRequested() || (pending != null && pending.isRequested());
    pending = new Effect.Save(request.version(), request.state(), isRequested);
    notifyAll();
  }

  private void run() {
    store.open();
    compactor.start();
    try {
      for (Effect.Save request = next(); request != null; request = next()) {
        persist(request);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is shutting down.
    }
    WriterThreads.awaitEnd(compactor);
    store.close();
  }

  private void compact() {
    boolean isFailing = false;
    try {
      while (awaitCompaction(store.needsCompaction())) {
        isFailing = store.needsCompaction() && !tryCompaction(isFailing);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean tryCompaction(boolean wasFailing) {
    long start = System.nanoTime();
    try {
      store.compact();
      return true;
    } catch (IOException | RuntimeException e) {
      observer.onSave(false, System.nanoTime() - start);
      if (!wasFailing) {
        LOG.warn("the configuration file lacks the latest votes and addresses: {}", e.getMessage());
      }
      return false;
    }
  }

  /** Waits until a compaction is due; returns false when closed. */
  private synchronized boolean awaitCompaction(boolean isNeeded) throws InterruptedException {
    while (!isNeeded && !isCompactionDue && !closed) {
      wait();
    }
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(COMPACTION_DELAY_MILLIS);
    while (!closed && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    isCompactionDue = false;
    return !closed;
  }

  private synchronized void scheduleCompaction() {
    isCompactionDue = true;
    notifyAll();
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
      store.save(request.state(), request.isRequested());
      observer.onSave(true, System.nanoTime() - start);
      outcomes.accept(new Event.Saved(request.version()));
    } catch (IOException | RuntimeException e) { // The thread must survive: votes depend on it.
      observer.onSave(false, System.nanoTime() - start);
      outcomes.accept(new Event.SaveFailed(request.version(), String.valueOf(e.getMessage())));
    }
    scheduleCompaction();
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
