package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Allocations;
import io.sentinelha.server.store.LargeArrays;
import io.sentinelha.server.store.SipHash;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The hash table of a large hash, set or sorted set. It uses extendible hashing: a directory
 * indexed by the leading hash bits points to {@link TableSegment}s, which split when full.
 *
 * <p>Copying starts a new epoch in both tables, and a table clones a segment from an older epoch
 * before it writes to it. The clone still shares its items and tracks which ones it may overwrite.
 */
final class CollectionTable {

  private static final int ITEM_OVERHEAD = 16;
  private static final int PART_OVERHEAD = 96;

  /** A hash and a reference, which ZGC does not compress. */
  private static final long SLOT_BYTES = Integer.BYTES + Long.BYTES;

  private static final int TRIES = 64;

  /** Sibling segments with fewer items in total are merged. */
  private static final int SPARSE = TableSegment.MAX_SLOTS / 4;

  /** With this many items on average, nearly every segment has been split. */
  private static final int OVERFULL = TableSegment.MAX_SLOTS / 8 * 7;

  /** An expected size comes from an untrusted file, so it reserves 1.6 MB at most. */
  private static final int MAX_PRESIZE_DEPTH = 8;

  private final ItemLayout layout;
  private final SipHash seed;
  private TableSegment[] directory;
  private int depth;
  private int epoch;
  private boolean sharesDirectory;
  private int size;
  private int largestItem;

  /** Approximate bytes of all items and segments. */
  private long bytes;

  CollectionTable(ItemLayout layout, SipHash seed) {
    this(layout, seed, 0);
  }

  /** Starts with the segments that this many items would certainly split the table into. */
  CollectionTable(ItemLayout layout, SipHash seed, long expectedItems) {
    this.layout = layout;
    this.seed = seed;
    while (depth < MAX_PRESIZE_DEPTH && (long) OVERFULL << depth <= expectedItems) {
      depth++;
    }
    directory = new TableSegment[1 << depth];
    int slots = depth == 0 ? TableSegment.MIN_SLOTS : TableSegment.MAX_SLOTS;
    for (int i = 0; i < directory.length; i++) {
      directory[i] = new TableSegment(depth, 0, slots);
      Allocations.count(memory(directory[i]));
      bytes += memory(directory[i]);
    }
  }

  private CollectionTable(CollectionTable other) {
    layout = other.layout;
    seed = other.seed;
    directory = other.directory;
    depth = other.depth;
    epoch = other.epoch;
    sharesDirectory = true;
    size = other.size;
    largestItem = other.largestItem;
    bytes = other.bytes;
  }

  /** A copy-on-write copy, made in constant time. */
  CollectionTable twin() {
    epoch++;
    sharesDirectory = true;
    return new CollectionTable(this);
  }

  int size() {
    return size;
  }

  int largestItem() {
    return largestItem;
  }

  long memory() {
    return bytes + 4L * directory.length;
  }

  private static long memory(TableSegment part) {
    return PART_OVERHEAD + SLOT_BYTES * part.slots() + part.slots() / 8;
  }

  private static long memory(byte[] item) {
    return (ITEM_OVERHEAD + LargeArrays.padded(item.length) + 7L) & ~7L;
  }

  private int hash(byte[] key, int from, int length) {
    return (int) (seed.hash(key, from, length) >>> 32);
  }

  private int index(int hash) {
    return (int) ((hash & 0xffffffffL) >>> (32 - depth));
  }

  byte @Nullable [] find(byte[] key, int from, int length) {
    int hash = hash(key, from, length);
    TableSegment part = directory[index(hash)];
    int slot = part.find(layout, hash, key, from, length);
    return slot == TableSegment.NONE ? null : part.items[slot];
  }

  /** Stores an item and returns the one it replaced, if any. */
  byte @Nullable [] put(byte[] item) {
    int start = layout.keyStart(item);
    int length = layout.keyLength(item);
    int hash = hash(item, start, length);
    TableSegment part = writable(hash);
    int slot = part.find(layout, hash, item, start, length);
    if (slot == TableSegment.NONE) {
      add(part, hash, item);
      return null;
    }
    return replace(part, slot, item);
  }

