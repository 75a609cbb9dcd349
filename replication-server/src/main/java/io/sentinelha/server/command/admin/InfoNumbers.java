package io.sentinelha.server.command.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Numbers;

/** Formats the decimals of INFO. String.format would cost more than the rest of the reply. */
final class InfoNumbers {

  private InfoNumbers() {}

  static String twoDecimals(double value) {
    return fixedPoint(Math.round(value * 100), 2);
  }

  static String hundredths(long value) {
    return fixedPoint(value, 2);
  }

  static String seconds(long micros) {
    return fixedPoint(micros, 6);
  }

  private static String fixedPoint(long value, int decimals) {
    byte[] text = new byte[Numbers.MAX_LENGTH + 1];
    int point = text.length - 1 - decimals;
    int at = text.length;
    for (long rest = value; rest != 0 || at >= point; rest /= 10) {
      if (at - 1 == point) {
        text[--at] = '.';
      }
      text[--at] = (byte) ('0' + Math.abs(rest % 10));
    }
    if (value < 0) {
      text[--at] = '-';
    }
    return new String(text, at, text.length - at, ISO_8859_1);
  }
}
