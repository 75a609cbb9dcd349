package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * An event that the supervisor logs and publishes, such as {@code +sdown}.
 *
 * @param event the event's name, which is also its pub/sub channel
 * @param details the payload, in the exact form that clients parse
 * @param script the notification script to run, if any
 */
public record Notice(Level level, String event, String details, Optional<String> script) {

  /** A notice without a script. */
  public Notice(Level level, String event, String details) {
    this(level, event, details, Optional.empty());
  }

  /** The log level. All but DEBUG are published, regardless of the configured level. */
  public enum Level {
    DEBUG,
    VERBOSE,
    NOTICE,
    WARNING
  }

  public boolean isPublished() {
    return level != Level.DEBUG;
  }
}
