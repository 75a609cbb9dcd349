package io.sentinelha.server.persist.snapshot;

import io.sentinelha.server.rdb.RdbOutput;
import java.io.IOException;

/**
 * The destination of a snapshot: a file or replica sockets. Called on the encoding thread, which it
 * may block.
 */
public interface SnapshotOutput extends RdbOutput.Sink {

  /** Does the slow part of completion, such as fsync. The snapshot can still be aborted. */
  default void prepare() throws IOException {}

  /** Commits the snapshot, for example by renaming its file. Must be fast. */
  default void finish() throws IOException {}

  /** Discards the output. Also called after the output itself has failed. */
  void abort();
}
