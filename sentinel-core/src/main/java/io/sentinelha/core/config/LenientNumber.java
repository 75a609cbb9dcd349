package io.sentinelha.core.config;

import io.sentinelha.resp.config.DurationParser;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A non-canonical number in a {@code sentinel} line, such as {@code 30s} or {@code 5,000}. Redis
 * Sentinel reads only the leading digits, so {@code 30s} means 30 ms there and causes spurious
 * failovers. Here the whole text is interpreted.
 *
 * @param value the intended value
 * @param firstDigits the value that Redis Sentinel would use
 */
public record LenientNumber(BigInteger value, BigInteger firstDigits) {

  private static final Pattern FORM =
      Pattern.compile(
          "\\+?(?<number>(?<first>[0-9]{1,20})(?:[,_][0-9]{3}){0,6}(?:\\.[0-9]{1,20})?"
              + "(?:e\\+?[0-9]{1,2})?)(?<unit>[a-z]{0,3})[;,]?(?:#.*)?");

  /** In many locales, {@code 5.000} means five thousand. */
  private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}\\.[0-9]{3}");

  private static final Pattern LONG_UNIT =
      Pattern.compile(
          "(?<=[0-9])(?:(ms)(?:ecs?)?|(m)illi(s)(?:econds?)?|(s)ec(?:ond)?s?|(m)in(?:ute)?s?"
              + "|(h)(?:ou)?rs?|(d)ays?)(?![a-z])");

  /** Parses a count; empty if it is not an integer or is ambiguous. */
  static Optional<LenientNumber> count(String text) {
    return read(text.strip().toLowerCase(Locale.ROOT), Map.of());
  }

  /** Parses a duration into milliseconds. */
  public static Optional<LenientNumber> millis(String text) {
    String brief =
        LONG_UNIT.matcher(text.strip().toLowerCase(Locale.ROOT)).replaceAll("$1$2$3$4$5$6$7");
    return read(brief, DurationParser.UNITS)
        .or(() ->
            DurationParser.read(brief)
                .map(time ->
                    new LenientNumber(
                        BigInteger.valueOf(time.toMillis()),
                        new BigInteger(brief.split("[a-z]", 2)[0]))));
  }

  private static Optional<LenientNumber> read(String text, Map<String, Long> units) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Long unit = parts.group("unit").isEmpty() ? Long.valueOf(1) : units.get(parts.group("unit"));
    if (unit == null || AMBIGUOUS.matcher(parts.group("number")).matches()) {
      return Optional.empty();
    }
    BigDecimal meant =
        new BigDecimal(parts.group("number").replaceAll("[,_]", ""))
            .multiply(BigDecimal.valueOf(unit))
            .stripTrailingZeros();
    return meant.scale() > 0
        ? Optional.empty()
        : Optional.of(
            new LenientNumber(meant.toBigInteger(), new BigInteger(parts.group("first"))));
  }

  /** The text of the warning. */
  String rule() {
    return "should be written as "
        + value
        + ", which is how it is interpreted"
        + (value.equals(firstDigits) ? "" : "; Redis Sentinel reads " + firstDigits);
  }
}
