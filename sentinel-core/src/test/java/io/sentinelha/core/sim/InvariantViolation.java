package io.sentinelha.core.sim;

import java.util.function.Consumer;

/**
 * Thrown when a simulation run violates an invariant. The message has the seed and the virtual
 * time.
 */
public final class InvariantViolation extends AssertionError {

  /** The usual way for a checker to report a violation. */
  public static final Consumer<InvariantViolation> END_RUN =
      violation -> {
        throw violation;
      };

  private static final long serialVersionUID = 1;

  private final String rule;

  public InvariantViolation(SimulationRun world, String rule, String how) {
    super("seed " + world.seed + ", t=" + world.scheduler.now() + " ms: " + rule + ": " + how);
    this.rule = rule;
  }

  /** The name of the invariant. */
  public String rule() {
    return rule;
  }
}
