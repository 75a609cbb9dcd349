package io.sentinelha.server.persist.file;

import java.util.concurrent.locks.LockSupport;

/**
 * Makes a CPU-bound background thread sleep briefly at intervals. Otherwise the OS scheduler may
 * let it finish a time slice of several milliseconds while the event loop waits for the CPU. Not
 * thread-safe.
 */
public final class CpuYielder {
  private static final long SLEEP_NANOS = 20_000;

  /** Work between sleeps. Long, because a sleep takes several times the requested duration. */
  private static final long WORK_NANOS = 400_000;

  private long sinceNanos;
  private long workedNanos;

  /** Marks the start of a period of work. */
  public void begin() {
    sinceNanos = System.nanoTime();
  }

  /** Sleeps briefly if enough work has accumulated since the last sleep. */
  public void yieldIfDue() {
    workedNanos += System.nanoTime() - sinceNanos;
    if (workedNanos >= WORK_NANOS) {
      workedNanos = 0;
      LockSupport.parkNanos(SLEEP_NANOS);
    }
    begin();
  }
}
