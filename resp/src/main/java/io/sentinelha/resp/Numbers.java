package io.sentinelha.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Converts between 64-bit integers and decimal bytes, as strictly as Redis does. */
public final class Numbers {

  /** Characters of the longest 64-bit number. */
  public static final int MAX_LENGTH = DecimalLongs.MAX_LENGTH;

  /** Digits of {@code Long.MAX_VALUE}. The next power of ten would overflow. */
  private static final int MAX_DIGITS = 19;

  private Numbers() {}

  /**
   * Reads a 64-bit number: an optional minus and digits without leading zeros, nothing else.
   *
   * @param error thrown when it is anything else
   */
  public static long parse(byte[] text, int from, int length, CommandError error) {
    if (!DecimalLongs.isNumber(text, from, length)) {
      throw error;
    }
    return DecimalLongs.parse(text, from, length);
  }

  /** Whether {@link #parse} accepts the text. */
  public static boolean isNumber(byte[] text, int from, int length) {
    return DecimalLongs.isNumber(text, from, length);
  }

  /** How many characters {@link #write} needs. */
  public static int length(long value) {
    if (value == Long.MIN_VALUE) {
      return MAX_LENGTH;
    }
    long size = Math.abs(value);
    int digits = 1;
    for (long bound = 10; digits < MAX_DIGITS && size >= bound; bound *= 10) {
      digits++;
    }
    return value < 0 ? digits + 1 : digits;
  }

  /** Writes a number and returns the index after its last digit. */
  public static int write(byte[] into, int from, long value) {
    if (value >= 0 && value <= 9) {
      into[from] = (byte) ('0' + value);
      return from + 1;
    }
    int end = from + length(value);
    DecimalLongs.writeBefore(into, end, value);
    return end;
  }

  public static byte[] text(long value) {
    return Long.toString(value).getBytes(ISO_8859_1);
  }
}
