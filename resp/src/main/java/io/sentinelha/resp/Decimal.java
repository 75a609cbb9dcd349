package io.sentinelha.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.OptionalLong;

/** Parses decimal integers in Netty buffers. */
final class Decimal {

  private Decimal() {}

  /**
   * Parses a 64-bit integer as strictly as Redis: an optional minus, no plus, no leading zero, no
   * space, no negative zero.
   *
   * @param from index of the first digit or the sign
   * @return empty when it is anything else, or out of range
   */
  static OptionalLong parse(ByteBuf in, int from, int length) {
    if (length > Digits.LONGEST) {
      return OptionalLong.empty();
    }
    byte[] text = ByteBufUtil.getBytes(in, from, length);
    return Digits.isNumber(text, 0, length)
        ? OptionalLong.of(Digits.parse(text, 0, length))
        : OptionalLong.empty();
  }
}
