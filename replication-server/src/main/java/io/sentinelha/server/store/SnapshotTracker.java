package io.sentinelha.server.store;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which slots a running snapshot has emitted, so that each item is emitted exactly once:
 * when the scan reaches it or before its first change.
 */
final class SnapshotTracker {
  /** Null when no snapshot is running. */
  private @Nullable LongConsumer sink;

  /** Numbers the snapshots, so that starting one need not reset every segment. */
  private int number;

  void begin(LongConsumer addresses) {
    if (sink != null) {
      throw new IllegalStateException("a snapshot is already in progress");
    }
    number++;
    sink = addresses;
  }

  boolean isRunning() {
    return sink != null;
  }

  void end() {
    sink = null;
  }

  /** Call before a slot changes. A free slot is marked too, so the snapshot skips its new item. */
  void touch(KeyTableSegment segment, int slot) {
    LongConsumer to = sink;
    if (to != null && segment.markEmitted(number, slot) && segment.isTaken(slot)) {
      to.accept(segment.address(slot));
    }
  }

  /** Carries the mark over when an item moves to another segment. */
  void moved(KeyTableSegment from, int fromSlot, KeyTableSegment to, int toSlot) {
    if (sink != null && !from.markEmitted(number, fromSlot)) {
      to.markEmitted(number, toSlot);
    }
  }
}
