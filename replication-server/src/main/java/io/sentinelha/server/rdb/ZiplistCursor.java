package io.sentinelha.server.rdb;

import java.io.IOException;

/**
 * Iterates over a ziplist, written by Redis before 7.0: length (4 bytes), offset of the last
 * element (4), count (2), elements, 0xFF. An element has the length of its predecessor, an encoding
 * and content.
 */
final class ZiplistCursor extends CompactValueCursor {

  private static final int HEADER = 10;
  private static final int END = 0xff;
  private static final int LONG_LENGTH = 0xfe;
  private static final int UNKNOWN_COUNT = 0xffff;

  private final int count;
  private int seen;
  private int previousLength;
  private int last;

  ZiplistCursor(RdbInput in) throws IOException {
    super("ziplist", in.offset(), in.string());
    if (bytes.length < HEADER + 1 || u32(0) != bytes.length || u8(bytes.length - 1) != END) {
      throw corrupt("wrong length or missing terminator");
    }
    count = (int) signed(8, 2) & 0xffff;
    at = HEADER;
    last = HEADER;
  }

  @Override
  boolean next() throws RdbException {
    if (at == bytes.length - 1) {
      if (count != UNKNOWN_COUNT && seen != count) {
        throw corrupt(seen + " elements where " + count + " were announced");
      }
      if (u32(4) != last) {
        throw corrupt("wrong tail offset");
      }
      return false;
    }
    int begin = at;
    checkPreviousLength();
    requireBytes(1);
    int first = u8(at);
    switch (first >>> 6) {
      case 0 -> text(1, first & 0x3f);
      case 1 -> {
        requireBytes(2);
        text(2, (first & 0x3f) << 8 | u8(at + 1));
      }
      case 2 -> {
        requireBytes(5);
        text(5, Integer.toUnsignedLong(Integer.reverseBytes((int) u32(at + 1))));
      }
      default -> number(first);
    }
    previousLength = at - begin;
    last = begin;
    seen++;
    return true;
  }

  private void checkPreviousLength() throws RdbException {
    long length = u8(at);
    if (length == LONG_LENGTH) {
      requireBytes(5);
      length = u32(at + 1);
      at += 5;
    } else {
      at++;
    }
    if (length != previousLength) {
      throw corrupt("wrong length of the previous element");
    }
  }

  private void text(int head, long length) throws RdbException {
    requireBytes(head + length);
    setCurrent(at + head, (int) length);
    at += head + (int) length;
  }

  private void number(int first) throws RdbException {
    int width =
        switch (first) {
          case 0xc0 -> 2;
          case 0xd0 -> 4;
          case 0xe0 -> 8;
          case 0xf0 -> 3;
          case 0xfe -> 1;
          default -> 0;
        };
    if (width == 0 && (first < 0xf1 || first > 0xfd)) {
      throw corrupt("unknown kind of element: " + first);
    }
    requireBytes(1L + width);
    setCurrent(width == 0 ? first - 0xf1 : signed(at + 1, width));
    at += 1 + width;
  }
}
