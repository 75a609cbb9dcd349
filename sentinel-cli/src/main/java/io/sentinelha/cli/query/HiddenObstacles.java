package io.sentinelha.cli.query;

import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.ConnectionOptions;
import io.sentinelha.cli.base.RemedyConnection;
import io.sentinelha.core.status.CertificateFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/** The findings that would spoil a failover, but that the simulation of what-if cannot meet. */
final class HiddenObstacles {

  private static final Set<String> CODES = Set.of(CertificateFindings.EXPIRED, "promotion-refused");

  private HiddenObstacles() {}

  /** Returns none if the status request fails, so that the forecast is still shown. */
  static List<DiagnosticFinding> at(
      ConnectionOptions target, Optional<String> name, CommandSpec command) {
    SupervisorStatusReply reply;
    try {
      reply = SupervisorStatusReply.of(target, name);
    } catch (CommandFailedException e) {
      return List.of();
    }
    RemedyConnection connection = RemedyConnection.of(command);
    List<DiagnosticFinding> all = new ArrayList<>();
    for (var master : reply.masters()) {
      String masterName = master.path("name").asText();
      master.path("findings").forEach(f -> all.add(reply.finding(connection, masterName, f)));
    }
    return all.stream()
        .filter(f -> CODES.contains(f.code()) && f.severity().equals(DiagnosticFinding.CRITICAL))
        .toList();
  }
}
