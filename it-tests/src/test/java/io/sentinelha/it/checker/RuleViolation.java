package io.sentinelha.it.checker;

import java.util.List;

/** Ends a run, because the later steps would only repeat the finding. */
public final class RuleViolation extends RuntimeException {

  private static final long serialVersionUID = 1;

  public RuleViolation(String message) {
    super(message);
  }

  public static void require(boolean holds, String violation) {
    if (!holds) {
      throw new RuleViolation(violation);
    }
  }

  public static void throwIfAny(String context, List<String> violations) {
    if (!violations.isEmpty()) {
      throw new RuleViolation(context + ": " + String.join("; ", violations));
    }
  }
}
