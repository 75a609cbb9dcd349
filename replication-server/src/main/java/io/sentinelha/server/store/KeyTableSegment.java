package io.sentinelha.server.store;

import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A fixed-size part of a {@link BucketTable}: 64 buckets of 16 slots, with linear probing by
 * bucket. Each bucket counts the items that overflowed past it, so a lookup stops at the first
 * bucket with a count of zero and removal needs no tombstones.
 */
final class KeyTableSegment {

  static final int BUCKETS = 64;
  static final int WIDTH = 16;
  static final int SLOTS = BUCKETS * WIDTH;

  /** The maximum load; above it, probe sequences become long. */
  static final int FULL = SLOTS / 8 * 7;

  static final int NONE = -1;

  /** This many leading hash bits are stored, so that a split need not read the keys. */
  static final int KEPT_BITS = 18;

  private static final long KEPT = -1L << (Long.SIZE - KEPT_BITS);
  private static final int ADDRESS_BITS = 40;
  private static final long ADDRESS = (1L << ADDRESS_BITS) - 1;

  private static final long ONES = 0x0101010101010101L;
  private static final long HIGHS = 0x8080808080808080L;

  /** How many of the leading bits of the hash all items here have in common. */
  int depth;

  /** From the top: the leading bits of the hash, the home bucket (6 bits), the address. */
  private final long[] slots = new long[SLOTS];

  /** Seven bits of the hash with the top bit set; 0 for a free slot. */
  private final byte[] tags = new byte[SLOTS];

  private final short[] overflowCounts = new short[BUCKETS];

  /** One bit per slot that the current snapshot has emitted or must skip. */
  private final long[] emitted = new long[SLOTS / 64];

  private int snapshot;

  /** One bit per slot whose item has a TTL; null until there is one. */
  private long @Nullable [] expiring;

  private int expiringCount;

  /** A lower bound for the expiry times in this segment. */
  long nextExpiry = Long.MAX_VALUE;

  int size;

  KeyTableSegment(int depth) {
    this.depth = depth;
  }

  static int home(long hash) {
    return (int) hash & (BUCKETS - 1);
  }

  private static byte tag(long hash) {
    return (byte) (0x80 | ((hash >>> 6) & 0x7f));
  }

  /** The slot of the item with this key, or {@link #NONE}. */
  int find(BucketTable table, long hash, byte[] key, int from, int length) {
    long pattern = (tag(hash) & 0xffL) * ONES;
    int bucket = home(hash);
    for (int i = 0; i < BUCKETS; i++) {
      int base = bucket * WIDTH;
      for (int half = base; half < base + WIDTH; half += 8) {
        long difference = (long) LONGS.get(tags, half) ^ pattern;
        long equal = (difference - ONES) & ~difference & HIGHS;
        while (equal != 0) {
          int slot = half + (Long.numberOfTrailingZeros(equal) >>> 3);
          if (((slots[slot] ^ hash) & KEPT) == 0
              && isTaken(slot)
              && table.matches(address(slot), key, from, length)) {
            return slot;
          }
          equal &= equal - 1;
        }
      }
      if (overflowCounts[bucket] == 0) {
        return NONE;
      }
      bucket = (bucket + 1) & (BUCKETS - 1);
    }
    return NONE;
  }

  /** The slot where the item with this hash probably is, if it is in its home bucket. */
  int likelySlot(long hash) {
    long pattern = (tag(hash) & 0xffL) * ONES;
    int base = home(hash) * WIDTH;
    long low = (long) LONGS.get(tags, base) ^ pattern;
    long equal = (low - ONES) & ~low & HIGHS;
    if (equal != 0) {
      return base + (Long.numberOfTrailingZeros(equal) >>> 3);
    }
    long high = (long) LONGS.get(tags, base + 8) ^ pattern;
    equal = (high - ONES) & ~high & HIGHS;
    return equal == 0 ? base : base + 8 + (Long.numberOfTrailingZeros(equal) >>> 3);
  }

  /** Reads what an insert with this hash changes, to bring it into the CPU cache. */
  long prefetchInsert(long hash) {
    int bucket = home(hash);
    int slot = bucket * WIDTH;
    long[] bits = expiring;
    return tags[slot]
        + slots[slot]
        + slots[slot + WIDTH - 1]
        + overflowCounts[bucket]
        + (bits == null ? 0 : bits[slot >>> 6]);
  }

  /** Finds a free slot for this hash; {@link #occupy} must follow. */
  int findFreeSlot(long hash) {
    int bucket = home(hash);
    for (int i = 0; i < BUCKETS; i++) {
      for (int half = bucket * WIDTH; half < (bucket + 1) * WIDTH; half += 8) {
        long free = ~(long) LONGS.get(tags, half) & HIGHS;
        if (free != 0) {
          return half + (Long.numberOfTrailingZeros(free) >>> 3);
        }
      }
      bucket = (bucket + 1) & (BUCKETS - 1);
    }
    throw new IllegalStateException("no free slot among " + size + " items");
  }

