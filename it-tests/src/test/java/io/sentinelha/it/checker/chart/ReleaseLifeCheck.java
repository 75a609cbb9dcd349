package io.sentinelha.it.checker.chart;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.it.checker.SeededCheck;
import io.sentinelha.it.checker.SeededCheck.SeedReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** {@code bin/checker release-life}: a group must come back with every write that a volume has. */
public final class ReleaseLifeCheck extends SeededCheck<LifeSchedule> {

  ReleaseLifeCheck() {
    super(/* defaultCount= */ 50, /* defaultParallel= */ 3);
  }

  @Override
  protected LifeSchedule draw(long seed) {
    return LifeSchedule.draw(seed);
  }

  @Override
  protected void requireServers(LifeSchedule schedule) {
    try {
      CheckedCommand.run(
          Path.of("."),
          "sh",
          "-c",
          "command -v \"$0\" && command -v redis-server",
          RenderedRelease.helm());
    } catch (IOException e) {
      throw new IllegalStateException(
          "this check needs redis-server, and helm on the PATH or in HELM", e);
    }
  }

  @Override
  protected SeedReport check(LifeSchedule schedule, Path launcher, Path directory)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    StringBuilder timeline = new StringBuilder();
    Consumer<String> log =
        line ->
            timeline.append("  " + LocalTime.now(ZoneOffset.UTC).withNano(0) + " " + line + "\n");
    try (ImitatedRelease release = new ImitatedRelease(schedule, launcher, directory)) {
      int writes = new LifeRun(schedule, release, log).execute();
      long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      return new SeedReport(
          schedule.seed(),
          true,
          "PASSED: %s | %d s | %d writes kept".formatted(schedule.title(), seconds, writes));
    } catch (RuleViolation | IOException | ExecutionException e) {
      return new SeedReport(
          schedule.seed(),
          false,
          "FAILED: %s | %s%n%s".formatted(schedule.title(), e.getMessage(), timeline));
    } finally {
      Files.writeString(directory.resolve("timeline.txt"), timeline);
    }
  }
}
