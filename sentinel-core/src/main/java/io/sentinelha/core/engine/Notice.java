package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * Something worth telling.
 *
 * @param event the name of the event, which is also its channel
 * @param details the payload, byte for byte what clients expect
 * @param script the program that an operator wants to be told by, if any
 */
public record Notice(Level level, String event, String details, Optional<String> script) {

  /** A notice that concerns no primary, or one without a script. */
  public Notice(Level level, String event, String details) {
    this(level, event, details, Optional.empty());
  }

  /** How much it matters. All but DEBUG are published, whatever the log level is. */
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
