package io.sentinelha.cli.client;

import io.sentinelha.core.config.LenientNumber;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 15m} in arguments, by the rules of configuration files. */
public final class Durations {

  public static final long MILLISECOND = 1;
  public static final long SECOND = 1_000;

  private static final String BARE_NUMBER = "\\+?\\d{1,15}";
  private static final String BARE_MILLIS = " (a bare number counts milliseconds)";

  private Durations() {}

  /** Returns the number of units, or empty unless it is whole. A bare number counts units. */
  public static Optional<Long> parse(String text, long unitMillis) {
    if (text.matches(BARE_NUMBER)) {
      return Optional.of(Long.parseLong(text));
    }
    return LenientNumber.millis(text)
        .filter(number -> text.matches(".*[a-zA-Z]") && number.value().bitLength() < Long.SIZE)
        .map(number -> number.value().longValue())
        .filter(millis -> millis % unitMillis == 0)
        .map(millis -> millis / unitMillis);
  }

  private static long convert(String text, long unitMillis, Duration longest, String expected) {
    return parse(text, unitMillis)
        .filter(units -> units >= 1 && units <= longest.toMillis() / unitMillis)
        .orElseThrow(
            () -> new TypeConversionException("must be " + expected + ": got '" + text + "'"));
  }

  /**
   * Warns about each bare number that was probably meant in another unit. Scripts rely on --timeout
   * counting milliseconds and --for counting seconds, so neither can change.
   */
  public static void warnAboutUnits(CommandLine command) {
    for (OptionSpec option : command.getParseResult().matchedOptionsSet()) {
      for (ITypeConverter<?> converter : option.converters()) {
        String text = String.join("", option.originalStringValues());
        if (converter instanceof WithUnit unit && text.matches(BARE_NUMBER)) {
          doubt(Long.parseLong(text), unit.millis())
              .ifPresent(doubt ->
                  command.getErr().println("warning: " + option.longestName() + " " + doubt));
        }
      }
    }
    command.getErr().flush();
  }

  private static Optional<String> doubt(long number, long unitMillis) {
    if (unitMillis == MILLISECOND && number > 0 && number < SECOND) {
      return Optional.of(
          "%s means %s ms. Write %ss for seconds, or %sms to avoid this warning"
              .formatted(number, number, number, number));
    }
    // Hardly anyone wants 10,000 or 60,000 seconds; hours give numbers such as 10,800.
    if (unitMillis == SECOND && number >= 10_000 && number % 1_000 == 0 && number % 3_600 != 0) {
      return Optional.of(
          "%s means %s seconds, not milliseconds. Write %ss to avoid this warning"
              .formatted(number, number, number));
    }
    return Optional.empty();
  }

  /** A converter of an option whose label does not name the unit of a bare number. */
  interface WithUnit {
    default long millis() {
      return MILLISECOND;
    }
  }

  /** The length of a pause, in seconds. */
  public static final class Pause implements ITypeConverter<Long>, WithUnit {
    @Override
    public long millis() {
      return SECOND;
    }

    @Override
    public Long convert(String text) {
      return Durations.convert(
          text,
          SECOND,
          Duration.ofDays(1),
          "whole seconds from 1s to 24h, such as 15m (a bare number counts seconds)");
    }
  }

  /** A timeout in milliseconds, within the limit of SENTINEL SWITCHOVER. */
  public static final class Timeout implements ITypeConverter<Long>, WithUnit {
    @Override
    public Long convert(String text) {
      return Durations.convert(
          text, MILLISECOND, Duration.ofMinutes(10), "from 1ms to 10m, such as 5s" + BARE_MILLIS);
    }
  }

  /** A timeout in milliseconds, for work that can take hours. */
  public static final class LongTimeout implements ITypeConverter<Long>, WithUnit {
    @Override
    public Long convert(String text) {
      return Durations.convert(
          text, MILLISECOND, Duration.ofDays(7), "from 1ms to 168h, such as 30m" + BARE_MILLIS);
    }
  }

  /** A time to wait in milliseconds, where 0 means one attempt. */
  public static final class Wait implements ITypeConverter<Integer>, WithUnit {
    @Override
    public Integer convert(String text) {
      return new Millis().convert(text);
    }
  }

  /** Any number of milliseconds, including 0, for an option with the label MS. */
  public static final class Millis implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return parse(text, MILLISECOND)
          .filter(millis -> millis <= Integer.MAX_VALUE)
          .map(Long::intValue)
          .orElseThrow(() ->
              new TypeConversionException(
                  "must be milliseconds or a duration such as 5s: got '" + text + "'"));
    }
  }
}
