package io.sentinelha.server.lua;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and formats Lua numbers as C's {@code strtod} and {@code printf} do. */
public final class NumberText {

  private static final int LUA_DIGITS = 14;
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(\\d++\\.?+\\d*+|\\.\\d++)(e[+-]?\\d++)?");
  private static final Pattern HEX =
      Pattern.compile("[+-]?0x([\\da-f]++\\.?+[\\da-f]*+|\\.[\\da-f]++)(p[+-]?\\d++)?");

  private NumberText() {}

  /** Returns null if the text is not a number. */
  public static @Nullable Double parse(String spelled) {
    if (isShortInteger(spelled)) {
      return (double) Long.parseLong(spelled);
    }
    String text = withoutBlanks(spelled).toLowerCase(Locale.ROOT);
    if (DECIMAL.matcher(text).matches()) {
      return Double.valueOf(text);
    }
    if (HEX.matcher(text).matches()) {
      return Double.valueOf(text.contains("p") ? text : text + "p0");
    }
    return switch (text) {
      case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
      case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
      case "nan", "+nan", "-nan" -> Double.NaN;
      default -> null;
    };
  }

  /** Most numbers in scripts are counters and timestamps, which need no regular expression. */
  private static boolean isShortInteger(String text) {
    int digits = 0;
    while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
      digits++;
    }
    return digits > 0 && digits == text.length() && digits <= LUA_DIGITS;
  }

  private static String withoutBlanks(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (from < to && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  /** As C's isspace. */
  public static boolean isBlank(int c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  public static String of(double number) {
    boolean isWhole = number == Math.rint(number) && Math.abs(number) < 1e14 && number != 0;
    return isWhole ? Long.toString((long) number) : format(number, 'g', LUA_DIGITS);
  }

  /** The conversion e, f or g. */
  public static String format(double number, char conversion, int precision) {
    String sign = Double.doubleToRawLongBits(number) < 0 ? "-" : "";
    if (!Double.isFinite(number)) {
      return sign + (Double.isNaN(number) ? "nan" : "inf");
    }
    BigDecimal exact = new BigDecimal(Math.abs(number));
    if (conversion == 'f') {
      return sign + exact.setScale(precision, RoundingMode.HALF_EVEN).toPlainString();
    }
    int digits = conversion == 'e' ? precision + 1 : Math.max(1, precision);
    BigDecimal rounded =
        exact.round(new MathContext(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (conversion == 'g' && exponent >= -4 && exponent < digits) {
      return sign + rounded.toPlainString();
    }
    BigDecimal mantissa = rounded.scaleByPowerOfTen(-exponent);
    return sign
        + (conversion == 'e' ? mantissa.setScale(precision, RoundingMode.UNNECESSARY) : mantissa)
            .toPlainString()
        + String.format(Locale.ROOT, "e%+03d", exponent);
  }
}
