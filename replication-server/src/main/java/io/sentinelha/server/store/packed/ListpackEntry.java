package io.sentinelha.server.store.packed;

import static io.sentinelha.server.store.packed.LittleEndian.INTS;
import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

import io.sentinelha.resp.DecimalLongs;
import java.util.Arrays;

/**
 * Encodes and decodes one entry of a Redis listpack: an encoding byte, a string or an integer, and
 * a trailing length for backward iteration. Only {@link #check} validates its input.
 */
public final class ListpackEntry {

  /** Bytes of the listpack header: total size and entry count. */
  public static final int HEADER = 6;

  /** The count in the header when there are too many entries to store it. */
  public static final int COUNT_UNKNOWN = 0xffff;

  /** The terminator after the last entry. */
  public static final byte END = (byte) 0xff;

  /** The smallest of the three sizes for which releases differ: see {@link #withUsualWidths}. */
  private static final int SHORTEST_AMBIGUOUS = 16383;

  private ListpackEntry() {}

  /** The offset after the entry. */
  public static int next(byte[] bytes, int at) {
    int size = contentSize(bytes, at);
    return at + size + lengthSize(size);
  }

  /** The offset of the entry that ends at this offset. */
  public static int previous(byte[] bytes, int at) {
    int shift = 0;
    int size = 0;
    int last = at - 1;
    for (int b = bytes[last]; ; b = bytes[--last]) {
      size |= (b & 0x7f) << shift;
      if (b >= 0) {
        return last - size;
      }
      shift += 7;
    }
  }

  public static boolean isNumber(byte[] bytes, int at) {
    return isNumber(bytes[at] & 0xff);
  }

  private static boolean isNumber(int kind) {
    return kind < 0x80 || (kind >= 0xc0 && kind < 0xe0) || kind > 0xf0;
  }

  /** The value of an integer entry. */
  public static long number(byte[] bytes, int at) {
    int kind = bytes[at] & 0xff;
    if (kind < 0x80) {
      return kind;
    }
    if (kind < 0xe0) {
      int high = (kind << 27) >> 19;
      return high | (bytes[at + 1] & 0xff);
    }
    return switch (kind) {
      case 0xf1 -> (bytes[at + 2] << 8) | (bytes[at + 1] & 0xff);
      case 0xf2 -> (bytes[at + 3] << 16) | ((bytes[at + 2] & 0xff) << 8) | (bytes[at + 1] & 0xff);
      case 0xf3 -> (int) INTS.get(bytes, at + 1);
      default -> (long) LONGS.get(bytes, at + 1);
    };
  }

  /** The offset of the bytes of a string entry. */
  public static int textStart(byte[] bytes, int at) {
    int kind = bytes[at] & 0xff;
    return at + (kind < 0xc0 ? 1 : kind < 0xf0 ? 2 : 5);
  }

  /** The length of a string entry. */
  public static int textLength(byte[] bytes, int at) {
    int kind = bytes[at] & 0xff;
    if (kind < 0xc0) {
      return kind & 0x3f;
    }
    if (kind < 0xf0) {
      return ((kind & 0xf) << 8) | (bytes[at + 1] & 0xff);
    }
    return (int) INTS.get(bytes, at + 1);
  }

  /** Whether the entry equals a string. If the string is an integer, pass it as {@code value}. */
  public static boolean is(
      byte[] bytes, int at, byte[] text, int from, int length, boolean isNumber, long value) {
    if (isNumber(bytes, at)) {
      return isNumber && number(bytes, at) == value;
    }
    if (textLength(bytes, at) != length) {
      return false;
    }
    int start = textStart(bytes, at);
    return Arrays.equals(bytes, start, start + length, text, from, from + length);
  }

  /** Bytes of the encoding and the content, without the trailing length. */
  private static int contentSize(byte[] bytes, int at) {
    int kind = bytes[at] & 0xff;
    if (kind < 0x80) {
      return 1;
    }
    if (kind < 0xc0) {
      return 1 + (kind & 0x3f);
    }
    if (kind < 0xe0) {
      return 2;
    }
    if (kind < 0xf0) {
      return 2 + textLength(bytes, at);
    }
    return switch (kind) {
      case 0xf0 -> 5 + textLength(bytes, at);
      case 0xf1 -> 3;
      case 0xf2 -> 4;
      case 0xf3 -> 5;
      default -> 9;
    };
  }

  private static int lengthSize(int size) {
    if (size <= 127) {
      return 1;
    }
    if (size < 16383) {
      return 2;
    }
    if (size < 2097151) {
      return 3;
    }
    return size < 268435455 ? 4 : 5;
  }

  // --- Writing ---

  /** The encoded size of a string. */
  public static int size(byte[] text, int from, int length) {
    if (DecimalLongs.isNumber(text, from, length)) {
      return size(DecimalLongs.parse(text, from, length));
    }
    int size = length + (length < 64 ? 1 : length < 4096 ? 2 : 5);
    return size + lengthSize(size);
  }

  /** The encoded size of an integer. */
  public static int size(long number) {
    int size = numberSize(number);
    return size + lengthSize(size);
  }

  private static int numberSize(long number) {
    if (number >= 0 && number <= 127) {
      return 1;
    }
    if (number >= -4096 && number <= 4095) {
      return 2;
    }
    if (number == (short) number) {
      return 3;
    }
    if (number >= -(1 << 23) && number < 1 << 23) {
      return 4;
    }
    return number == (int) number ? 5 : 9;
  }

