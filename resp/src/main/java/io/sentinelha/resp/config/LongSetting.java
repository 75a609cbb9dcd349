package io.sentinelha.resp.config;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** An integer setting with a range, optionally accepting memory or time units. */
public final class LongSetting extends Setting {

  private final long min;
  private final long max;
  private final boolean memory;

  /** The milliseconds in one unit of a time; 0 for any other setting. */
  private final long unitMillis;

  private long value;
  private LongConsumer check = any -> {};

  private LongSetting(
      String name, long value, long min, long max, boolean memory, long unitMillis) {
    super(name);
    this.value = value;
    this.min = min;
    this.max = max;
    this.memory = memory;
    this.unitMillis = unitMillis;
  }

  /** An integer from {@code min} to {@code max}, inclusive. */
  public static LongSetting of(String name, long value, long min, long max) {
    return new LongSetting(name, value, min, max, false, 0);
  }

  /** A size in bytes: {@code 1k} is 1000, {@code 1kb} is 1024, and so on. */
  public static LongSetting memory(String name, long value, long min, long max) {
    return new LongSetting(name, value, min, max, true, 0);
  }

  /** A time in the given unit, or a duration such as {@code 1m30s}, which is rounded up. */
  public static LongSetting time(String name, long value, long min, long max, TimeUnit unit) {
    return new LongSetting(name, value, min, max, false, unit.toMillis(1));
  }

  /** Adds a rule beyond the range, which throws {@link IllegalArgumentException} to refuse. */
  public LongSetting checkedBy(LongConsumer rule) {
    check = rule;
    return this;
  }

  public long value() {
    return value;
  }

  @Override
  public String get() {
    return Long.toString(value);
  }

  @Override
  protected void parse(String text) {
    long parsed;
    try {
      parsed = memory ? bytes(text) : unitMillis > 0 ? timeUnits(text) : Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          memory
              ? "argument must be a memory value"
              : "argument couldn't be parsed into an integer",
          e);
    }
    if (memory && parsed < 0) {
      throw new IllegalArgumentException("argument must be a memory value");
    }
    if (parsed < min || parsed > max) {
      throw new IllegalArgumentException(
          "argument must be between " + min + " and " + max + " inclusive");
    }
    check.accept(parsed);
    value = parsed;
  }

  private long timeUnits(String text) {
    return DurationParser.read(text)
        .map(time -> (time.toMillis() + unitMillis - 1) / unitMillis)
        .orElseGet(() -> Long.parseLong(text));
  }

  /** Parses a memory size with an optional unit. */
  public static long bytes(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    int digits = 0;
    while (digits < lower.length()
        && (Character.isDigit(lower.charAt(digits)) || (digits == 0 && lower.charAt(0) == '-'))) {
      digits++;
    }
    long unit =
        switch (lower.substring(digits)) {
          case "", "b" -> 1;
          case "k" -> 1_000;
          case "kb" -> 1 << 10;
          case "m" -> 1_000_000;
          case "mb" -> 1 << 20;
          case "g" -> 1_000_000_000;
          case "gb" -> 1 << 30;
          default -> throw new NumberFormatException("unknown unit");
        };
    try {
      if (unit == 1
          && !lower.startsWith("-")) { // Redis is unsigned; either maximum means no limit.
        long unsigned = Long.parseUnsignedLong(lower.substring(0, digits));
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
      }
      return Math.multiplyExact(Long.parseLong(lower.substring(0, digits)), unit);
    } catch (ArithmeticException e) {
      throw new NumberFormatException(e.getMessage());
    }
  }
}
