package io.sentinelha.core.engine.model;

/**
 * A legal change of state. Only the stages of {@link Failover} create one, and {@link
 * MonitoredMaster} applies it only while its origin is the current stage.
 */
public final class Transition<T extends Failover> {

  private final Failover from;
  private final T to;

  Transition(Failover from, T to) {
    this.from = from;
    this.to = to;
  }

  T applyTo(Failover current) {
    if (!from.equals(current)) {
      throw new AssertionError("transition from " + from + " to " + to + " while in " + current);
    }
    return to;
  }
}
