package io.sentinelha.server.rdb;

import java.io.IOException;

/** Iterates over a serialized intset: element width (4 bytes), count (4), ascending integers. */
final class IntsetCursor extends CompactValueCursor {

  private static final int HEADER = 8;

  private final int width;
  private long previous;

  IntsetCursor(RdbInput in) throws IOException {
    super("intset", in.offset(), in.string());
    width = bytes.length < HEADER ? 0 : i32(0);
    if ((width != 2 && width != 4 && width != 8) || u32(4) * width != bytes.length - HEADER) {
      throw corrupt("invalid element width or length");
    }
    at = HEADER;
  }

  @Override
  boolean next() throws RdbException {
    if (at == bytes.length) {
      return false;
    }
    long value = width == 2 ? i16(at) : width == 4 ? i32(at) : i64(at);
    if (at > HEADER && value <= previous) {
      throw corrupt("the integers are not in ascending order");
    }
    setCurrent(value);
    previous = value;
    at += width;
    return true;
  }
}
