package io.sentinelha.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A view of a range in a byte array. The slice does not own the array and never modifies it. */
@SuppressWarnings("ArrayRecordComponent") // Its purpose is to avoid a copy.
public record Slice(byte[] array, int start, int length) {

  public static Slice of(byte[] array) {
    return new Slice(array, 0, array.length);
  }

  /** A copy of the range. */
  public byte[] toArray() {
    return Allocations.copyOfRange(array, start, start + length);
  }

  public boolean sameAs(Slice other) {
    return Arrays.equals(
        array, start, start + length, other.array, other.start, other.start + other.length);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Slice that && sameAs(that);
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = start; i < start + length; i++) {
      hash = 31 * hash + array[i];
    }
    return hash;
  }

  @Override
  public String toString() {
    return new String(array, start, length, StandardCharsets.ISO_8859_1);
  }
}
