package io.sentinelha.server.rdb;

import java.io.IOException;

/**
 * Iterates over a zipmap, written by Redis before 2.6: count (1 byte), alternating fields and
 * values, 0xFF. A value's length is followed by the number of unused bytes after the value.
 */
final class ZipmapCursor extends CompactValueCursor {

  private static final int END = 0xff;
  private static final int LONG_LENGTH = 0xfe;

  private int seen;
  private boolean isValue;

  ZipmapCursor(RdbInput in) throws IOException {
    super("zipmap", in.offset(), in.string());
    if (bytes.length < 2 || u8(bytes.length - 1) != END) {
      throw corrupt("missing terminator");
    }
    at = 1;
  }

  @Override
  boolean next() throws RdbException {
    if (at == bytes.length - 1) {
      int count = u8(0);
      if (isValue || (count < LONG_LENGTH && seen != 2 * count)) {
        throw corrupt(seen / 2 + " fields where " + count + " were announced");
      }
      return false;
    }
    long length = u8(at);
    if (length == LONG_LENGTH) {
      requireBytes(5);
      length = u32(at + 1);
      at += 5;
    } else if (length == END) {
      throw corrupt("unexpected terminator");
    } else {
      at++;
    }
    int unused = 0;
    if (isValue) {
      requireBytes(1);
      unused = u8(at++);
    }
    requireBytes(length + unused);
    setCurrent(at, (int) length);
    at += (int) length + unused;
    isValue = !isValue;
    seen++;
    return true;
  }
}
