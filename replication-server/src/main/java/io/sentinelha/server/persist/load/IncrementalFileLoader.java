package io.sentinelha.server.persist.load;

import java.io.IOException;

/** Loads one file incrementally. */
public interface IncrementalFileLoader {

  /**
   * Continues loading without blocking.
   *
   * @param endNanos when to stop, on the engine's clock
   * @return whether the file is completely loaded
   */
  boolean step(long endNanos) throws IOException;

  /** Stops loading and releases resources. Also allowed after completion. */
  void cancel();
}
