package io.sentinelha.server.persist.load;

import io.sentinelha.server.persist.file.SavedReplicationPosition;
import org.jspecify.annotations.Nullable;

/** Receives the outcome of the initial load, on the engine's thread. */
public interface LoadListener {

  LoadListener NONE = new LoadListener() {};

  /** A key was skipped because it has expired. */
  default void expired(int database, byte[] key) {}

  /** Loading is complete. The position is null if the files record none. */
  default void loaded(@Nullable SavedReplicationPosition position) {}

  /** Called instead of {@link #loaded} if there is no data file. */
  default void foundNothing() {}
}
