package io.sentinelha.resp;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A pool of byte arrays for requests and replies, which avoids garbage. Use it only on the server's
 * thread.
 */
public final class Buffers {

  /** Larger arrays are not pooled. */
  public static final int LARGEST = 64 << 10;

  /** Smaller arrays are not pooled. */
  private static final int SMALLEST = 4 << 10;

  /** The maximum number of bytes pooled for each size. */
  private static final int KEPT = 2 << 20;

  /** One free list for each power of two. */
  private final List<ArrayDeque<byte[]>> spare = new ArrayList<>();

  public Buffers() {
    for (int size = SMALLEST; size <= LARGEST; size *= 2) {
      spare.add(new ArrayDeque<>());
    }
  }

  /** Returns an array of at least the given length. Its content is undefined. */
  public byte[] take(int least) {
    if (least > LARGEST || least <= SMALLEST / 2) {
      return new byte[least];
    }
    int size = Math.max(SMALLEST, Integer.highestOneBit(least - 1) << 1);
    byte[] used = of(size).poll();
    return used == null ? new byte[size] : used;
  }

  /** Offers an array to the pool. The caller must not use it afterwards. */
  public void give(byte[] array) {
    int size = array.length;
    if (size >= SMALLEST && size <= LARGEST && Integer.bitCount(size) == 1) {
      ArrayDeque<byte[]> others = of(size);
      if (others.size() < KEPT / size) {
        others.push(array);
      }
    }
  }

  private ArrayDeque<byte[]> of(int size) {
    return spare.get(Integer.numberOfTrailingZeros(size / SMALLEST));
  }
}
