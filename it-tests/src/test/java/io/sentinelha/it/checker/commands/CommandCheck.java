package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.SeededCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code bin/checker commands}: runs a schedule of an operator's commands. */
public final class CommandCheck extends SeededCheck<CommandSchedule> {

  @Option(names = "--standby", description = "Begin each schedule with the standby commands.")
  private boolean hasStandby;

  CommandCheck() {
    super(/* defaultCount= */ 100, /* defaultParallel= */ 3);
  }

  @Override
  protected CommandSchedule draw(long seed) {
    CommandSchedule drawn = CommandScheduleGenerator.draw(seed);
    return hasStandby ? drawn.afterStandbyTrip() : drawn;
  }

  @Override
  protected void requireServers(CommandSchedule schedule) {
    schedule.shape().servers().forEach(server -> CheckedGroup.program(server, Path.of("")));
  }

  /** The report of a failure adds the violation and the transcript. */
  @Override
  protected SeedReport check(CommandSchedule schedule, Path launcher, Path directory)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    StringBuilder transcript = new StringBuilder();
    Optional<String> violation = Optional.empty();
    try {
      CommandRun.execute(
          schedule,
          launcher,
          directory,
          line -> transcript.append("  %s %s%n".formatted(secondsSince(start), line)));
    } catch (RuleViolation e) {
      violation = Optional.of("violation: " + e.getMessage());
    } catch (IOException | RuntimeException e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      violation = Optional.of("aborted: " + trace);
    }
    boolean passed = violation.isEmpty();
    String summary =
        "%s: %s | %s"
            .formatted(passed ? "PASSED" : "FAILED", schedule.title(), secondsSince(start));
    Files.writeString(directory.resolve("transcript.txt"), schedule + "\n" + transcript);
    String failure = violation.map(text -> "\n" + text + "\n" + transcript).orElse("");
    return new SeedReport(schedule.seed(), passed, summary + failure);
  }

  private static String secondsSince(long start) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - start) / 1e9);
  }
}
