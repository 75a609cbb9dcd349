package io.sentinelha.core.state;

import io.sentinelha.core.engine.DurableState;
import java.io.IOException;

/** Stores a supervisor's durable state: epochs, votes and the monitored topology. */
@FunctionalInterface
public interface StateStore {

  /**
   * Saves the state so that it survives a host crash. On failure the previous state stays intact.
   *
   * @throws IOException with the file, the cause and a remedy
   */
  void save(DurableState state) throws IOException;

  /** Reserves or releases disk space for future saves, on a best-effort basis. */
  default void reserveSpace(boolean on) {}
}
