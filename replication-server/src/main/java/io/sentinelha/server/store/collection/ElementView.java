package io.sentinelha.server.store.collection;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.DecimalLongs;
import io.sentinelha.resp.Slice;
import java.util.Arrays;

/**
 * A reusable view of one collection element: a range of the collection's array, or the digits of an
 * integer. It is valid until it is filled again or the collection changes.
 */
public final class ElementView {
  private static final byte[] EMPTY = new byte[0];

  private byte[] array = EMPTY;
  private int start;
  private int length;

  /** The buffer for an integer's digits, allocated on first use. */
  private byte[] digits = EMPTY;

  void set(byte[] inArray, int from, int size) {
    array = inArray;
    start = from;
    length = size;
  }

  void set(long number) {
    if (digits.length == 0) {
      digits = new byte[DecimalLongs.MAX_LENGTH];
    }
    array = digits;
    start = DecimalLongs.writeBefore(digits, digits.length, number);
    length = digits.length - start;
  }

  /** The backing array; do not modify. */
  public byte[] array() {
    return array;
  }

  public int start() {
    return start;
  }

  public int length() {
    return length;
  }

  public Slice slice() {
    return new Slice(array, start, length);
  }

  public byte[] toArray() {
    return Allocations.copyOfRange(array, start, start + length);
  }

  public boolean sameAs(byte[] other, int from, int size) {
    return size == length && Arrays.equals(array, start, start + length, other, from, from + size);
  }

  @Override
  public String toString() {
    return slice().toString();
  }
}
