package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.Output;
import io.sentinelha.cli.base.PrecheckItem;
import io.sentinelha.cli.base.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code doctor} command: reports misconfigurations and risks, each with a remedy. */
@Command(
    name = "doctor",
    description = {
      "Checks a running group and its files for weak spots, and names a remedy for each.",
      "",
      "Quorum against majority, settings that differ, copied ids, announced addresses, clocks,"
          + " priorities, the guard, missing rights, disk, swap and open files; masterauth, ACL users and"
          + " versions of the data nodes, with the order of an upgrade. Changes nothing."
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
    List<Problem> problems =
        Stream.concat(Diagnosis.of(survey).stream(), precheck(survey).stream())
            .sorted(Problem.WORST_FIRST)
            .toList();
    if (target.wantsJson()) {
      Output.json(out(), "FindingList", problems);
    } else {
      new StatusText(out(), hasColours())
          .problems(problems, "nothing found; supervisors checked: " + survey.reports().size());
    }
    return Diagnosis.exitStatus(problems);
  }

  /** Returns one finding per node and cause; a warning if it concerns the current master. */
  private List<Problem> precheck(Survey survey) {
    List<Problem> found = new ArrayList<>();
    try (Session session = target.open()) {
      for (JsonNode group : survey.reports().get(0).masters()) {
        String name = group.path("name").asText();
        Set<String> seen = new HashSet<>();
        for (PrecheckItem item : PrecheckItem.ask(session, name)) {
          boolean isNow = item.blocks() && item.master().equals(group.path("address").asText());
          if (seen.add(item.code() + item.node() + item.remedy())) {
            String severity = isNow ? Problem.WARNING : Problem.ADVICE;
            found.add(new Problem(severity, item.code(), name, item.text(), null, item.remedy()));
          }
        }
      }
    }
    return found;
  }
}
