package io.sentinelha.server.store.collection;

import static io.sentinelha.server.store.packed.LittleEndian.INTS;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.DecimalLongs;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.packed.ListpackEntry;
import java.util.List;

/**
 * A mutable sequence of strings in one array. Entries use Redis's listpack encoding ({@link
 * ListpackEntry}), so they are saved to and loaded from RDB files without conversion.
 *
 * <p>The array has spare capacity at both ends. An entry's offset is valid until the next change.
 */
final class MutableListpack {

  /** Bytes of the header and the terminator, which exist only in RDB files. */
  static final int FRAME = 7;

  /** Bytes of the object and array headers. */
  static final int OVERHEAD = 48;

  private static final byte[] EMPTY = new byte[0];
  private static final int MIN_SPARE_BYTES = 16;

  private byte[] bytes;
  private int start;
  private int end;
  private int count;

  /** The copy-on-write epoch of the list that may modify this chunk. Used only by lists. */
  int epoch;

  MutableListpack() {
    this(EMPTY, 0, 0, 0);
  }

  /** An empty listpack with preallocated capacity, placed for inserts at the head or the tail. */
  MutableListpack(int spare, boolean atHead) {
    this(Allocations.bytes(spare), atHead ? spare : 0, atHead ? spare : 0, 0);
  }

