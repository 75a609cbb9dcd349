package io.sentinelha.server.engine;

import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;

/** Postpones a shutdown, for example until the replicas have caught up. */
public interface ShutdownDelay {

  /**
   * Starts waiting, if necessary.
   *
   * @param whenReady runs once when the wait ends, never before this method has returned
   * @return false if there is nothing to wait for
   */
  boolean begin(ShutdownOptions options, Runnable whenReady);

  /** Stops waiting, because the shutdown was aborted or must happen immediately. */
  void cancel();

  /** The longest time that the wait can still take. */
  long millisLeft();
}
