package io.sentinelha.cli.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.sentinelha.core.config.ServerSettings.LogFormat;
import io.sentinelha.core.config.ServerSettings.LogTimestampFormat;
import io.sentinelha.core.engine.TextValidator;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.slf4j.event.KeyValuePair;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Formats log lines as Redis Sentinel does, for tools that parse them: {@code 4711:X 22 Nov 2026
 * 10:11:12.345 # +sdown master orders 10.0.0.1 6379}. The formats logfmt and json have the fields
 * of Valkey's.
 */
final class RedisLogLayout extends LayoutBase<ILoggingEvent> {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.ENGLISH)
          .withZone(ZoneId.systemDefault());

  private static final DateTimeFormatter ISO_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  private final long pid = ProcessHandle.current().pid();
  private final LogFormat format;
  private final LogTimestampFormat timestampFormat;
  private final String role;

  RedisLogLayout(LogFormat format, LogTimestampFormat timestampFormat, String role) {
    this.format = format;
    this.timestampFormat = timestampFormat;
    this.role = role;
  }

  @Override
  public String doLayout(ILoggingEvent event) {
    String time = time(event.getTimeStamp());
    Level level = event.getLevel();
    String text = message(event);
    IThrowableProxy failure = event.getThrowableProxy();
    if (failure != null) {
      text += System.lineSeparator() + ThrowableProxyUtil.asString(failure);
    }
    String line =
        switch (format) {
          case LEGACY -> pid + ":X " + time + " " + levelMark(level) + " " + text;
          case LOGFMT ->
              "pid=%s role=%s timestamp=\"%s\" level=%s message=\"%s\""
                  .formatted(pid, role, time, levelName(level), escape(text));
          case JSON ->
              "{\"pid\":%s,\"role\":\"%s\",\"timestamp\":\"%s\",\"level\":\"%s\",\"message\":\"%s\"}"
                  .formatted(pid, role, time, levelName(level), escape(text));
        };
    return line + System.lineSeparator();
  }

  private String time(long millis) {
    return switch (timestampFormat) {
      case LEGACY -> TIME.format(Instant.ofEpochMilli(millis));
      case ISO8601 -> ISO_TIME.format(Instant.ofEpochMilli(millis));
      case MILLISECONDS -> Long.toString(millis);
    };
  }

  /** Parsers of logfmt take JSON's escapes too. */
  private static String escape(String text) {
    return new String(JsonStringEncoder.getInstance().quoteAsCharArray(text));
  }

  /** Returns the message and its key-value pairs as a single line. */
  static String message(ILoggingEvent event) {
    StringBuilder text = new StringBuilder();
    text.append(event.getFormattedMessage());
    List<KeyValuePair> pairs = event.getKeyValuePairs();
    if (pairs != null) {
      for (KeyValuePair pair : pairs) {
        text.append(' ').append(pair.key).append('=');
        text.append(TextValidator.quoted(String.valueOf(pair.value)));
      }
    }
    // Untrusted input must not forge a line, or reverse its direction.
    return TextValidator.visible(text.toString());
  }

  private static String levelName(Level level) {
    return switch (level.toInt()) {
      case Level.ERROR_INT, Level.WARN_INT -> "warning";
      case Level.INFO_INT -> "notice";
      case Level.DEBUG_INT -> "info"; // Valkey's name for verbose.
      default -> "debug";
    };
  }

  private static char levelMark(Level level) {
    return switch (level.toInt()) {
      case Level.ERROR_INT, Level.WARN_INT -> '#';
      case Level.INFO_INT -> '*';
      case Level.DEBUG_INT -> '-';
      default -> '.';
    };
  }
}
