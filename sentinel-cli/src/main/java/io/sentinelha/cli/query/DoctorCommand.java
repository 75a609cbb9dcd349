package io.sentinelha.cli.query;

import io.sentinelha.cli.client.ClientCommand;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.MasterName;
import io.sentinelha.cli.client.Prechecks;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.ReportedFinding;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.ShellCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code doctor} command: reports misconfigurations and risks, each with a remedy. */
@Command(
    name = "doctor",
    description = {
      "Checks a running group for misconfigurations and risks, and suggests a remedy for each.",
      "",
      "Checks the quorum against the majority, differing settings, duplicate IDs,"
          + " announced addresses, clocks, replica priorities, the write guard, permissions,"
          + " disk, swap and open files. On data nodes it checks masterauth, ACL users and"
          + " versions, and suggests an upgrade order. Changes nothing.",
      "",
      "NAME may be a pattern. With more than three groups, equal findings are merged.",
      "",
      "Against a Redis Sentinel, it checks what that one reports, and lists "
          + "the writes it would lose."
    },
    exitCodeList = {
      "0:no findings, or only notes",
      ClientCommand.NO_SUCH_MASTER,
      "5:critical: writes fail, or a fault prevents failovers",
      "6:other findings"
    },
    footer = {
      "  sentinel doctor",
      "  sentinel doctor mymaster --json",
      "  sentinel doctor 'shop.*'"
    })
public final class DoctorCommand extends ClientCommand {

  @Mixin private MasterName.Filter filter = new MasterName.Filter();

  @Override
  public Integer call() {
    GroupStatusReplies survey = GroupStatusReplies.of(target, filter.get());
    List<DiagnosticFinding> checked =
        Stream.concat(
                Diagnosis.of(survey, RemedyConnection.of(spec)).stream(), precheck(survey).stream())
            .toList();
    List<DiagnosticFinding> notes = checked.stream().filter(DiagnosticFinding::isNote).toList();
    List<DiagnosticFinding> problems =
        checked.stream()
            .filter(finding -> !finding.isNote())
            .sorted(DiagnosticFinding.WORST_FIRST)
            .toList();
    if (wantsJson()) {
      ResultPrinter.json(out(), "FindingList", Map.of("items", problems, "notes", notes));
    } else {
      StatusFormatter text = new StatusFormatter(out(), hasColours());
      int groups = survey.views().size();
      text.problems(
          new GroupOverview(groups, problems).merged(),
          "nothing found; supervisors checked: " + survey.reports().size());
      text.list(new GroupOverview(groups, notes).merged());
      text.versions(survey);
    }
    return Diagnosis.exitStatus(problems);
  }

  /** What identifies a problem, whichever check has found it. Earlier commands are alternatives. */
  private record Identity(String code, String subject, Optional<ShellCommand> lastCommand) {
    Identity(Finding finding) {
      this(
          finding.code(),
          finding.subject(),
          Remedy.of(finding).commands().stream().reduce((earlier, later) -> later));
    }
  }

  /** Returns one finding per node and cause; a warning if it concerns the current master. */
  private List<DiagnosticFinding> precheck(GroupStatusReplies survey) {
    List<DiagnosticFinding> found = new ArrayList<>();
    SupervisorStatusReply reply = survey.reports().get(0);
    if (reply.comesFromRedisSentinel()) {
      return found; // It cannot show its nodes' logins and settings.
    }
    RemedyConnection connection = RemedyConnection.of(spec);
    try (SupervisorConnection session = target.open()) {
      Prechecks prechecks = new Prechecks(session, item -> reply.remedy(connection, item));
      for (GroupStatus group : reply.masters()) {
        String name = group.name();
        Set<Identity> shown = new HashSet<>();
        for (ReportedFinding inStatus : group.findings()) {
          shown.add(new Identity(reply.finding(connection, name, inStatus.json()).finding()));
        }
        for (Precheck.Item item : prechecks.fetchWithNotes(name)) {
          boolean isNow = item.blocks() && item.master().equals(Endpoint.parse(group.address()));
          Finding finding = item.finding().withSeverity(isNow ? Severity.WARNING : Severity.ADVICE);
          Identity identity = new Identity(finding);
          // An item about two nodes recurs for each possible master; one about a single node does
          // not.
          boolean mayRecur = !item.master().equals(item.node());
          if (mayRecur ? shown.add(identity) : !shown.contains(identity)) {
            found.add(new DiagnosticFinding(name, finding));
          }
        }
      }
    }
    return found;
  }
}
