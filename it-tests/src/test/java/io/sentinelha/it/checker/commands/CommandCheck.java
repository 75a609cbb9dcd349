package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.RunTranscript;
import io.sentinelha.it.checker.SeededCheck;
import java.io.IOException;
import java.nio.file.Path;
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
    return hasStandby
        ? CommandScheduleGenerator.drawPlain(seed).afterStandbyTrip()
        : CommandScheduleGenerator.draw(seed);
  }

  @Override
  protected void requireServers(CommandSchedule schedule) {
    schedule.shape().servers().forEach(server -> CheckedGroup.program(server, Path.of("")));
  }

  @Override
  protected SeedReport check(CommandSchedule schedule, Path launcher, Path directory)
      throws IOException, InterruptedException {
    return RunTranscript.report(
        schedule.seed(),
        schedule.title(),
        schedule.toString(),
        directory,
        log -> CommandRun.execute(schedule, launcher, directory, log));
  }
}
