package io.sentinelha.resp;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A pool of byte arrays for requests and replies, which avoids garbage. Use it only on the server's
 * thread.
 */
public final class BufferPool {

  /** Larger arrays are not pooled. */
  public static final int MAX_POOLED_SIZE = 64 << 10;

  /** Smaller arrays are not pooled. */
  private static final int MIN_POOLED_SIZE = 4 << 10;

  /** The powers of two between those sizes. */
  private static final int SIZES = 5;

  /** One free list for each power of two. */
  private final List<ArrayDeque<byte[]>> freeLists = new ArrayList<>();

  private final long bytesPerSize;

  /** The pool keeps at most this many bytes. */
  public BufferPool(long maxBytes) {
    bytesPerSize = maxBytes / SIZES;
    for (int size = MIN_POOLED_SIZE; size <= MAX_POOLED_SIZE; size *= 2) {
      freeLists.add(new ArrayDeque<>());
    }
  }

  /** Returns an array of at least the given length. Its content is undefined. */
  public byte[] acquire(int minLength) {
    if (minLength > MAX_POOLED_SIZE || minLength <= MIN_POOLED_SIZE / 2) {
      return new byte[minLength];
    }
    int size = Math.max(MIN_POOLED_SIZE, Integer.highestOneBit(minLength - 1) << 1);
    byte[] used = of(size).poll();
    return used == null ? new byte[size] : used;
  }

  /** Offers an array to the pool. The caller must not use it afterwards. */
  public void release(byte[] array) {
    int size = array.length;
    if (size >= MIN_POOLED_SIZE && size <= MAX_POOLED_SIZE && Integer.bitCount(size) == 1) {
      ArrayDeque<byte[]> others = of(size);
      if (others.size() < bytesPerSize / size) {
        others.push(array);
      }
    }
  }

  private ArrayDeque<byte[]> of(int size) {
    return freeLists.get(Integer.numberOfTrailingZeros(size / MIN_POOLED_SIZE));
  }
}
