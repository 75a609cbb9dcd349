package io.sentinelha.it.checker.power;

import static io.sentinelha.it.checker.power.PowerSchedule.seconds;

import io.sentinelha.it.checker.ParallelTasks;
import io.sentinelha.it.checker.SeededCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/** {@code bin/checker power-cycle}: runs a schedule on both sides at the same time. */
public final class PowerCycleCheck extends SeededCheck<PowerSchedule> {

  PowerCycleCheck() {
    super(/* defaultCount= */ 40, /* defaultParallel= */ 4);
  }

  @Override
  protected PowerSchedule draw(long seed) {
    return PowerScheduleGenerator.draw(seed);
  }

  @Override
  protected void requireServers(PowerSchedule schedule) {
    var _ = schedule.server().path();
  }

  /** The report of a failure adds the schedule and both timelines. */
  @Override
  protected SeedReport check(PowerSchedule schedule, Path launcher, Path logs)
      throws IOException, InterruptedException {
    PowerTimeline ours = new PowerTimeline();
    PowerTimeline theirs = new PowerTimeline();
    List<String> violations;
    String figures = "no result";
    try {
      var product = new Installation(schedule, launcher, logs.resolve("init"), false);
      var reference = new Installation(schedule, launcher, product.files(), true);
      product.runInit();
      List<Callable<PowerOutcome>> sides =
          List.of(
              new PowerRun(product, logs.resolve("product"), ours)::execute,
              new PowerRun(reference, logs.resolve("reference"), theirs)::execute);
      List<PowerOutcome> outcomes = ParallelTasks.run(sides, sides.size());
      violations =
          PowerVerdict.violations(
              outcomes.get(0),
              schedule.isLossless() ? outcomes.get(1).withoutLosses() : outcomes.get(1));
      figures = figures(outcomes.get(0)) + " | redis-sentinel: " + figures(outcomes.get(1));
    } catch (IOException | ExecutionException e) {
      violations = List.of("aborted: " + e.getMessage());
    }
    boolean passed = violations.isEmpty();
    String summary =
        "%s: %s | %s | %s"
            .formatted(
                passed ? "PASSED" : "FAILED", schedule.title(), seconds(ours.millis()), figures);
    String details =
        "%s%nSentinel HA:%n%sredis-sentinel with the plain unit:%n%s"
            .formatted(schedule, ours, theirs);
    Files.writeString(logs.resolve("timeline.txt"), details);
    String failure = passed ? "" : "\n" + String.join("\n", violations) + "\n" + details;
    return new SeedReport(schedule.seed(), passed, summary + failure);
  }

  private static String figures(PowerOutcome outcome) {
    boolean hasOutage =
        outcome.checkpoints().stream().anyMatch(state -> state.outage().isPresent());
    return "%d writes lost, longest shutdown %s%s"
        .formatted(
            outcome.lostWrites(),
            seconds(outcome.longestShutdownMillis()),
            hasOutage ? ", did not recover" : "");
  }
}
