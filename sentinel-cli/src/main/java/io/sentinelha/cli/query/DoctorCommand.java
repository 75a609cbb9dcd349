package io.sentinelha.cli.query;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.Output;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Looks for what will hurt before it does. */
@Command(
    name = "doctor",
    description = {
      "Checks a running group and its files for weak spots, and names a remedy for each.",
      "",
      "Quorum against majority, settings that differ, copied ids, announced addresses, clocks,"
          + " priorities, the guard, missing rights, disk, swap and open files. Changes nothing."
    },
    exitCodeList = {
      "0:nothing found",
      "1:failed; the reason is on standard error",
      "2:wrong usage of the command line",
      "3:no master of that name is watched",
      "4:no supervisor answers at that address",
      "5:critical: writes fail, or no failover would happen",
      "6:something else was found",
      "7:the supervisor wants a password, or another one"
    },
    footer = {"  sentinel doctor", "  sentinel doctor mymaster --json"})
public final class DoctorCommand extends ClientCommand {

  @Parameters(paramLabel = "NAME", arity = "0..1", description = "Only this master (all).")
  private Optional<String> master = Optional.empty();

  @Override
  public Integer call() {
    Survey survey = Survey.of(target, master);
    List<Problem> problems = Diagnosis.of(survey);
    if (target.wantsJson()) {
      Output.json(out(), "FindingList", problems);
    } else {
      new StatusText(out(), hasColours())
          .problems(problems, "nothing found; supervisors checked: " + survey.reports().size());
    }
    return Diagnosis.exitStatus(problems);
  }
}
