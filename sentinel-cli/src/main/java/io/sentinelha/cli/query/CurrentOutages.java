package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.ReportedFinding;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.FindingJson;
import io.sentinelha.core.status.RoughDuration;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The status entries of the masters that are down now. Queries print these first. */
record CurrentOutages(List<GroupStatus> masters, List<DiagnosticFinding> problems) {

  private static final CurrentOutages NONE = new CurrentOutages(List.of(), List.of());

  /** Returns none if the status request fails, so that the calling command still works. */
  static CurrentOutages at(SupervisorClient target, Optional<String> name, CommandSpec command) {
    try {
      boolean isAnyDown = target.request("MASTERS").instances().stream().anyMatch(Instance::isDown);
      return isAnyDown
          ? of(SupervisorStatusReply.of(target, name), RemedyConnection.of(command))
          : NONE;
    } catch (CommandFailedException e) {
      return NONE;
    }
  }

  private static CurrentOutages of(SupervisorStatusReply reply, RemedyConnection connection) {
    List<GroupStatus> down = reply.masters().stream().filter(m -> !m.isMasterUp()).toList();
    return new CurrentOutages(
        down,
        down.stream()
            .map(m -> reply.finding(connection, m.name(), cause(m)))
            .sorted(Comparator.comparing(problem -> !problem.is(FindingCode.OUTAGE)))
            .toList());
  }

  /** The finding about the outage, which a disagreement may precede. */
  private static JsonNode cause(GroupStatus master) {
    return master.findings().stream()
        .filter(finding -> finding.rank() == FindingJson.rank(Impact.OUTAGE))
        .findFirst()
        .or(() -> master.findings().stream().findFirst())
        .map(ReportedFinding::json)
        .orElse(MissingNode.getInstance());
  }

  boolean isAnyStuck() {
    return problems().stream().anyMatch(problem -> problem.is(FindingCode.OUTAGE));
  }

  void print(PrintWriter out, boolean hasColours) {
    if (!masters.isEmpty()) {
      new StatusFormatter(out, hasColours).problems(problems(), "");
      out.println();
    }
  }

  /** Prints what the supervisor has observed since it marked each master as down. */
  void printTimelines(PrintWriter out) {
    for (GroupStatus master : masters) {
      Map<String, String> names = new HashMap<>();
      master.supervisors().forEach(peer -> names.put(peer.id(), peer.address()));
      out.println("TIMELINE SO FAR of " + master.name() + ", as seen by the contacted supervisor");
      for (GroupStatus.OutageEntry moment : master.outage()) {
        String ago = RoughDuration.of(moment.agoMillis());
        ResultPrinter.line(
            out,
            "  %7s ago  %s",
            ago,
            TimelineEntryFormatter.of(moment.what(), moment.subject(), moment.details(), names));
      }
      out.println();
    }
  }
}
