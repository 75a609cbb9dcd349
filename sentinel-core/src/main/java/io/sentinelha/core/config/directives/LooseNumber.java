package io.sentinelha.core.config.directives;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number in a {@code sentinel} line as people and templates write it. Redis Sentinel starts with
 * all of these, because it reads the first digits and no further: {@code 30s} is 30 milliseconds
 * there, and healthy masters are failed over. Here it means what it says.
 *
 * @param value what is meant
 * @param firstDigits what Redis Sentinel makes of it
 */
record LooseNumber(BigInteger value, BigInteger firstDigits) {

  private static final Pattern FORM =
      Pattern.compile(
          "\\+?(?<number>(?<first>[0-9]{1,20})(?:[,_][0-9]{3}){0,6}(?:\\.[0-9]{1,20})?"
              + "(?:e\\+?[0-9]{1,2})?)(?<unit>[a-z]{0,3})[;,]?(?:#.*)?");

  /** In much of the world that is five thousand. */
  private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}\\.[0-9]{3}");

  static final Map<String, Long> COUNT = Map.of("", 1L);
  static final Map<String, Long> MILLIS =
      Map.of("", 1L, "ms", 1L, "s", 1_000L, "sec", 1_000L, "m", 60_000L, "min", 60_000L);

  /** Empty if it is no whole number, or if nobody can know which. */
  static Optional<LooseNumber> read(String text, Map<String, Long> units) {
    Matcher parts = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
    Long unit = parts.matches() ? units.get(parts.group("unit")) : null;
    if (unit == null || AMBIGUOUS.matcher(parts.group("number")).matches()) {
      return Optional.empty();
    }
    BigDecimal meant =
        new BigDecimal(parts.group("number").replaceAll("[,_]", ""))
            .multiply(BigDecimal.valueOf(unit))
            .stripTrailingZeros();
    return meant.scale() > 0
        ? Optional.empty()
        : Optional.of(new LooseNumber(meant.toBigInteger(), new BigInteger(parts.group("first"))));
  }

  /** The warning. */
  String rule() {
    return "should be written as "
        + value
        + ", which it is taken for"
        + (value.equals(firstDigits) ? "" : "; Redis Sentinel reads " + firstDigits);
  }
}
