package io.sentinelha.server.command.admin;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.server.engine.DataCommandRegistry;
import java.util.Arrays;
import java.util.List;

/**
 * Directives of a typical redis.conf that have no effect on this server. They are validated and
 * shown by CONFIG GET, so that an existing file works unchanged.
 */
public final class IgnoredSettings {

  private static final List<String> OFF =
      List.of(
          "always-show-logo",
          "lazyfree-lazy-server-del",
          "lazyfree-lazy-user-del",
          "lazyfree-lazy-user-flush");
  private static final List<String> ON =
      List.of(
          "set-proc-title", "disable-thp", "activerehashing", "dynamic-hz", "jemalloc-bg-thread");

  private static final List<String> VARIABLES =
      List.of(
          "title", "listen-addr", "server-mode", "port", "tls-port", "unixsocket", "config-file");

  private IgnoredSettings() {}

  public static void register(DataCommandRegistry registry) {
    OFF.forEach(name -> registry.setting(new BoolSetting(name, false)));
    ON.forEach(name -> registry.setting(new BoolSetting(name, true)));
    registry.setting(
        TextSetting.phrase(
            "proc-title-template",
            "{title} {listen-addr} {server-mode}",
            IgnoredSettings::template));
    registry.setting(TextSetting.oneOf("oom-score-adj", "no", "no", "yes", "relative", "absolute"));
    registry.setting(
        TextSetting.words("oom-score-adj-values", "0 200 800", IgnoredSettings::threeNumbers));
    registry.setting(LongSetting.of("list-compress-depth", 0, 0, Integer.MAX_VALUE));
    registry.setting(TextSetting.phrase("hz", "10", IgnoredSettings::frequency));
  }

  private static String template(String text) {
    String rest = text;
    for (String variable : VARIABLES) {
      rest = rest.replace('{' + variable + '}', "");
    }
    // CONFIG REWRITE would turn a quote into a line that cannot be parsed.
    if (rest.chars().anyMatch(c -> c < ' ' || "{}\"'\\".indexOf(c) >= 0)) {
      throw new IllegalArgumentException(
          "template format is invalid or contains unknown variables");
    }
    return text;
  }

  /** Like Redis, clamps {@code hz} to the range 1 to 500. */
  private static String frequency(String text) {
    long number;
    try {
      number = Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("argument couldn't be parsed into an integer", e);
    }
    if (number < 0 || number > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "argument must be between 0 and " + Integer.MAX_VALUE + " inclusive");
    }
    return Long.toString(Math.max(1, Math.min(number, 500)));
  }

  private static String threeNumbers(String text) {
    boolean fits =
        text.matches("-?\\d{1,4} -?\\d{1,4} -?\\d{1,4}")
            && Arrays.stream(text.split(" ")).allMatch(n -> Math.abs(Integer.parseInt(n)) <= 2000);
    if (!fits) {
      throw new IllegalArgumentException("argument must be three numbers from -2000 to 2000");
    }
    return text;
  }
}
