package io.sentinelha.resp.file;

import java.util.concurrent.TimeUnit;

/**
 * Runs a write on its own thread on request. Requests that arrive before the write starts are
 * merged, so the write must take the newest state. Thread-safe.
 */
public final class BackgroundWriter implements AutoCloseable {

  private final Thread thread;
  private boolean isRequested;
  private long dueNanos;
  private boolean isClosed;

  public BackgroundWriter(String name, Runnable write) {
    this(name, () -> {}, write, () -> {});
  }

  /** The thread runs {@code first} when it starts, and {@code last} before it ends. */
  public BackgroundWriter(String name, Runnable first, Runnable write, Runnable last) {
    Runnable all =
        () -> {
          first.run();
          while (awaitRequest()) {
            write.run();
          }
          last.run();
        };
    thread = new Thread(all, name);
  }

  public void start() {
    thread.start();
  }

  /** Requests a write after a delay, unless one is waiting already or the writer is closed. */
  public synchronized void request(long delayMillis) {
    if (!isRequested && !isClosed) {
      isRequested = true;
      dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
      notifyAll();
    }
  }

  /** Requests a write, and ends the delay of one that is waiting. */
  public synchronized void requestNow() {
    request(0);
    dueNanos = System.nanoTime();
    notifyAll();
  }

  private synchronized boolean awaitRequest() {
    try {
      while (!isRequested && !isClosed) {
        wait();
      }
      while (!isClosed && dueNanos - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, dueNanos - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is shutting down.
      return false;
    }
    boolean wasRequested = isRequested;
    isRequested = false;
    return wasRequested;
  }

  /** Runs a waiting write at once, and waits for it as {@link WriterThreads#awaitEnd} does. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      notifyAll();
    }
    WriterThreads.awaitEnd(thread);
  }
}
