package io.sentinelha.server.store.collection;

import static io.sentinelha.server.store.packed.LittleEndian.INTS;
import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

import io.sentinelha.resp.Allocations;
import java.util.Arrays;

/**
 * The byte layouts of the items in a {@link CollectionTable}: set member, scored member or hash
 * field.
 */
enum ItemLayout {
  /** The item is the key. */
  MEMBER,

  /** Eight bytes of score, then the key. */
  SCORED,

  /** The length of the key (one byte, or 255 and four bytes), the key, a value. */
  PAIR;

  static final int SCORE = 8;

  private static final int LONG_KEY = 255;

  int keyStart(byte[] item) {
    return switch (this) {
      case MEMBER -> 0;
      case SCORED -> SCORE;
      case PAIR -> item[0] == (byte) LONG_KEY ? 5 : 1;
    };
  }

  int keyLength(byte[] item) {
    return switch (this) {
      case MEMBER -> item.length;
      case SCORED -> item.length - SCORE;
      case PAIR -> item[0] == (byte) LONG_KEY ? (int) INTS.get(item, 1) : item[0] & 0xff;
    };
  }

  boolean hasKey(byte[] item, byte[] key, int from, int length) {
    int start = keyStart(item);
    return keyLength(item) == length
        && Arrays.equals(item, start, start + length, key, from, from + length);
  }

  static byte[] scored(double score, byte[] key, int from, int length) {
    byte[] item = Allocations.bytes(SCORE + length);
    LONGS.set(item, 0, Double.doubleToRawLongBits(score));
    System.arraycopy(key, from, item, SCORE, length);
    return item;
  }

  static double score(byte[] item) {
    return Double.longBitsToDouble((long) LONGS.get(item, 0));
  }

  static byte[] pair(
      byte[] key, int keyFrom, int keyLength, byte[] value, int valueFrom, int valueLength) {
    int head = keyLength < LONG_KEY ? 1 : 5;
    byte[] item = Allocations.bytes(Math.addExact(head + keyLength, valueLength));
    if (head == 1) {
      item[0] = (byte) keyLength;
    } else {
      item[0] = (byte) LONG_KEY;
      INTS.set(item, 1, keyLength);
    }
    System.arraycopy(key, keyFrom, item, head, keyLength);
    System.arraycopy(value, valueFrom, item, head + keyLength, valueLength);
    return item;
  }

  /** Where the value of a {@link #PAIR} begins. */
  static int valueStart(byte[] pair) {
    return PAIR.keyStart(pair) + PAIR.keyLength(pair);
  }
}
