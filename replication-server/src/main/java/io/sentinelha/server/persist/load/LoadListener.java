package io.sentinelha.server.persist.load;

import io.sentinelha.server.persist.file.StreamPosition;
import org.jspecify.annotations.Nullable;

/** Is told what was found when the data were loaded at the start. On the engine's thread. */
public interface LoadListener {

  /** Nobody. */
  LoadListener NONE = new LoadListener() {};

  /** A key was left out, because its time is over. */
  default void expired(int database, byte[] key) {}

  /** All was loaded, up to here; null if the data belong to no history. */
  default void loaded(@Nullable StreamPosition position) {}

  /** In the place of {@link #loaded}: there is no file to start with. */
  default void foundNothing() {}
}
