package io.sentinelha.core.config.cluster;

import java.util.Optional;

/** A value that its directive cannot have. */
public final class BadSetting extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Optional<String> value;

  BadSetting(String rule, String value) {
    this(rule, Optional.of(value));
  }

  /** For a rule that quotes the value itself, or for a value that must not be shown. */
  BadSetting(String rule) {
    this(rule, Optional.empty());
  }

  private BadSetting(String rule, Optional<String> value) {
    super(rule, null, false, false);
    this.value = value;
  }

  /** What must hold, as the rest of a sentence about the directive. */
  public String rule() {
    return String.valueOf(getMessage());
  }

  public Optional<String> value() {
    return value;
  }
}
