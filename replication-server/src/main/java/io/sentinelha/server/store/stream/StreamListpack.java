package io.sentinelha.server.store.stream;

import static io.sentinelha.server.store.packed.LittleEndian.INTS;
import static io.sentinelha.server.store.packed.LittleEndian.SHORTS;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.packed.ListpackEntry;
import java.nio.charset.StandardCharsets;

/**
 * The listpack of a stream node, kept in RDB format: total size (4 bytes), element count (2 bytes,
 * 65535 if unknown), elements ({@link ListpackEntry}), 0xFF.
 */
final class StreamListpack {

  static final int HEADER = ListpackEntry.HEADER;

  /** Spare bytes for an entry's trailing count, so that appending it does not copy a long value. */
  private static final int TAIL = 16;

  private byte[] bytes;

  /** Includes the header and the terminator. */
  private int length;

  StreamListpack(int capacity) {
    bytes = Allocations.bytes(Math.max(capacity, HEADER + 1));
    bytes[HEADER] = ListpackEntry.END;
    length = HEADER + 1;
    INTS.set(bytes, 0, length);
  }

  /** Wraps an existing listpack without validation. */
  StreamListpack(byte[] bytes) {
    this.bytes = bytes;
    this.length = bytes.length;
  }

  byte[] array() {
    return bytes;
  }

  int length() {
    return length;
  }

  byte[] toArray() {
    return Allocations.copyOf(bytes, length);
  }

  int capacity() {
    return bytes.length;
  }

  /** Releases spare capacity if enough is unused to justify a copy. */
  void shrink() {
    if (bytes.length - length > length / 32) {
      bytes = toArray();
    }
  }

  boolean isEnd(int at) {
    return bytes[at] == ListpackEntry.END;
  }

  int next(int at) {
    return ListpackEntry.next(bytes, at);
  }

  /** The offset after this many elements. */
  int skip(int from, long elements) {
    int at = from;
    for (long left = elements; left > 0; left--) {
      at = next(at);
    }
    return at;
  }

  /** The offset of the element before this offset. */
  int previous(int at) {
    return ListpackEntry.previous(bytes, at);
  }

  boolean isNumber(int at) {
    return ListpackEntry.isNumber(bytes, at);
  }

  long number(int at) {
    if (!isNumber(at)) {
      throw new IllegalStateException("no number in a listpack at " + at);
    }
    return ListpackEntry.number(bytes, at);
  }

  Slice text(int at) {
    if (isNumber(at)) {
      return Slice.of(Long.toString(number(at)).getBytes(StandardCharsets.ISO_8859_1));
    }
    return new Slice(
        bytes, ListpackEntry.textStart(bytes, at), ListpackEntry.textLength(bytes, at));
  }

  void append(long number) {
    int at = open(ListpackEntry.size(number));
    ListpackEntry.write(bytes, at, number);
  }

  void append(Slice text) {
    int at = open(ListpackEntry.size(text.array(), text.start(), text.length()));
    ListpackEntry.write(bytes, at, text.array(), text.start(), text.length());
  }

  /** Replaces an integer element. Later elements may move. */
  void replace(int at, long number) {
    int before = next(at) - at;
    int after = ListpackEntry.size(number);
    if (after != before) {
      reserve(after - before);
      System.arraycopy(bytes, at + before, bytes, at + after, length - at - before);
      length += after - before;
      INTS.set(bytes, 0, length);
    }
    ListpackEntry.write(bytes, at, number);
  }

  /** Reserves space for an element at the end; returns its offset. */
  private int open(int size) {
    reserve(size);
    int at = length - 1;
    length += size;
    INTS.set(bytes, 0, length);
    bytes[length - 1] = ListpackEntry.END;
    int count = (short) SHORTS.get(bytes, 4) & 0xffff;
    if (count != ListpackEntry.COUNT_UNKNOWN) {
      SHORTS.set(bytes, 4, (short) (count + 1));
    }
    return at;
  }

  private void reserve(int more) {
    if (length + more > bytes.length) {
      bytes =
          Allocations.copyOf(
              bytes, Math.max(length + more + TAIL, bytes.length + (bytes.length >> 1)));
    }
  }
}
