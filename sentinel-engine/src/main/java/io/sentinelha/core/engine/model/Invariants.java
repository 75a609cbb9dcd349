package io.sentinelha.core.engine.model;

/**
 * Reports a broken invariant of the model. Each part states its own in {@code checkInvariants},
 * which the tests and the simulation call after every step.
 */
final class Invariants {

  private Invariants() {}

  static void require(boolean holds, String invariant, Object subject) {
    if (!holds) {
      throw new AssertionError("broken invariant at " + subject + ": " + invariant);
    }
  }
}