  /** Writes a string, encoded as an integer if possible. The caller provides the space. */
  public static void write(byte[] bytes, int at, byte[] text, int from, int length) {
    if (DecimalLongs.isNumber(text, from, length)) {
      write(bytes, at, DecimalLongs.parse(text, from, length));
      return;
    }
    int head;
    if (length < 64) {
      bytes[at] = (byte) (0x80 | length);
      head = 1;
    } else if (length < 4096) {
      bytes[at] = (byte) (0xe0 | (length >> 8));
      bytes[at + 1] = (byte) length;
      head = 2;
    } else {
      bytes[at] = (byte) 0xf0;
      INTS.set(bytes, at + 1, length);
      head = 5;
    }
    System.arraycopy(text, from, bytes, at + head, length);
    writeLength(bytes, at + head + length, head + length);
  }

  /** Writes an integer. The caller provides the space. */
  public static void write(byte[] bytes, int at, long number) {
    int size = numberSize(number);
    switch (size) {
      case 1 -> bytes[at] = (byte) number;
      case 2 -> {
        bytes[at] = (byte) (0xc0 | ((number >> 8) & 0x1f));
        bytes[at + 1] = (byte) number;
      }
      default -> {
        bytes[at] = (byte) (size == 3 ? 0xf1 : size == 4 ? 0xf2 : size == 5 ? 0xf3 : 0xf4);
        for (int i = 1; i < size; i++) {
          bytes[at + i] = (byte) (number >> (8 * (i - 1)));
        }
      }
    }
    writeLength(bytes, at + size, size);
  }

  private static void writeLength(byte[] bytes, int from, int size) {
    int rest = size;
    for (int i = from + lengthSize(size) - 1; i >= from; i--, rest >>>= 7) {
      bytes[i] = (byte) (i == from ? rest : (rest & 0x7f) | 0x80);
    }
  }

  // --- Validation ---

  /**
   * Validates a whole listpack, including header and terminator, and returns its entry count.
   *
   * @throws IllegalArgumentException if it is corrupt
   */
  public static int check(byte[] pack) {
    int end = pack.length - 1;
    if (end < HEADER || (int) INTS.get(pack, 0) != pack.length || pack[end] != END) {
      throw new IllegalArgumentException("its length is wrong or its end is missing");
    }
    int entries = 0;
    for (int at = HEADER; at < end; at = checkedNext(pack, at, end)) {
      entries++;
    }
    int headerCount = (pack[4] & 0xff) | ((pack[5] & 0xff) << 8);
    if (headerCount != COUNT_UNKNOWN && headerCount != entries) {
      throw new IllegalArgumentException(
          entries + " elements where " + headerCount + " were announced");
    }
    return entries;
  }

  private static int checkedNext(byte[] bytes, int at, int limit) {
    int kind = bytes[at] & 0xff;
    if (kind > 0xf4) {
      throw new IllegalArgumentException("unknown kind of element: " + kind);
    }
    // A string's length field must be in bounds before it is read.
    int head = isNumber(kind) ? 1 : textStart(bytes, at) - at;
    long size = Long.MAX_VALUE;
    if (at + head <= limit) {
      int behindKind = contentSize(bytes, at); // Negative for a string of 2^31 bytes or more.
      size = behindKind < head ? Long.MAX_VALUE : behindKind;
    }
    if (size > limit - at || at + size + lengthSize((int) size) > limit) {
      throw new IllegalArgumentException("an element reaches behind the end, at " + at);
    }
    int next = at + (int) size + lengthSize((int) size);
    if (!isLength(bytes, at + (int) size, next, (int) size)) {
      throw new IllegalArgumentException("the length behind an element is wrong, at " + at);
    }
    return next;
  }

  private static boolean isLength(byte[] bytes, int from, int to, int size) {
    int rest = size;
    for (int i = to - 1; i >= from; i--, rest >>>= 7) {
      if (bytes[i] != (byte) (i == from ? rest : (rest & 0x7f) | 0x80)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Valkey 9.1.0 to 9.1.2 write the length behind an entry one byte shorter than all other releases
   * if it has all bits set. This returns the usual form, which is mostly the same array. It leaves
   * damage to {@link #check}.
   */
  public static byte[] withUsualWidths(byte[] pack) {
    byte[] usual = pack;
    for (long at = HEADER; at + SHORTEST_AMBIGUOUS + 2 < usual.length; ) {
      int size = contentSize(usual, (int) at);
      long behind = at + size;
      if (size < 1 || behind >= usual.length) {
        break;
      }
      if (size >= SHORTEST_AMBIGUOUS
          && lengthSize(size) > lengthSize(size - 1)
          && usual[(int) behind] == 0x7f) {
        usual = widened(usual, (int) behind);
      }
      at = behind + lengthSize(size);
    }
    return usual;
  }

  private static byte[] widened(byte[] pack, int lengthAt) {
    byte[] wider = Arrays.copyOf(pack, pack.length + 1);
    System.arraycopy(pack, lengthAt, wider, lengthAt + 1, pack.length - lengthAt);
    wider[lengthAt] = 0;
    wider[lengthAt + 1] = (byte) 0xff;
    INTS.set(wider, 0, (int) INTS.get(pack, 0) + 1);
    return wider;
  }
}
