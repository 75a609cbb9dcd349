package io.sentinelha.server.persist.file;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * A single background thread for blocking or slow tasks, which it runs in order. It starts with its
 * first task.
 *
 * <p>It always has normal priority, because client writes can wait for any helper: a replica
 * confirms nothing until its full sync and the following AOF rewrite are complete, and both queue
 * behind a running BGSAVE. A lower priority would let any busy process stall those writes, and an
 * unprivileged process cannot raise a thread's priority again.
 */
public final class HelperThread implements Executor, AutoCloseable {

  private static final int CLOSE_TIMEOUT_SECONDS = 10;

  private final ExecutorService service;
  private final boolean yields;

  /** Used only by the helper thread. */
  private final CpuYielder yielder = new CpuYielder();

  /**
   * Creates the executor.
   *
   * @param yields whether the tasks are CPU-bound, so that the thread should yield between them
   */
  public HelperThread(String name, boolean yields) {
    this.yields = yields;
    service =
        Executors.newSingleThreadExecutor(task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
  }

  /** Throws {@link RejectedExecutionException} after {@link #close}. */
  @Override
  public void execute(Runnable task) {
    service.execute(yields ? () -> runAndYield(task) : task);
  }

  private void runAndYield(Runnable task) {
    yielder.begin();
    task.run();
    yielder.yieldIfDue();
  }

  /** Waits up to ten seconds for the queued tasks, then interrupts the thread. */
  @Override
  public void close() {
    service.shutdown();
    try {
      if (!service.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        service.shutdownNow();
      }
    } catch (InterruptedException e) {
      service.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
