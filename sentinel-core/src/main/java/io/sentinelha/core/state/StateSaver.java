package io.sentinelha.core.state;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Saves what the engine orders, on a thread of its own. An order that waits is replaced by a later
 * one, which contains it.
 */
public final class StateSaver implements AutoCloseable {

  /** Told about every save. Returns at once; never throws. */
  public interface Observer {
    Observer NONE = (ok, nanos) -> {};

    /**
     * @param nanos how long the save took
     */
    void onSave(boolean ok, long nanos);
  }

  private static final long LONGEST_LAST_SAVE_MILLIS = 500;
  private static final long SHORT_SAVE_NANOS = 30_000_000;
  private static final long LONGEST_REST_NANOS = 150_000_000;

  private final StateStore store;
  private final Consumer<Event> outcomes;
  private final Observer observer;
  private final Thread thread;

  private Effect.@Nullable Save waiting;
  private boolean closed;

  /**
   * @param outcomes takes {@code Saved} and {@code SaveFailed}; must return at once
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

  public synchronized void save(Effect.Save order) {
    waiting = order;
    notifyAll();
  }

  private void run() {
    store.keepRoom(true);
    try {
      for (Effect.Save order = next(); order != null; order = next()) {
        long start = System.nanoTime();
        carryOut(order);
        rest(System.nanoTime() - start);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // Told to stop by whoever stops the process.
    }
    store.keepRoom(false);
  }

  /**
   * Saves that take long leave half of the time to others: what is ordered meanwhile becomes one
   * save, instead of one for each of hundreds of votes.
   */
  private synchronized void rest(long nanos) throws InterruptedException {
    if (nanos < SHORT_SAVE_NANOS) {
      return;
    }
    long end = System.nanoTime() + Math.min(nanos, LONGEST_REST_NANOS);
    while (!closed && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  /** The next order; null when closed and nothing waits. */
  private synchronized Effect.@Nullable Save next() throws InterruptedException {
    while (waiting == null && !closed) {
      wait();
    }
    Effect.Save order = waiting;
    waiting = null;
    return order;
  }

  private void carryOut(Effect.Save order) {
    long start = System.nanoTime();
    try {
      store.save(order.state());
      observer.onSave(true, System.nanoTime() - start);
      outcomes.accept(new Event.Saved(order.version()));
    } catch (IOException | RuntimeException e) { // Without this thread there is never a vote again.
      observer.onSave(false, System.nanoTime() - start);
      outcomes.accept(new Event.SaveFailed(order.version(), String.valueOf(e.getMessage())));
    }
  }

  /** Carries out the order that waits, if any, and ends; gives up after half a second. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    try {
      thread.join(LONGEST_LAST_SAVE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The thread ends with the process.
    }
  }
}
