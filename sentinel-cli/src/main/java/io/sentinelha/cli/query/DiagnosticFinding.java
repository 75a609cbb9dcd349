package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A problem that {@code status} or {@code doctor} reports, with its remedy.
 *
 * @param master empty if it concerns a supervisor
 * @param forMillis how long it has lasted; null if unknown
 */
record DiagnosticFinding(
    String severity,
    String code,
    String master,
    String text,
    @Nullable Long forMillis,
    String remedy) {

  static final String CRITICAL = "critical";
  static final String WARNING = "warning";
  static final String ADVICE = "advice";

  static final Comparator<DiagnosticFinding> WORST_FIRST =
      Comparator.comparing((DiagnosticFinding p) -> !p.code.equals("outage"))
          .thenComparing(p -> List.of(CRITICAL, WARNING, ADVICE).indexOf(p.severity));

  static DiagnosticFinding of(String master, JsonNode finding) {
    JsonNode age = finding.path("forMillis");
    return new DiagnosticFinding(
        finding.path("severity").asText(),
        finding.path("code").asText(),
        master,
        finding.path("text").asText(),
        age.isNumber() ? age.asLong() : null,
        finding.path("remedy").asText());
  }

  DiagnosticFinding withPrefix(String before) {
    return new DiagnosticFinding(severity, code, master, before + text, forMillis, remedy);
  }

  String sentence() {
    return (master.isEmpty() ? "" : master + ": ")
        + text
        + (forMillis == null ? "" : " (for " + duration(forMillis) + ")");
  }

  static String duration(long millis) {
    Duration time = Duration.ofMillis(millis);
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    }
    return time.toHours() < 2 ? time.toMinutes() + " min" : time.toHours() + " h";
  }
}