  /** Stores an item if its key is new. Otherwise returns the item that has the key. */
  byte @Nullable [] putIfAbsent(byte[] item) {
    int start = layout.keyStart(item);
    int length = layout.keyLength(item);
    int hash = hash(item, start, length);
    TableSegment part = directory[index(hash)];
    int slot = part.find(layout, hash, item, start, length);
    if (slot != TableSegment.NONE) {
      return part.items[slot];
    }
    add(writable(hash), hash, item);
    return null;
  }

  /**
   * Sets a field, in place if the old value has the same length and is not shared.
   *
   * @return whether the field is new
   */
  boolean putPair(
      byte[] key, int keyFrom, int keyLength, byte[] value, int valueFrom, int valueLength) {
    int hash = hash(key, keyFrom, keyLength);
    TableSegment part = writable(hash);
    int slot = part.find(layout, hash, key, keyFrom, keyLength);
    byte[] old = slot == TableSegment.NONE ? null : part.items[slot];
    if (old != null && part.isExclusive(slot)) {
      int start = ItemLayout.valueStart(old);
      if (old.length - start == valueLength) {
        System.arraycopy(value, valueFrom, old, start, valueLength);
        return false;
      }
    }
    byte[] item = ItemLayout.pair(key, keyFrom, keyLength, value, valueFrom, valueLength);
    if (old == null) {
      add(part, hash, item);
      return true;
    }
    replace(part, slot, item);
    return false;
  }

  private void add(TableSegment found, int hash, byte[] item) {
    TableSegment part = found;
    while (part.isFull()) {
      grow(part, hash);
      part = directory[index(hash)];
    }
    part.add(hash, item, true);
    largestItem = Math.max(largestItem, item.length);
    bytes += memory(item);
    size++;
  }

  private byte @Nullable [] replace(TableSegment part, int slot, byte[] item) {
    byte[] old = part.items[slot];
    part.replace(slot, item);
    largestItem = Math.max(largestItem, item.length);
    bytes += memory(item) - (old == null ? 0 : memory(old));
    return old;
  }

  /** Removes the item with this key and returns it. */
  byte @Nullable [] remove(byte[] key, int from, int length) {
    int hash = hash(key, from, length);
    TableSegment part = directory[index(hash)];
    int slot = part.find(layout, hash, key, from, length);
    if (slot == TableSegment.NONE) {
      return null;
    }
    part = writable(hash);
    byte[] item = part.items[slot];
    part.remove(slot);
    size--;
    bytes -= item == null ? 0 : memory(item);
    if (part.size < part.slots() / 8) {
      shrink(part, hash);
    }
    return item;
  }

  // --- Segments ---

  /** Returns the segment of a hash for writing, copied if it is shared. */
  private TableSegment writable(int hash) {
    TableSegment part = directory[index(hash)];
    if (part.epoch != epoch) {
      Allocations.count(memory(part));
      TableSegment copy = part.copy(epoch);
      link(copy, hash);
      return copy;
    }
    return part;
  }

  /** Points the directory entries of a hash at a segment. */
  private void link(TableSegment part, int hash) {
    if (sharesDirectory) {
      directory = directory.clone();
      sharesDirectory = false;
    }
    int span = 1 << (depth - part.depth);
    int first = index(hash) & -span;
    Arrays.fill(directory, first, first + span, part);
  }

  private void grow(TableSegment part, int hash) {
    bytes -= memory(part);
    if (part.slots() < TableSegment.MAX_SLOTS) {
      part.resize(2 * part.slots());
      bytes += memory(part);
      return;
    }
    if (part.depth == depth) {
      doubleDirectory();
    }
    TableSegment low = new TableSegment(part.depth + 1, epoch, TableSegment.MAX_SLOTS);
    TableSegment high = new TableSegment(part.depth + 1, epoch, TableSegment.MAX_SLOTS);
    for (int i = 0; i < part.items.length; i++) {
      byte[] item = part.items[i];
      if (item != null) {
        ((part.hashes[i] << part.depth) < 0 ? high : low).add(part, i, item);
      }
    }
    bytes += memory(low) + memory(high);
    int bit = Integer.MIN_VALUE >>> part.depth;
    link(low, hash & ~bit);
    link(high, hash | bit);
  }