  /** Puts a new item into the slot that {@link #findFreeSlot} found. */
  void occupy(int slot, long address, long hash, long expireAt) {
    for (int b = home(hash); b != slot / WIDTH; b = (b + 1) & (BUCKETS - 1)) {
      overflowCounts[b]++;
    }
    slots[slot] = (hash & KEPT) | (long) home(hash) << ADDRESS_BITS | address;
    tags[slot] = tag(hash);
    size++;
    markExpiry(slot, expireAt);
  }

  void replace(int slot, long address, long expireAt) {
    readdress(slot, address);
    markExpiry(slot, expireAt);
  }

  void remove(int slot, long hash) {
    for (int b = home(hash); b != slot / WIDTH; b = (b + 1) & (BUCKETS - 1)) {
      overflowCounts[b]--;
    }
    tags[slot] = 0;
    size--;
    markExpiry(slot, Items.NEVER);
  }

  private void markExpiry(int slot, long expireAt) {
    long[] bits = expiring;
    if (expireAt == Items.NEVER) {
      if (bits != null && (bits[slot >>> 6] & (1L << slot)) != 0) {
        bits[slot >>> 6] &= ~(1L << slot);
        expiringCount--;
      }
      return;
    }
    if (bits == null) {
      bits = new long[SLOTS / 64];
      expiring = bits;
    }
    if ((bits[slot >>> 6] & (1L << slot)) == 0) {
      bits[slot >>> 6] |= 1L << slot;
      expiringCount++;
    }
    nextExpiry = Math.min(nextExpiry, expireAt);
  }

  int expiringCount() {
    return expiringCount;
  }

  /** The first slot from this one on whose item expires, or {@link #NONE}. */
  int nextExpiring(int slot) {
    long[] bits = expiring;
    for (int word = slot >>> 6; bits != null && word < bits.length; word++) {
      long rest = word == (slot >>> 6) ? bits[word] & (-1L << slot) : bits[word];
      if (rest != 0) {
        return word * 64 + Long.numberOfTrailingZeros(rest);
      }
    }
    return NONE;
  }

  /** The slot of the item with this rank among those with a TTL. */
  int expiringAt(int rank) {
    int left = rank;
    for (int word = 0; expiring != null && word < expiring.length; word++) {
      long bits = expiring[word];
      int here = Long.bitCount(bits);
      if (left >= here) {
        left -= here;
        continue;
      }
      for (; left > 0; left--) {
        bits &= bits - 1;
      }
      return word * 64 + Long.numberOfTrailingZeros(bits);
    }
    throw new IllegalStateException("not more than " + rank + " items expire");
  }

  /** Whether any item overflowed past this bucket. */
  boolean hasOverflow(int bucket) {
    return overflowCounts[bucket] != 0;
  }

  boolean isTaken(int slot) {
    return tags[slot] != 0;
  }

  long address(int slot) {
    return slots[slot] & ADDRESS;
  }

  void readdress(int slot, long address) {
    slots[slot] = (slots[slot] & ~ADDRESS) | address;
  }

  int slotOf(long hash, long address) {
    for (int i = 0; i < SLOTS; i++) {
      int slot = (home(hash) * WIDTH + i) & (SLOTS - 1);
      if (address(slot) == address && isTaken(slot)) {
        return slot;
      }
    }
    throw new IllegalStateException("no key has the address " + address);
  }

  /** The bits of a slot's hash that are kept: the leading ones, the tag and the home. */
  long keptHash(int slot) {
    return (slots[slot] & KEPT) | (tags[slot] & 0x7fL) << 6 | home(slots[slot] >>> ADDRESS_BITS);
  }

  /** A lower bound for the item's expiry time; {@link Items#NEVER} if it has no TTL. */
  long earliestExpiry(int slot) {
    return expiring != null && (expiring[slot >>> 6] & (1L << slot)) != 0
        ? nextExpiry
        : Items.NEVER;
  }

  /** Marks a slot as emitted by a snapshot; returns false if it already was. */
  boolean markEmitted(int number, int slot) {
    if (snapshot != number) {
      snapshot = number;
      Arrays.fill(emitted, 0);
    }
    boolean isNew = (emitted[slot >>> 6] & (1L << slot)) == 0;
    emitted[slot >>> 6] |= 1L << slot;
    return isNew;
  }

  /** Clears the segment for reuse, so that a growing table creates no garbage. */
  KeyTableSegment reset(int newDepth) {
    depth = newDepth;
    size = 0;
    expiring = null;
    expiringCount = 0;
    nextExpiry = Long.MAX_VALUE;
    Arrays.fill(tags, (byte) 0);
    Arrays.fill(overflowCounts, (short) 0);
    Arrays.fill(emitted, 0);
    return this;
  }
}
