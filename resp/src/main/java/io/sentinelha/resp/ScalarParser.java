package io.sentinelha.resp;

import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the RESP types that occupy a single line, such as simple strings, errors and numbers. */
final class ScalarParser {

  private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]{1,19}");
  private static final Pattern BIG = Pattern.compile("[+-]?[0-9]+");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?[0-9]{1,400}(\\.[0-9]{0,400})?([eE][+-]?[0-9]{1,9})?");

  private ScalarParser() {}

  /**
   * Parses one line.
   *
   * @param line without the type character and the CRLF
   * @return null if the type is unknown or the line is not valid for it
   */
  static @Nullable RespValue parse(char type, String line) {
    return switch (type) {
      case '+' -> new RespValue.SimpleString(line);
      case '-' -> new RespValue.ErrorReply(line);
      case ':' -> integer(line);
      case '_' -> line.isEmpty() ? new RespValue.Null() : null;
      case '#' -> line.matches("[tf]") ? new RespValue.Bool(line.equals("t")) : null;
      case ',' -> dbl(line);
      case '(' ->
          BIG.matcher(line).matches() ? new RespValue.BigNumber(new BigInteger(line)) : null;
      default -> null;
    };
  }

  private static @Nullable RespValue integer(String line) {
    if (!INTEGER.matcher(line).matches()) {
      return null;
    }
    BigInteger value = new BigInteger(line);
    return value.bitLength() > 63 ? null : new RespValue.Int(value.longValue());
  }

  private static @Nullable RespValue dbl(String line) {
    return switch (line) {
      case "inf" -> new RespValue.Dbl(Double.POSITIVE_INFINITY);
      case "-inf" -> new RespValue.Dbl(Double.NEGATIVE_INFINITY);
      case "nan" -> new RespValue.Dbl(Double.NaN);
      default ->
          DECIMAL.matcher(line).matches() ? new RespValue.Dbl(Double.parseDouble(line)) : null;
    };
  }
}
