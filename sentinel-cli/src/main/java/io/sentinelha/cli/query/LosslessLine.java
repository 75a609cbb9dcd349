package io.sentinelha.cli.query;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.ReportedFinding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.LosslessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The lines of {@code status} that say whether a lossless group's guarantee is in effect. */
final class LosslessLine {

  private LosslessLine() {}

  /** Takes each supervisor's report on one group; empty if none of them has a verdict. */
  static Optional<String> of(List<GroupStatus> reports) {
    if (reports.stream().allMatch(report -> report.health().lossless().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        "lossless: "
            + missing(reports)
                .map(why -> "NOT in effect: " + why)
                .orElseGet(() -> inEffect(reports)));
  }

  /** Empty unless the group is of Redis or Valkey servers, and has a working master. */
  static Optional<String> ofReplicaSet(GroupStatus report) {
    JsonNode set = report.json().path("replicaSet");
    if (set.path("inSync").asInt(0) == 0) {
      return Optional.empty();
    }
    String line =
        "replica set: %s of %s members in sync"
            .formatted(set.path("inSync").asInt(0), set.path("members").size());
    JsonNode stay = set.path("whyMembersStay");
    return Optional.of(
        stay.isString() ? line + "; no member can leave, because " + stay.asString("") : line);
  }

  private static Optional<String> missing(List<GroupStatus> reports) {
    if (reports.stream().map(report -> report.setting("write-safety")).distinct().count() > 1) {
      return Optional.of("the supervisors differ in write-safety");
    }
    return reports.stream()
        .flatMap(report -> report.findings().stream())
        .filter(finding -> LosslessState.isEndedBy(finding.code(), finding.isNote()))
        .map(finding -> finding.json().path("text").asString(""))
        .findFirst();
  }

  private static String inEffect(List<GroupStatus> reports) {
    List<GroupStatus> verdicts =
        reports.stream().filter(report -> !report.health().lossless().isEmpty()).toList();
    List<String> unverified = new ArrayList<>();
    verdicts.get(0).findings().stream()
        .filter(finding ->
            LosslessState.isLeftOpenBy(finding.code(), finding.isNote())
                && !isVerified(finding, reports))
        .map(ReportedFinding::subject)
        .sorted()
        .forEach(unverified::add);
    // A Redis Sentinel could lead a failover by other rules.
    if (verdicts.size() < verdicts.get(0).voters()) {
      unverified.add("the supervisors that gave no verdict");
    }
    return unverified.isEmpty()
        ? "in effect"
        : "in effect as far as checked; unverified: " + String.join(", ", unverified);
  }

  /** Whether this is a note about something that another supervisor was able to check. */
  static boolean isVerified(ReportedFinding note, List<GroupStatus> reports) {
    return note.is(FindingCode.LOSSLESS_UNVERIFIED)
        && reports.stream()
            .filter(report -> !report.health().lossless().isEmpty())
            .anyMatch(report ->
                report.findings().stream()
                    .noneMatch(other ->
                        other.is(FindingCode.LOSSLESS_UNVERIFIED)
                            && other.subject().equals(note.subject())));
  }
}
