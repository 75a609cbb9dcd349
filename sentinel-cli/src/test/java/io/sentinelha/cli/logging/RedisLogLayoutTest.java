package io.sentinelha.cli.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.sentinelha.core.config.ServerSettings.LogFormat;
import io.sentinelha.core.config.ServerSettings.LogTimestampFormat;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.KeyValuePair;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Checks that log lines have exactly the format of Redis, since tools parse them. */
final class RedisLogLayoutTest {

  private static final long PID = ProcessHandle.current().pid();
  private static final long MOMENT =
      LocalDateTime.of(2026, 3, 7, 4, 5, 6, 89_000_000)
          .atZone(ZoneId.systemDefault())
          .toInstant()
          .toEpochMilli();

  @Test
  void aLineIsPidRoleTimeLevelAndText() {
    LoggingEvent event = event(Level.WARN, "+sdown master orders 127.0.0.1 6379");
    assertThat(line(event))
        .isEqualTo(PID + ":X 07 Mar 2026 04:05:06.089 # +sdown master orders 127.0.0.1 6379\n")
        // A line from Redis Sentinel, apart from the numbers.
        .matches("\\d+:X \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d\\.\\d{3} [.\\-*#] .*\n");
  }

  @ParameterizedTest
  @CsvSource({"TRACE, .", "DEBUG, -", "INFO, *", "WARN, #", "ERROR, #"})
  void everyLevelHasTheSignOfRedis(String level, String sign) {
    assertThat(line(event(Level.valueOf(level), "x"))).endsWith(" " + sign + " x\n");
  }

  @Test
  void keyValuePairsFollowTheMessage() {
    LoggingEvent event = event(Level.INFO, "listening");
    event.setKeyValuePairs(
        List.of(new KeyValuePair("address", "127.0.0.1:1"), new KeyValuePair("tls", false)));
    assertThat(line(event)).endsWith(" * listening address=\"127.0.0.1:1\" tls=\"false\"\n");
  }

  @Test
  void aValueCannotEndItsQuotes() {
    LoggingEvent event = event(Level.WARN, "refused");
    event.setKeyValuePairs(List.of(new KeyValuePair("says", "\"a\"\n\\")));
    assertThat(line(event)).endsWith(" says=\"\\\"a\\\"\\x0a\\\\\"\n");
  }

  @Test
  void aFailureFollowsInLinesOfItsOwn() {
    LoggingEvent event = event(Level.ERROR, "failed");
    event.setThrowableProxy(
        new ch.qos.logback.classic.spi.ThrowableProxy(new IllegalStateException("why")));
    assertThat(line(event).lines()).element(1).isEqualTo("java.lang.IllegalStateException: why");
  }

  @Test
  void logfmtHasTheFieldsOfValkey() {
    var layout = new RedisLogLayout(LogFormat.LOGFMT, LogTimestampFormat.MILLISECONDS, "proxy");

    assertThat(layout.doLayout(event(Level.INFO, "a \"b\"")))
        .isEqualTo(
            "pid=%s role=proxy timestamp=\"%s\" level=notice message=\"a \\\"b\\\"\"\n"
                .formatted(PID, MOMENT));
  }

  @Test
  void jsonKeepsAFailureInOneLine() throws Exception {
    LoggingEvent event = event(Level.ERROR, "a \"b\" \\");
    event.setThrowableProxy(
        new ch.qos.logback.classic.spi.ThrowableProxy(new IllegalStateException("why")));

    String line =
        new RedisLogLayout(LogFormat.JSON, LogTimestampFormat.ISO8601, "sentinel").doLayout(event);

    assertThat(line).hasLineCount(1);
    JsonNode json = new ObjectMapper().readTree(line);
    assertThat(json.propertyNames())
        .containsExactly("pid", "role", "timestamp", "level", "message");
    assertThat(OffsetDateTime.parse(json.get("timestamp").asString()).toInstant().toEpochMilli())
        .isEqualTo(MOMENT);
    assertThat(json.get("message").asString())
        .startsWith("a \"b\" \\\njava.lang.IllegalStateException: why");
  }

  @Test
  void aNameCannotReverseTheRestOfItsLine() {
    assertThat(line(event(Level.INFO, "+sdown master a\u202eb"))).contains("a\\u202eb");
  }

  private static String line(LoggingEvent event) {
    return new RedisLogLayout(LogFormat.LEGACY, LogTimestampFormat.LEGACY, "sentinel")
        .doLayout(event);
  }

  private static LoggingEvent event(Level level, String text) {
    LoggingEvent event = new LoggingEvent();
    event.setLoggerContext(new LoggerContext());
    event.setLevel(level);
    event.setMessage(text);
    event.setTimeStamp(MOMENT);
    return event;
  }
}
