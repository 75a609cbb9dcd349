package io.sentinelha.bench.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Gives the measuring thread real-time priority, so that its latencies do not include waiting for a
 * CPU behind the servers. Needs {@code chrt} and the permission to use it.
 */
public final class RealTimePriority {

  private RealTimePriority() {}

  /** Requests real-time priority for the calling thread, and returns whether it was granted. */
  public static boolean request() {
    try {
      Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
      Process asking =
          new ProcessBuilder("chrt", "--fifo", "--pid", "1", String.valueOf(thread))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      return asking.waitFor() == 0;
    } catch (IOException e) {
      return false; // Not Linux, or no such program.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
