package io.sentinelha.server.store;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which slots a running snapshot has emitted, so that each item is emitted exactly once:
 * when the scan reaches it or before its first change.
 */
final class Handover {
  /** Null when no snapshot is running. */
  private @Nullable LongConsumer taker;

  /** Numbers the snapshots, so that starting one need not reset every segment. */
  private int number;

  void begin(LongConsumer addresses) {
    if (taker != null) {
      throw new IllegalStateException("a snapshot is already in progress");
    }
    number++;
    taker = addresses;
  }

  boolean isWalking() {
    return taker != null;
  }

  void end() {
    taker = null;
  }

  /** Call before a slot changes. A free slot is marked too, so the snapshot skips its new item. */
  void touch(Segment segment, int slot) {
    LongConsumer to = taker;
    if (to != null && segment.markHanded(number, slot) && segment.isTaken(slot)) {
      to.accept(segment.address(slot));
    }
  }

  /** Carries the mark over when an item moves to another segment. */
  void moved(Segment from, int fromSlot, Segment to, int toSlot) {
    if (taker != null && !from.markHanded(number, fromSlot)) {
      to.markHanded(number, toSlot);
    }
  }
}
