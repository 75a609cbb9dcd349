package io.sentinelha.server.store.collection;

import org.jspecify.annotations.Nullable;

/**
 * One segment of a {@link CollectionTable}, with linear probing and backward-shift deletion. The
 * high bits of a hash select the segment and the low bits the slot.
 */
final class TableSegment {

  static final int MIN_SLOTS = 16;

  /** A segment with this many slots is split instead of doubled. */
  static final int MAX_SLOTS = 512;

  static final int NONE = -1;

  /** How many of the leading bits of the hash all items here have in common. */
  final int depth;

  /** Only the table with this copy-on-write epoch may modify the segment. */
  final int epoch;

  int[] hashes;
  byte[] @Nullable [] items;

  /** One bit per slot whose item is not shared with a copy of the table. */
  private long[] exclusive;

  int size;

  TableSegment(int depth, int epoch, int slots) {
    this.depth = depth;
    this.epoch = epoch;
    this.hashes = new int[slots];
    this.items = new byte[slots][];
    this.exclusive = new long[(slots + 63) / 64];
  }

  private TableSegment(TableSegment other, int epoch) {
    this.depth = other.depth;
    this.epoch = epoch;
    this.hashes = other.hashes.clone();
    this.items = other.items.clone();
    this.exclusive = new long[other.exclusive.length];
    this.size = other.size;
  }

  TableSegment copy(int newEpoch) {
    return new TableSegment(this, newEpoch);
  }

  int slots() {
    return hashes.length;
  }

  boolean isFull() {
    return size >= slots() / 4 * 3;
  }

  int find(ItemLayout layout, int hash, byte[] key, int from, int length) {
    int mask = hashes.length - 1;
    for (int at = hash & mask; ; at = (at + 1) & mask) {
      byte[] item = items[at];
      if (item == null) {
        return NONE;
      }
      if (hashes[at] == hash && layout.hasKey(item, key, from, length)) {
        return at;
      }
    }
  }

  /** Whether the item is not shared and may be modified in place. */
  boolean isExclusive(int slot) {
    return (exclusive[slot >>> 6] & (1L << slot)) != 0;
  }

  private void exclusive(int slot, boolean isExclusive) {
    if (isExclusive) {
      exclusive[slot >>> 6] |= 1L << slot;
    } else {
      exclusive[slot >>> 6] &= ~(1L << slot);
    }
  }

  void replace(int slot, byte[] item) {
    items[slot] = item;
    exclusive(slot, true);
  }

  /** Adds an item from another segment. */
  void add(TableSegment from, int slot, byte[] item) {
    add(from.hashes[slot], item, from.epoch == epoch && from.isExclusive(slot));
  }

  /** Adds an item with a new key. There must be a free slot. */
  void add(int hash, byte[] item, boolean isExclusive) {
    int mask = hashes.length - 1;
    int at = hash & mask;
    while (items[at] != null) {
      at = (at + 1) & mask;
    }
    hashes[at] = hash;
    items[at] = item;
    exclusive(at, isExclusive);
    size++;
  }

  void remove(int slot) {
    int mask = hashes.length - 1;
    int hole = slot;
    for (int at = (hole + 1) & mask; items[at] != null; at = (at + 1) & mask) {
      int home = hashes[at] & mask;
      if (((at - home) & mask) >= ((at - hole) & mask)) {
        items[hole] = items[at];
        hashes[hole] = hashes[at];
        exclusive(hole, isExclusive(at));
        hole = at;
      }
    }
    items[hole] = null;
    size--;
  }

  void resize(int slots) {
    int[] oldHashes = hashes;
    byte[] @Nullable [] oldItems = items;
    long[] oldMine = exclusive;
    hashes = new int[slots];
    items = new byte[slots][];
    exclusive = new long[(slots + 63) / 64];
    size = 0;
    for (int i = 0; i < oldItems.length; i++) {
      byte[] item = oldItems[i];
      if (item != null) {
        add(oldHashes[i], item, (oldMine[i >>> 6] & (1L << i)) != 0);
      }
    }
  }
}
