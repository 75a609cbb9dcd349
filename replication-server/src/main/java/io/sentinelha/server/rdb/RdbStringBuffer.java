package io.sentinelha.server.rdb;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;

/** A reusable buffer for a string read from an RDB file; valid until the next read into it. */
final class RdbStringBuffer {

  /** Large enough for keys and for values that are stored inline. */
  private static final int REUSED_SIZE = 4 << 10;

  private final byte[] reused = new byte[REUSED_SIZE];
  private byte[] array = reused;
  private int length;

  Slice slice() {
    return new Slice(array, 0, length);
  }

  /** Sets the length and returns an array to fill with that many bytes. */
  byte[] reserve(int size) {
    array = size <= REUSED_SIZE ? reused : Allocations.bytes(size);
    length = size;
    return array;
  }

  /** Makes a string item of the content. A long string is not copied. */
  Object toItem(Slice key, long expireAt) {
    return array == reused
        ? Items.string(key, slice(), expireAt, false)
        : Items.adoptString(key, array, expireAt, false);
  }

  /** Adopts the array as the content, without copying. */
  void set(byte[] whole) {
    array = whole;
    length = whole.length;
  }
}
