package io.sentinelha.resp.config;

import java.util.Locale;

/** An integer setting with a range, optionally accepting memory units. */
public final class LongSetting extends Setting {

  private final long min;
  private final long max;
  private final boolean memory;
  private long value;

  private LongSetting(String name, long value, long min, long max, boolean memory) {
    super(name);
    this.value = value;
    this.min = min;
    this.max = max;
    this.memory = memory;
  }

  /** An integer from {@code min} to {@code max}, inclusive. */
  public static LongSetting of(String name, long value, long min, long max) {
    return new LongSetting(name, value, min, max, false);
  }

  /** A size in bytes: {@code 1k} is 1000, {@code 1kb} is 1024, and so on. */
  public static LongSetting memory(String name, long value, long min, long max) {
    return new LongSetting(name, value, min, max, true);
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
      parsed = memory ? bytes(text) : Long.parseLong(text);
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
    value = parsed;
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
