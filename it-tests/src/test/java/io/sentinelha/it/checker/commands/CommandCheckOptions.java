package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.CommandCheck.SeedVerdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import picocli.CommandLine.Option;

/** The options of {@code bin/checker commands}, and its summary. */
public final class CommandCheckOptions {

  @Option(names = "--seeds", defaultValue = "100", description = "How many schedules to run.")
  private int count;

  @Option(names = "--from", defaultValue = "1", description = "The first of their seeds.")
  private long from;

  @Option(names = "--seed", split = ",", description = "Run only these seeds.")
  private List<Long> seeds = new ArrayList<>();

  @Option(names = "--parallel", defaultValue = "3", description = "Schedules at the same time.")
  private int parallel;

  @Option(names = "--describe", description = "List the schedules without running them.")
  private boolean describes;

  @Option(names = "--standby", description = "Begin each schedule with the standby commands.")
  private boolean hasStandby;

  /** Returns what is wrong with the options or the environment. */
  public Optional<String> usageError() {
    if (count < 1 || parallel < 1) {
      return Optional.of("--seeds and --parallel must be positive");
    }
    try {
      if (!describes) {
        schedules().stream()
            .flatMap(schedule -> schedule.shape().servers().stream())
            .forEach(server -> CheckedGroup.program(server, Path.of("")));
      }
      return Optional.empty();
    } catch (IllegalStateException missingServer) {
      return Optional.ofNullable(missingServer.getMessage());
    }
  }

  private List<CommandSchedule> schedules() {
    List<Long> all =
        seeds.isEmpty() ? LongStream.range(from, from + count).boxed().toList() : seeds;
    return all.stream()
        .distinct()
        .map(CommandScheduleGenerator::draw)
        .map(drawn -> hasStandby ? drawn.afterStandbyTrip() : drawn)
        .toList();
  }

  /** Prints a report for each seed and a summary, and returns whether all of them passed. */
  public boolean run(Path launcher, boolean keepsLogs)
      throws InterruptedException, ExecutionException {
    List<CommandSchedule> schedules = schedules();
    if (describes) {
      schedules.forEach(System.out::println);
      return true;
    }
    var check = new CommandCheck(launcher.toAbsolutePath(), keepsLogs, System.out::println);
    List<Long> failed = check.run(schedules, parallel).stream().map(SeedVerdict::seed).toList();
    System.out.println(
        failed.isEmpty()
            ? "PASSED: all %d seeds".formatted(schedules.size())
            : "FAILED: %d of %d seeds: %s".formatted(failed.size(), schedules.size(), failed));
    return failed.isEmpty();
  }
}
