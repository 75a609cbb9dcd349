package io.sentinelha.server.rdb;

import io.sentinelha.resp.DecimalLongs;
import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.codec.FloatParser;

/**
 * A validating cursor over the elements of a compact encoding: listpack, ziplist or zipmap. It
 * throws at the first corrupt element.
 */
abstract class CompactValueCursor {

  /** No real score is longer than this. */
  private static final int MAX_SCORE_LENGTH = 256;

  final byte[] bytes;
  private final String kind;
  private final long offset;
  private final byte[] scratch = new byte[Numbers.MAX_LENGTH];
  int at;

  private boolean isNumber;
  private long number;
  private int start;
  private int length;

  CompactValueCursor(String kind, long offset, byte[] bytes) {
    this.kind = kind;
    this.bytes = bytes;
    this.offset = offset;
  }

  /** Advances to the next element. Returns false after the last. */
  abstract boolean next() throws RdbException;

  /** Advances to the next element, and throws if there is none. */
  final void require() throws RdbException {
    if (!next()) {
      throw corrupt("an element is missing");
    }
  }

  final void setCurrent(long value) {
    isNumber = true;
    number = value;
  }

  final void setCurrent(int from, int count) {
    isNumber = false;
    start = from;
    length = count;
  }

  /** The current element as text; valid until the cursor advances. */
  final Slice text() {
    return isNumber
        ? new Slice(scratch, 0, Numbers.write(scratch, 0, number))
        : new Slice(bytes, start, length);
  }

  final byte[] copy() {
    return text().toArray();
  }

  /** The current element, which must be an integer. */
  final long number() throws RdbException {
    if (isNumber) {
      return number;
    }
    if (!Numbers.isNumber(bytes, start, length)) {
      throw corrupt("expected an integer");
    }
    return DecimalLongs.parse(bytes, start, length);
  }

  /** The current element, which must be a sorted set score. */
  final double score() throws RdbException {
    // The parser copies its input, so the length comes first.
    boolean isTooLong = !isNumber && length > MAX_SCORE_LENGTH;
    double score =
        isTooLong ? Double.NaN : isNumber ? number : FloatParser.parse(bytes, start, length);
    if (Double.isNaN(score)) {
      throw corrupt("a score is not a number");
    }
    return score;
  }

  final RdbException corrupt(String what) {
    return new RdbException(
        "damaged " + kind + ", byte " + at + ": " + what + ", in the value", offset);
  }

  /** Throws unless {@code count} bytes remain before the terminator. */
  final void requireBytes(long count) throws RdbException {
    if (count > bytes.length - 1L - at) {
      throw corrupt("an element extends past the end");
    }
  }

  final int u8(int index) {
    return bytes[index] & 0xff;
  }

  /** Reads a little-endian integer of 1 to 8 bytes. */
  final long signed(int index, int width) {
    long value = bytes[index + width - 1];
    for (int i = width - 2; i >= 0; i--) {
      value = value << 8 | u8(index + i);
    }
    return value;
  }

  final long u32(int index) {
    return signed(index, 4) & 0xffffffffL;
  }
}
