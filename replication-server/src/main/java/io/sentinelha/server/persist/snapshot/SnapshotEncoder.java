package io.sentinelha.server.persist.snapshot;

import java.io.IOException;

/** Serializes the items of a snapshot, in the RDB format or as commands. */
public interface SnapshotEncoder {

  void begin() throws IOException;

  /** The following items belong to this database. */
  void database(int index) throws IOException;

  /** Encodes an item, which does not change during the call. */
  void item(Object item) throws IOException;

  default void end() throws IOException {}
}
