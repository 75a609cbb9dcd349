package io.sentinelha.core.config;

import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.InvalidValueException;
import java.util.Optional;

/**
 * An error or warning in a configuration. It prints as one line, such as {@code sentinel.conf:12:
 * down-after-milliseconds for 'orders' must be > 0: got -5}.
 *
 * @param directive without the {@code sentinel} prefix; empty if no directive is concerned
 * @param primary the master that the directive refers to, if any
 * @param rule the violated rule, with a remedy where it is not obvious
 * @param value the offending value, if useful; "(hidden)" for a secret
 */
public record Problem(
    Origin origin,
    String directive,
    Optional<String> primary,
    String rule,
    Optional<String> value) {

  public static final String HIDDEN = InvalidValueException.HIDDEN;

  public static Problem ofFile(String file, String rule) {
    return new Problem(Origin.file(file), "", Optional.empty(), rule, Optional.empty());
  }

  /** A problem with a line that could not be parsed as a directive. */
  public static Problem ofLine(Origin origin, String rule) {
    return new Problem(origin, "", Optional.empty(), rule, Optional.empty());
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(origin.toString()).append(':');
    if (!directive.isEmpty()) {
      text.append(' ').append(TextValidator.printable(directive));
    }
    primary.ifPresent(
        name -> text.append(" for '").append(TextValidator.printable(name)).append('\''));
    text.append(' ').append(rule);
    value.ifPresent(
        v -> text.append(": got ").append(v.isEmpty() ? "''" : TextValidator.printable(v)));
    return text.toString();
  }
}
