package io.sentinelha.server.lua.library;

import io.sentinelha.server.lua.LuaValues;

/** Converts between Lua numbers and big-endian byte strings, for struct and cmsgpack. */
final class BinaryNumbers {

  private BinaryNumbers() {}

  /** Signed or not, whichever fits. */
  static long bits(double number) {
    return number < 0x1p63 ? (long) number : LuaValues.truncate(number - 0x1p63) ^ Long.MIN_VALUE;
  }

  static String write(long bits, int size) {
    StringBuilder bytes = new StringBuilder(size);
    for (int i = size - 1; i >= 0; i--) {
      bytes.append((char) (i < Long.BYTES ? (bits >>> (8 * i)) & 0xff : 0));
    }
    return bytes.toString();
  }

  static long read(String bytes) {
    return bytes.chars().asLongStream().reduce(0, (high, low) -> (high << 8) | low);
  }

  static double signed(String bytes) {
    int unused = 8 * Math.max(0, Long.BYTES - bytes.length());
    return (double) ((read(bytes) << unused) >> unused);
  }

  static double unsigned(String bytes) {
    long bits = read(bytes);
    return bits >= 0 ? (double) bits : Double.parseDouble(Long.toUnsignedString(bits));
  }

  static String writeReal(double number, int size) {
    return write(
        size == Float.BYTES
            ? Float.floatToRawIntBits((float) number)
            : Double.doubleToRawLongBits(number),
        size);
  }

  static double real(String bytes) {
    return bytes.length() == Float.BYTES
        ? Float.intBitsToFloat((int) read(bytes))
        : Double.longBitsToDouble(read(bytes));
  }
}
