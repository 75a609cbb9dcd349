package io.sentinelha.core.engine.model;

/** What the present master has reported about its guard. A new master starts with a new one. */
public final class GuardState {

  /** Whether {@code +guard-unsatisfied} is the last of the two events that was published. */
  public boolean isUnsatisfied;

  public WriteRefusal refusal = WriteRefusal.NONE;

  GuardState() {}
}
