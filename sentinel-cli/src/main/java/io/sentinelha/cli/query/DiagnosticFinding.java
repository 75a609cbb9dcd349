package io.sentinelha.cli.query;

import com.fasterxml.jackson.annotation.JsonValue;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.FindingJson;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RoughDuration;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A {@link Finding} as a command prints it: under the name of its master.
 *
 * @param master empty if it concerns a supervisor
 */
record DiagnosticFinding(String master, Finding finding) {

  static final Comparator<DiagnosticFinding> WORST_FIRST =
      Comparator.comparing(DiagnosticFinding::finding, Finding.WORST_FIRST);

  /** Replies have durations, and findings have moments. This one is later than any of them. */
  private static final long NOW = 1L << 50;

  /** The keys of --json. */
  record Json(
      String severity,
      String code,
      String master,
      String text,
      @Nullable Long forMillis,
      String remedy,
      @Nullable String command,
      int rank) {}

  static DiagnosticFinding of(String master, JsonNode finding, Remedy remedy) {
    return new DiagnosticFinding(master, FindingJson.read(finding, NOW, remedy));
  }

  boolean is(FindingCode code) {
    return code.is(finding);
  }

  boolean is(Severity severity) {
    return finding.severity() == severity;
  }

  /** A risk that a healthy group may accept. It is shown apart, and changes no exit status. */
  boolean isNote() {
    return finding.isNote() || FindingCode.isNote(finding.code());
  }

  String label() {
    return isNote() ? "note" : FindingJson.wireName(finding.severity());
  }

  Remedy remedy() {
    return Remedy.of(finding);
  }

  DiagnosticFinding withPrefix(String before) {
    return new DiagnosticFinding(master, finding.withText(before + finding.text()));
  }

  DiagnosticFinding withSuffix(String after) {
    return new DiagnosticFinding(master, finding.withText(finding.text() + after));
  }

  DiagnosticFinding withRemedy(Remedy other) {
    return new DiagnosticFinding(master, other.replacingThatOf(finding));
  }

  String sentence() {
    return (master.isEmpty() ? "" : master + ": ")
        + finding.text()
        + (finding.since() < 0 ? "" : " (for " + RoughDuration.of(NOW - finding.since()) + ")");
  }

  @JsonValue
  Json json() {
    return new Json(
        label(),
        finding.code(),
        master,
        finding.text(),
        finding.since() < 0 ? null : NOW - finding.since(),
        finding.remedy(),
        finding.command().orElse(null),
        FindingJson.rank(finding.impact()));
  }
}
