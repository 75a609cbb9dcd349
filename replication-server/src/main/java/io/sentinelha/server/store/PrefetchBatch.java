package io.sentinelha.server.store;

import java.util.Arrays;

/**
 * Prefetches the memory that a batch of upcoming key lookups will need. One lookup in a large table
 * takes three dependent cache misses; the CPU can overlap those of different keys.
 *
 * <p>This is only a hint: prefetching a wrong key costs a little time and nothing else.
 */
public final class PrefetchBatch {
  /** The CPU does not overlap more memory accesses than this. */
  public static final int CAPACITY = 16;

  /** A table with fewer items fits in the CPU cache. */
  private static final long MIN_TABLE_SIZE = 1 << 14;

  private final int[] starts = new int[CAPACITY];
  private final int[] lengths = new int[CAPACITY];
  private final long[] hashes = new long[CAPACITY];
  private final long[] addresses = new long[CAPACITY];
  private int count;

  /** Keeps the JIT from removing the prefetch reads. */
  private long seen;

  public static boolean isUseful(Keyspace table) {
    return table.size() >= MIN_TABLE_SIZE;
  }

  public boolean isFull() {
    return count == CAPACITY;
  }

  /** Adds a key by its offset. Throws if the batch {@linkplain #isFull is full}. */
  public void add(int start, int length) {
    starts[count] = start;
    lengths[count] = length;
    count++;
  }

  /** Whether the key that was added last is the same as the one before it. */
  public boolean repeatsPreviousKey(byte[] bytes) {
    int last = count - 1;
    return last > 0
        && lengths[last] == lengths[last - 1]
        && Arrays.equals(
            bytes,
            starts[last],
            starts[last] + lengths[last],
            bytes,
            starts[last - 1],
            starts[last - 1] + lengths[last]);
  }

  /** Like {@link #prefetch}, for keys that are about to be inserted. */
  public void prefetchInserts(Keyspace table, byte[] bytes) {
    for (int i = 0; i < count; i++) {
      hashes[i] = table.hash(bytes, starts[i], lengths[i]);
    }
    long sum = seen;
    for (int i = 0; i < count; i++) {
      sum += table.segment(hashes[i]).prefetchInsert(hashes[i]);
    }
    seen = sum;
    count = 0;
  }

  /** Prefetches for the added keys, which lie in {@code bytes}, and clears the batch. */
  public void prefetch(Keyspace table, byte[] bytes) {
    long sum = seen;
    for (int i = 0; i < count; i++) {
      long hash = table.hash(bytes, starts[i], lengths[i]);
      hashes[i] = hash;
      sum += table.segment(hash).size;
    }
    for (int i = 0; i < count; i++) {
      KeyTableSegment segment = table.segment(hashes[i]);
      int slot = segment.likelySlot(hashes[i]);
      addresses[i] = segment.isTaken(slot) ? segment.address(slot) : KeyTableSegment.NONE;
    }
    for (int i = 0; i < count; i++) {
      if (addresses[i] != KeyTableSegment.NONE) {
        sum += table.prefetch(addresses[i]);
      }
    }
    seen = sum;
    count = 0;
  }
}
