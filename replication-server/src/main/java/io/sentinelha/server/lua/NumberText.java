package io.sentinelha.server.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.server.codec.FloatParser;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and formats Lua numbers as C's {@code strtod} and {@code printf} do. */
public final class NumberText {

  private static final int LUA_DIGITS = 14;

  private static final Pattern NAN = Pattern.compile("(?i)[+-]?nan");

  private NumberText() {}

  /** Returns null if the text is not a number. */
  public static @Nullable Double parse(String spelled) {
    String text = withoutBlanks(spelled);
    double number = FloatParser.parse(text.getBytes(ISO_8859_1), 0, text.length());
    return !Double.isNaN(number) || NAN.matcher(text).matches() ? number : null;
  }

  private static String withoutBlanks(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && FloatParser.isSpace(text.charAt(from))) {
      from++;
    }
    while (from < to && FloatParser.isSpace(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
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
