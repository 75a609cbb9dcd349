package io.sentinelha.proxy;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts a duration such as {@code 1m30s} to the unit in which its directive counts. */
final class TimeUnits {
  private static final Set<String> IN_MILLIS =
      Set.of("hold-timeout", "server-timeout", "wait-timeout", "replica-max-lag");
  private static final Set<String> IN_SECONDS =
      Set.of("timeout", "tcp-keepalive", "shutdown-timeout");
  private static final Map<String, Long> UNITS =
      Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
  private static final Pattern PART = Pattern.compile("(\\d{1,9})(ms|[smhd])");
  private static final Pattern DURATION = Pattern.compile("(?:" + PART.pattern() + "){1,5}");

  private TimeUnits() {}

  /** Returns any other value as it is. Seconds are rounded up, because 0 turns a timeout off. */
  static String toNumber(String directive, String value) {
    String text = value.toLowerCase(Locale.ROOT);
    if (!DURATION.matcher(text).matches()) {
      return value;
    }
    long millis =
        PART.matcher(text)
            .results()
            .mapToLong(
                part -> Long.parseLong(part.group(1)) * UNITS.getOrDefault(part.group(2), 0L))
            .sum();
    if (IN_SECONDS.contains(directive)) {
      return Long.toString((millis + 999) / 1_000);
    }
    return IN_MILLIS.contains(directive) ? Long.toString(millis) : value;
  }
}
