package io.sentinelha.core.engine.model;

/**
 * A legal change of state. Only the stages of {@link Failover} create one, and {@link
 * MonitoredMaster} applies it only while its origin is the current stage.
 */
public final class Transition<T> {

  private final Object from;
  private final T to;

  Transition(Object from, T to) {
    this.from = from;
    this.to = to;
  }

  T applyTo(Object current) {
    if (!from.equals(current)) {
      throw new AssertionError("transition from " + from + " to " + to + " while in " + current);
    }
    return to;
  }
}
