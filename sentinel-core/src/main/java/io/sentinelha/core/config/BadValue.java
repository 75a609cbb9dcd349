package io.sentinelha.core.config;

import java.util.Optional;

/** An argument that breaks a rule of its directive. The reader knows where it stands. */
public final class BadValue extends Exception {

  private static final long serialVersionUID = 1L;

  private final String rule;
  private final transient Optional<String> value;
  private final boolean harmless;

  public BadValue(String rule, String value) {
    this(rule, Optional.of(value), false);
  }

  /** For rules whose breach no single argument shows. */
  public BadValue(String rule) {
    this(rule, Optional.empty(), false);
  }

  private BadValue(String rule, Optional<String> value, boolean harmless) {
    super(rule, null, false, false);
    this.rule = rule;
    this.value = value;
    this.harmless = harmless;
  }

  /** For an argument that makes its line say nothing, so that a warning is enough. */
  public static BadValue harmless(String rule, String value) {
    return new BadValue(rule, Optional.of(value), true);
  }

  /** The same without the value, for a secret. */
  public BadValue hidden() {
    return value.isEmpty() ? this : new BadValue(rule, Optional.of(Problem.HIDDEN), harmless);
  }

  public boolean isHarmless() {
    return harmless;
  }

  public String rule() {
    return rule;
  }

  public Optional<String> value() {
    return value;
  }
}
