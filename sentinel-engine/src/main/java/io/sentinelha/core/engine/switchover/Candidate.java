package io.sentinelha.core.engine.switchover;

import io.sentinelha.core.engine.Endpoint;

/**
 * A replica, as far as the choice of a switchover's target depends on it.
 *
 * @param zone empty if it is not known
 * @param offset how far it has confirmed the master's writes; only the order of offsets matters
 * @param isUp whether it runs, so that a request may name it
 * @param isEligible whether the engine would promote it even if no request named it
 * @param lacksMemory whether its data is known not to fit its {@code maxmemory}
 */
public record Candidate(
    Endpoint address,
    String zone,
    int priority,
    long offset,
    boolean isUp,
    boolean isEligible,
    boolean confirmsWrites,
    boolean lacksMemory) {

  /** Whether it is up, and its priority allows a promotion. */
  public boolean isAvailable() {
    return isUp && priority != 0;
  }
}
