package io.sentinelha.resp.file;

/** Waits for threads that write files. */
public final class WriterThreads {

  private WriterThreads() {}

  /**
   * Waits until the thread has ended, and preserves the caller's interrupt status. There is no
   * timeout, because a late write could replace the newer file of a restarted instance.
   */
  public static void awaitEnd(Thread writer) {
    boolean interrupted = false;
    while (writer.isAlive()) {
      try {
        writer.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
