package io.sentinelha.resp.config;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations with units, such as {@code 500ms} or {@code 1m30s}. */
public final class DurationParser {

  /** Milliseconds per unit. */
  public static final Map<String, Long> UNITS =
      Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

  private static final Duration LONGEST = Duration.ofDays(1000);
  private static final Pattern PART = Pattern.compile("([0-9]{1,9})(ms|[smhd])");
  private static final Pattern PARTS = Pattern.compile("(?:" + PART.pattern() + ")++");

  private DurationParser() {}

  /** Returns the duration, or empty if the text is malformed or exceeds 1000 days. */
  public static Optional<Duration> read(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (!PARTS.matcher(lower).matches()) {
      return Optional.empty();
    }
    Duration sum = Duration.ZERO;
    Matcher parts = PART.matcher(lower);
    while (parts.find()) {
      long unit = UNITS.getOrDefault(parts.group(2), 0L);
      sum = sum.plusMillis(unit * Long.parseLong(parts.group(1)));
    }
    return Optional.of(sum).filter(time -> time.compareTo(LONGEST) <= 0);
  }
}
