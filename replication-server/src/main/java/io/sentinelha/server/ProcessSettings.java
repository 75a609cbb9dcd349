package io.sentinelha.server;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The directives that concern the process: its memory, logging, daemonizing, the PID file and
 * shutdown on a signal. The launcher applies most of them; this class validates them and exposes
 * them to CONFIG.
 */
final class ProcessSettings {

  private final Consumer<String> onLogLevel;
  private final TextSetting logLevel =
      TextSetting.oneOf("loglevel", "notice", "debug", "verbose", "notice", "warning", "nothing");

  private final TextSetting shutdown =
      TextSetting.words("shutdown-on-sigterm", "default", ProcessSettings::checked);

  private final TextSetting interrupt =
      TextSetting.words("shutdown-on-sigint", "default", ProcessSettings::checked);

  ProcessSettings(Consumer<String> onLogLevel) {
    this.onLogLevel = onLogLevel;
  }

  private static String checked(String text) {
    var _ = ShutdownOptions.of(text);
    return text.toLowerCase(Locale.ROOT);
  }

  /** The shutdown options to use on SIGTERM. */
  ShutdownOptions shutdownOptionsOnSignal() {
    return ShutdownOptions.of(shutdown.value());
  }

  ShutdownOptions shutdownOptionsOnInterrupt() {
    return ShutdownOptions.of(interrupt.value());
  }

  private static void checkMemoryLimit(long bytes) {
    if (bytes > 0 && bytes < MemoryShares.MIN_LIMIT_BYTES) {
      throw new IllegalArgumentException(
          "must be 0 or at least 250mb. To limit only the data, set maxmemory");
    }
  }

  void register(DataCommandRegistry registry) {
    registry.setting(shutdown);
    registry.setting(
        LongSetting.memory(MemoryShares.DIRECTIVE, 0, 0, Long.MAX_VALUE)
            .checkedBy(ProcessSettings::checkMemoryLimit)
            .fixed());
    registry.setting(interrupt);
    registry.setting(logLevel.onChange(() -> onLogLevel.accept(logLevel.value())));
    registry.setting(TextSetting.of("logfile", "").fixed());
    registry.setting(TextSetting.oneOf("log-format", "legacy", "legacy", "logfmt", "json").fixed());
    registry.setting(
        TextSetting.oneOf("log-timestamp-format", "legacy", "legacy", "iso8601", "milliseconds")
            .fixed());
    registry.setting(new BoolSetting("daemonize", false).fixed());
    registry.setting(
        TextSetting.oneOf("supervised", "no", "no", "systemd", "upstart", "auto").fixed());
    registry.setting(TextSetting.of("pidfile", "").fixed());
    registry.setting(new BoolSetting("syslog-enabled", false).fixed());
    registry.setting(TextSetting.of("syslog-ident", "redis").fixed());
    registry.setting(
        TextSetting.oneOf(
                "syslog-facility",
                "local0",
                "user",
                "local0",
                "local1",
                "local2",
                "local3",
                "local4",
                "local5",
                "local6",
                "local7")
            .fixed());
  }
}
