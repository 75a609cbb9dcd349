package io.sentinelha.server.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import java.util.Locale;

/** Parses floating-point numbers as C's {@code strtod} does. */
public final class FloatParser {

  /** Integers with at most this many digits convert to a double exactly. */
  private static final int EXACT_DIGITS = 15;

  private FloatParser() {}

  /** Throws {@code refusal} on surrounding whitespace, NaN, overflow or underflow. */
  public static double strict(Slice text, CommandError refusal) {
    byte[] bytes = text.array();
    int start = text.start();
    int length = text.length();
    double value = parse(bytes, start, length);
    if (Double.isNaN(value) || isOutOfRange(value, bytes, start, length)) {
      throw refusal;
    }
    return value;
  }

  /** Skips leading whitespace and reads an empty string as 0. Returns NaN for invalid input. */
  public static double lenient(byte[] bytes, int from, int length) {
    int start = from;
    int end = from + length;
    for (int i = from; i < end; i++) {
      if (bytes[i] == 0) {
        end = i; // A C string ends at NUL.
      }
    }
    if (start == end) {
      return 0;
    }
    while (start < end && isSpace(bytes[start])) {
      start++;
    }
    return parse(bytes, start, end - start);
  }

  /** Like {@link #lenient}, but also returns NaN on overflow or underflow. */
  public static double weight(byte[] text) {
    double value = lenient(text, 0, text.length);
    int start = 0;
    while (start < text.length && isSpace(text[start])) {
      start++;
    }
    return isOutOfRange(value, text, start, text.length - start) ? Double.NaN : value;
  }

  private static boolean isOutOfRange(double value, byte[] text, int from, int length) {
    return Double.isInfinite(value)
        ? !isWordInfinity(text, from, length)
        : value == 0 && !isZero(text, from, length);
  }

  /** As C's isspace. */
  public static boolean isSpace(int b) {
    return b == ' ' || (b >= 9 && b <= 13);
  }

  private static boolean isWordInfinity(byte[] bytes, int from, int length) {
    int last = bytes[from + length - 1] | 0x20;
    return last == 'y' || (last == 'f' && !isHex(bytes, from, length));
  }

  private static boolean isZero(byte[] bytes, int from, int length) {
    boolean hex = isHex(bytes, from, length);
    for (int i = from; i < from + length; i++) {
      int c = bytes[i] | 0x20;
      if (c == (hex ? 'p' : 'e')) {
        break;
      }
      if ((c >= '1' && c <= '9') || (hex && c >= 'a' && c <= 'f')) {
        return false;
      }
    }
    return true;
  }

  private static boolean isHex(byte[] bytes, int from, int length) {
    int at = length > 0 && (bytes[from] == '-' || bytes[from] == '+') ? from + 1 : from;
    return at + 1 < from + length && bytes[at] == '0' && (bytes[at + 1] | 0x20) == 'x';
  }

  /** Returns NaN for invalid input, which includes whitespace and an empty text. */
  public static double parse(byte[] bytes, int from, int length) {
    if (length == 0) {
      return Double.NaN;
    }
    int at = from;
    int end = from + length;
    boolean negative = bytes[at] == '-';
    if (negative || bytes[at] == '+') {
      at++;
    }
    if (end - at <= EXACT_DIGITS && end > at) {
      long whole = 0;
      int i = at;
      while (i < end && bytes[i] >= '0' && bytes[i] <= '9') {
        whole = 10 * whole + (bytes[i++] - '0');
      }
      if (i == end) {
        return negative ? -(double) whole : whole;
      }
    }
    String text = new String(bytes, at, end - at, ISO_8859_1).toLowerCase(Locale.ROOT);
    double value = unsigned(text);
    return negative ? -value : value;
  }

  private static double unsigned(String text) {
    if (text.equals("inf") || text.equals("infinity")) {
      return Double.POSITIVE_INFINITY;
    }
    boolean isHex = text.startsWith("0x");
    int base = isHex ? 16 : 10;
    int first = isHex ? 2 : 0;
    int at = digits(text, first, base);
    int count = at - first;
    if (at < text.length() && text.charAt(at) == '.') {
      int end = digits(text, at + 1, base);
      count += end - at - 1;
      at = end;
    }
    if (count == 0 || !isExponent(text, at, isHex ? 'p' : 'e')) {
      return Double.NaN;
    }
    return Double.parseDouble(isHex && at == text.length() ? text + "p0" : text);
  }

  private static int digits(String text, int from, int base) {
    int at = from;
    while (at < text.length() && Character.digit(text.charAt(at), base) >= 0) {
      at++;
    }
    return at;
  }

  /** Whether the rest of the text is empty or a valid exponent. */
  private static boolean isExponent(String text, int from, char letter) {
    if (from == text.length()) {
      return true;
    }
    if (text.charAt(from) != letter) {
      return false;
    }
    int at = from + 1;
    if (at < text.length() && (text.charAt(at) == '-' || text.charAt(at) == '+')) {
      at++;
    }
    return at < text.length() && digits(text, at, 10) == text.length();
  }
}
