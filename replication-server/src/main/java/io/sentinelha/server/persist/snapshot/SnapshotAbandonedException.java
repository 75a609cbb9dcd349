package io.sentinelha.server.persist.snapshot;

import java.io.IOException;

/** A snapshot was given up to free the heap. Nothing is wrong with its disk. */
public final class SnapshotAbandonedException extends IOException {

  private static final long serialVersionUID = 1;

  SnapshotAbandonedException() {
    super(
        "the values that were overwritten during the snapshot do not fit in memory;"
            + " give this server more memory or a faster disk");
  }
}
