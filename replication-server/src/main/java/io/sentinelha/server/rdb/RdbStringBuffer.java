package io.sentinelha.server.rdb;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import java.util.function.IntFunction;

/** A reusable buffer for a string read from an RDB file; valid until the next read into it. */
final class RdbStringBuffer {

  private final byte[] reused;
  private byte[] array;
  private int length;

  /** Strings of up to this size need no allocation. */
  RdbStringBuffer(int reusedBytes) {
    reused = new byte[reusedBytes];
    array = reused;
  }

  Slice slice() {
    return new Slice(array, 0, length);
  }

  /** Sets the length and returns an array to fill with that many bytes. */
  byte[] reserve(int size) {
    array = size <= reused.length ? reused : Allocations.bytes(size);
    length = size;
    return array;
  }

  /** Makes a string item of the content. A long string is not copied. */
  @SuppressWarnings("ReferenceEquality") // The reused array must not escape.
  Object toItem(RdbStringBuffer key, long expireAt, IntFunction<byte[]> records) {
    return array == reused
        ? Items.string(key.array, 0, key.length, array, 0, length, expireAt, false, records)
        : Items.adoptString(key.slice(), array, expireAt, false);
  }

  /** The content in an array of its length. A long string is not copied. */
  @SuppressWarnings("ReferenceEquality") // The reused array must not escape.
  byte[] toArray(IntFunction<byte[]> arrays) {
    if (array != reused) {
      return array;
    }
    byte[] copy = arrays.apply(length);
    System.arraycopy(array, 0, copy, 0, length);
    return copy;
  }

  /** Adopts the array as the content, without copying. */
  void set(byte[] whole) {
    array = whole;
    length = whole.length;
  }
}
