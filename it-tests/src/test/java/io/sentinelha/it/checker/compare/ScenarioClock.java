package io.sentinelha.it.checker.compare;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** The time of one run, the steps that are due later, and the run's timeline. */
final class ScenarioClock {

  @FunctionalInterface
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  private record Due(long millis, Step step) {}

  private record Stop(long fromNanos, long toNanos) {}

  private final PriorityQueue<Due> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Due::millis));
  private final List<Stop> stops = new ArrayList<>();
  private final PrintWriter timeline;
  private long startNanos = System.nanoTime();
  private long lastStepMillis;

  ScenarioClock(PrintWriter timeline) {
    this.timeline = timeline;
  }

  long millis() {
    return (System.nanoTime() - startNanos) / 1_000_000;
  }

  void after(long delayMillis, Step step) {
    agenda.add(new Due(millis() + delayMillis, step));
  }

  void runDueSteps() throws IOException, InterruptedException {
    while (!agenda.isEmpty() && agenda.element().millis <= millis()) {
      agenda.remove().step.run();
      lastStepMillis = millis();
    }
  }

  /** The time since the last step, or 0 while one is still to come. */
  long idleMillis() {
    return agenda.isEmpty() ? millis() - lastStepMillis : 0;
  }

  /** Runs a step that takes no time in the scenario. */
  void stoppedDuring(Step step) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    step.run();
    long end = System.nanoTime();
    startNanos += end - begin;
    stops.add(new Stop(begin, end));
  }

  boolean wasRunningAt(long nanos) {
    return stops.stream().noneMatch(stop -> stop.fromNanos <= nanos && nanos <= stop.toNanos);
  }

  /** The time of day is the link to the servers' logs. */
  void log(String text) {
    timeline.printf("%1$tT.%1$tL %2$6d ms  %3$s%n", System.currentTimeMillis(), millis(), text);
    timeline.flush();
  }
}
