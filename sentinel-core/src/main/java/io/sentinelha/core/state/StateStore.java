package io.sentinelha.core.state;

import io.sentinelha.core.engine.DurableState;
import java.io.IOException;

/** Stores a supervisor's durable state: epochs, votes and the monitored topology. */
@FunctionalInterface
public interface StateStore {

  /**
   * Saves the state so that it survives a host crash. On failure the previous state stays intact.
   *
   * @param isRequested see {@link io.sentinelha.core.engine.Effect.Save}
   * @throws IOException with the file, the cause and a remedy
   */
  void save(DurableState state, boolean isRequested) throws IOException;

  /** Prepares the files for quick saves, on a best-effort basis. */
  default void open() {}

  /** Whether saves have left work for {@link #compact}. */
  default boolean needsCompaction() {
    return false;
  }

  /** Does the work that saves have put off. It may run during a save, on another thread. */
  default void compact() throws IOException {}

  default void close() {}
}
