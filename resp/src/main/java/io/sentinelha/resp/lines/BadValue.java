package io.sentinelha.resp.lines;

import java.util.Optional;

/** Thrown when an argument of a directive is invalid. The caller adds the file and line. */
public final class BadValue extends Exception {

  private static final long serialVersionUID = 1L;

  /** Shown in place of a secret. */
  public static final String HIDDEN = "(hidden)";

  private final String rule;
  private final transient Optional<String> value;
  private final boolean harmless;

  public BadValue(String rule, String value) {
    this(rule, Optional.of(value), false);
  }

  /** For errors that cannot be attributed to a single argument. */
  public BadValue(String rule) {
    this(rule, Optional.empty(), false);
  }

  private BadValue(String rule, Optional<String> value, boolean harmless) {
    super(rule, null, false, false);
    this.rule = rule;
    this.value = value;
    this.harmless = harmless;
  }

  /** For an argument that only makes its line ineffective, which is reported as a warning. */
  public static BadValue harmless(String rule, String value) {
    return new BadValue(rule, Optional.of(value), true);
  }

  /** Returns a copy with the value masked, for secrets. */
  public BadValue hidden() {
    return value.isEmpty() ? this : new BadValue(rule, Optional.of(HIDDEN), harmless);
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
