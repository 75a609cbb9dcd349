package io.sentinelha.proxy;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Groups the writes that wait for replicas into rounds of one WAIT each. Every write has its own
 * deadline, so neither the round before it nor the others in its round change how long it waits.
 */
final class ConfirmationRounds {

  enum Outcome {
    CONFIRMED,
    /** Too few replicas answered within the round. */
    TIMED_OUT,
    FAILED
  }

  private record Waiter(long deadline, Consumer<Boolean> then) {}

  private List<Waiter> running = List.of();
  private List<Waiter> next = new ArrayList<>();

  /** Joins the next round, because a running one may precede the write. */
  void add(long deadline, Consumer<Boolean> then) {
    next.add(new Waiter(deadline, then));
  }

  boolean isRunning() {
    return !running.isEmpty();
  }

  /**
   * Starts a round if one is due, and returns its timeout.
   *
   * @param longestMillis the shortest wait of a write that arrives during the round
   */
  OptionalLong start(long now, long longestMillis) {
    if (next.isEmpty() || isRunning()) {
      return OptionalLong.empty();
    }
    running = next;
    next = new ArrayList<>();
    long millis = longestMillis;
    for (Waiter waiter : running) {
      millis = Math.min(millis, waiter.deadline - now);
    }
    return OptionalLong.of(Math.max(1, millis)); // For WAIT, 0 means forever.
  }

  /** Returns whether a write has failed. */
  boolean finish(long now, Outcome outcome) {
    boolean hasFailed = false;
    List<Waiter> done = running;
    running = List.of();
    for (Waiter waiter : done) {
      if (outcome == Outcome.TIMED_OUT && now < waiter.deadline) {
        next.add(waiter);
      } else {
        hasFailed |= outcome != Outcome.CONFIRMED;
        waiter.then.accept(outcome == Outcome.CONFIRMED);
      }
    }
    return hasFailed;
  }
}