  private MutableListpack(byte[] bytes, int start, int end, int count) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    this.count = count;
  }

  /** Wraps the entries from an offset to the end of an array, without copying. */
  static MutableListpack over(byte[] bytes, int from, int count) {
    return new MutableListpack(bytes, from, bytes.length, count);
  }

  void copyTo(byte[] into, int at) {
    System.arraycopy(bytes, start, into, at, size());
  }

  MutableListpack copy() {
    return new MutableListpack(Allocations.copyOfRange(bytes, start, end), 0, end - start, count);
  }

  int count() {
    return count;
  }

  /** Bytes of all entries. */
  int size() {
    return end - start;
  }

  int capacity() {
    return bytes.length;
  }

  /** The offset of the first entry; {@link #end()} if there is none. */
  int first() {
    return start;
  }

  /** The offset after the last entry. */
  int end() {
    return end;
  }

  int next(int at) {
    return ListpackEntry.next(bytes, at);
  }

  /** The offset of the entry before this one, which must not be the first. */
  int previous(int at) {
    return ListpackEntry.previous(bytes, at);
  }

  /** The offset of the entry with this index. */
  int at(int index) {
    if (index <= count / 2) {
      int at = start;
      for (int i = 0; i < index; i++) {
        at = next(at);
      }
      return at;
    }
    int at = end;
    for (int i = count; i > index; i--) {
      at = previous(at);
    }
    return at;
  }

  void read(int at, ElementView into) {
    if (ListpackEntry.isNumber(bytes, at)) {
      into.set(ListpackEntry.number(bytes, at));
    } else {
      into.set(bytes, ListpackEntry.textStart(bytes, at), ListpackEntry.textLength(bytes, at));
    }
  }

  /** Searches every {@code step}-th entry; returns {@link #end()} if not found. */
  int find(int step, byte[] text, int textStart, int length) {
    boolean number = DecimalLongs.isNumber(text, textStart, length);
    long value = number ? DecimalLongs.parse(text, textStart, length) : 0;
    int at = start;
    while (at < end) {
      if (ListpackEntry.is(bytes, at, text, textStart, length, number, value)) {
        return at;
      }
      at = next(at);
      for (int i = 1; i < step && at < end; i++) {
        at = next(at);
      }
    }
    return end;
  }

  /** The index of the entry equal to this string, or -1. */
  int indexOf(byte[] text, int textStart, int length) {
    boolean number = DecimalLongs.isNumber(text, textStart, length);
    long value = number ? DecimalLongs.parse(text, textStart, length) : 0;
    int index = 0;
    for (int at = start; at < end; at = next(at)) {
      if (ListpackEntry.is(bytes, at, text, textStart, length, number, value)) {
        return index;
      }
      index++;
    }
    return -1;
  }

  /** Whether the entry at an offset equals this string. */
  boolean is(int at, byte[] text, int textStart, int length) {
    boolean number = DecimalLongs.isNumber(text, textStart, length);
    long value = number ? DecimalLongs.parse(text, textStart, length) : 0;
    return ListpackEntry.is(bytes, at, text, textStart, length, number, value);
  }

  void append(byte[] text, int from, int length) {
    insert(end, text, from, length);
  }

  /** Inserts a string before the entry at an offset. */
  void insert(int at, byte[] text, int from, int length) {
    int size = ListpackEntry.size(text, from, length);
    int offset = resize(at, 0, size);
    ListpackEntry.write(bytes, offset, text, from, length);
    count++;
  }

  void replace(int at, byte[] text, int from, int length) {
    int offset = resize(at, next(at) - at, ListpackEntry.size(text, from, length));
    ListpackEntry.write(bytes, offset, text, from, length);
  }

  /** Removes entries; returns the offset of the following one. */
  int remove(int at, int entries) {
    int following = at;
    for (int i = 0; i < entries; i++) {
      following = next(following);
    }
    count -= entries;
    int offset = resize(at, following - at, 0);
    if (bytes.length > 64 && end - start < bytes.length / 4) {
      offset -= start;
      trim();
    }
    return offset;
  }

  void appendAll(MutableListpack other) {
    int offset = resize(end, 0, other.size());
    System.arraycopy(other.bytes, other.start, bytes, offset, other.size());
    count += other.count;
  }

  /** Splits off and returns the entries from an offset on. */
  MutableListpack cut(int at) {
    int kept = 0;
    for (int i = start; i < at; i = next(i)) {
      kept++;
    }
    MutableListpack tail =
        new MutableListpack(Allocations.copyOfRange(bytes, at, end), 0, end - at, count - kept);
    bytes = Allocations.copyOfRange(bytes, start, at);
    start = 0;
    end = bytes.length;
    count = kept;
    return tail;
  }

  /** Releases spare capacity. */
  void trim() {
    if (bytes.length > end - start) {
      bytes = Allocations.copyOfRange(bytes, start, end);
      end -= start;
      start = 0;
    }
  }

  /**
   * Resizes the range at an offset from {@code before} to {@code after} bytes; returns its offset.
   */
  private int resize(int at, int before, int after) {
    int more = after - before;
    int head = at - start;
    int tail = end - at - before;
    if (more <= 0 || Math.max(start, bytes.length - end) >= more) {
      boolean left = head < tail ? start >= more : bytes.length - end < more;
      if (left) {
        System.arraycopy(bytes, start, bytes, start - more, head);
        start -= more;
        return at - more;
      }
      System.arraycopy(bytes, at + before, bytes, at + after, tail);
      end += more;
      return at;
    }
    int size = end - start + more;
    int spare = Math.max(Math.min(size / 2, 1 << 12), MIN_SPARE_BYTES);
    byte[] grown = Allocations.bytes(size > 1 << 20 ? size : (size + spare + 7) & ~7);
    int newStart = head < tail ? grown.length - size : 0;
    System.arraycopy(bytes, start, grown, newStart, head);
    System.arraycopy(bytes, at + before, grown, newStart + head + after, tail);
    bytes = grown;
    start = newStart;
    end = newStart + size;
    return newStart + head;
  }

  /** The RDB representation, with header and terminator. */
  byte[] encoded() {
    int size = end - start;
    byte[] all = Allocations.bytes(size + FRAME);
    writeHeader(all);
    System.arraycopy(bytes, start, all, ListpackEntry.HEADER, size);
    all[all.length - 1] = ListpackEntry.END;
    return all;
  }

  /** Like {@link #encoded}, in parts that share the entries instead of copying them. */
  List<Slice> encodedParts() {
    byte[] header = Allocations.bytes(ListpackEntry.HEADER);
    writeHeader(header);
    return List.of(
        Slice.of(header),
        new Slice(bytes, start, size()),
        Slice.of(new byte[] {ListpackEntry.END}));
  }

  private void writeHeader(byte[] into) {
    INTS.set(into, 0, size() + FRAME);
    int headerCount = Math.min(count, ListpackEntry.COUNT_UNKNOWN);
    into[4] = (byte) headerCount;
    into[5] = (byte) (headerCount >> 8);
  }

  /**
   * Validates and wraps the RDB representation; throws {@link IllegalArgumentException} if corrupt.
   */
  static MutableListpack decode(byte[] stored) {
    byte[] all = ListpackEntry.withUsualWidths(stored);
    int entries = ListpackEntry.check(all);
    return new MutableListpack(all, ListpackEntry.HEADER, all.length - 1, entries);
  }
}