  private void doubleDirectory() {
    if (depth == 31) {
      throw new IllegalStateException("the hash table cannot grow beyond " + size + " items");
    }
    TableSegment[] doubled = new TableSegment[2 * directory.length];
    for (int i = 0; i < doubled.length; i++) {
      doubled[i] = directory[i >>> 1];
    }
    directory = doubled;
    sharesDirectory = false;
    depth++;
  }

  private void shrink(TableSegment part, int hash) {
    bytes -= memory(part);
    if (part.slots() > TableSegment.MIN_SLOTS) {
      part.resize(part.slots() / 2);
    }
    bytes += memory(part);
    if (part.depth == 0) {
      return;
    }
    int bit = Integer.MIN_VALUE >>> (part.depth - 1);
    TableSegment twin = directory[index(hash ^ bit)];
    if (twin.depth != part.depth || twin.size + part.size >= SPARSE) {
      return;
    }
    TableSegment both = new TableSegment(part.depth - 1, epoch, TableSegment.MAX_SLOTS / 2);
    for (TableSegment half : new TableSegment[] {part, twin}) {
      for (int i = 0; i < half.items.length; i++) {
        byte[] item = half.items[i];
        if (item != null) {
          both.add(half, i, item);
        }
      }
    }
    bytes += memory(both) - memory(part) - memory(twin);
    link(both, hash);
  }

  // --- Iteration ---

  /** The first occupied position from this one on, or {@link TableSegment#NONE}. */
  long next(long position) {
    int at = (int) (position >>> 16);
    int slot = (int) (position & 0xffff);
    while (at < directory.length) {
      TableSegment part = directory[at];
      for (; slot < part.items.length; slot++) {
        if (part.items[slot] != null) {
          return ((long) at << 16) | slot;
        }
      }
      at += 1 << (depth - part.depth);
      slot = 0;
    }
    return TableSegment.NONE;
  }

  /** The item at a position that {@link #next} returned. */
  byte[] item(long position) {
    byte[] item = directory[(int) (position >>> 16)].items[(int) (position & 0xffff)];
    if (item == null) {
      throw new IllegalStateException("no item at " + position);
    }
    return item;
  }

  /**
   * Emits items in hash order, so that an item present for the whole scan appears exactly once.
   *
   * @param cursor 0 to start
   * @param count the maximum number of items, exceeded only to keep equal hashes together
   * @return the next cursor; 0 at the end
   */
  long scan(long cursor, long count, Consumer<byte[]> into) {
    long from = cursor;
    long left = count;
    while (from < 1L << 32) {
      TableSegment part = directory[index((int) from)];
      long[] order = new long[part.size];
      int found = 0;
      for (int i = 0; i < part.items.length; i++) {
        long hash = part.hashes[i] & 0xffffffffL;
        if (part.items[i] != null && hash >= from) {
          order[found++] = (hash << 10) | i;
        }
      }
      Arrays.sort(order, 0, found);
      for (int i = 0; i < found; i++) {
        long hash = order[i] >>> 10;
        if (left <= 0 && hash != from - 1) {
          return hash;
        }
        byte[] item = part.items[(int) (order[i] & 0x3ff)];
        if (item != null) {
          into.accept(item);
        }
        from = hash + 1;
        left--;
      }
      long width = (1L << 32) >>> part.depth;
      from = ((from - (found > 0 ? 1 : 0)) & -width) + width;
    }
    return 0;
  }

  /** A uniformly random item. The table must not be empty. */
  byte[] random(RandomGenerator random) {
    int slots = directory.length == 1 ? directory[0].slots() : TableSegment.MAX_SLOTS;
    for (int i = 0; i < TRIES; i++) {
      int at = random.nextInt(directory.length);
      TableSegment part = directory[at];
      // Reject samples to correct for segments that differ in size and in directory entries.
      int slot = random.nextInt(slots);
      int span = 1 << (depth - part.depth);
      if (slot < part.slots() && (at & (span - 1)) == 0) {
        byte[] item = part.items[slot];
        if (item != null) {
          return item;
        }
      }
    }
    return ranked(random.nextInt(size));
  }

  private byte[] ranked(int rank) {
    int left = rank;
    int at = 0;
    while (left >= directory[at].size) {
      left -= directory[at].size;
      at += 1 << (depth - directory[at].depth);
    }
    for (byte[] item : directory[at].items) {
      if (item != null && left-- == 0) {
        return item;
      }
    }
    throw new IllegalStateException("fewer than " + size + " items");
  }
}
