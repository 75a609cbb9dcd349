package io.sentinelha.resp.lines;

import java.util.Optional;

/** Thrown when an argument of a directive is invalid. The caller adds the file and line. */
public final class InvalidValueException extends Exception {

  private static final long serialVersionUID = 1L;

  /** Shown in place of a secret. */
  public static final String HIDDEN = "(hidden)";

  private final transient Optional<String> value;
  private final boolean warning;

  public InvalidValueException(String rule, String value) {
    this(rule, Optional.of(value), false);
  }

  /** For errors that cannot be attributed to a single argument. */
  public InvalidValueException(String rule) {
    this(rule, Optional.empty(), false);
  }

  private InvalidValueException(String rule, Optional<String> value, boolean warning) {
    super(rule, null, false, false);

    this.value = value;
    this.warning = warning;
  }

  /** For an argument that only makes its line ineffective, which is reported as a warning. */
  public static InvalidValueException warning(String rule, String value) {
    return new InvalidValueException(rule, Optional.of(value), true);
  }

  /** Returns a copy with the value masked, for secrets. */
  public InvalidValueException hidden() {
    return value.isEmpty() ? this : new InvalidValueException(rule(), Optional.of(HIDDEN), warning);
  }

  public boolean isWarning() {
    return warning;
  }

  public String rule() {
    return String.valueOf(getMessage());
  }

  public Optional<String> value() {
    return value;
  }
}
