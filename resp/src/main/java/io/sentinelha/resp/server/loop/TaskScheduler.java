package io.sentinelha.resp.server.loop;

/** Runs delayed tasks on the server's thread. */
@FunctionalInterface
public interface TaskScheduler {

  /** A task that has not run yet. */
  @FunctionalInterface
  interface Scheduled {
    void cancel();
  }

  Scheduled after(long millis, Runnable task);
}
