package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.cli.base.Refusal;
import io.sentinelha.cli.query.Survey.Sight;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Merges the findings of all supervisors, and adds those that only a comparison reveals. */
final class Diagnosis {

  private static final long CLOCK_TOLERANCE_MILLIS = 1_000;
  private static final int CRITICAL_STATUS = 5;
  private static final int WARNING_STATUS = 6;

  private final List<Problem> found = new ArrayList<>();

  private Diagnosis() {}

  /** Returns all findings, the most severe first. */
  static List<Problem> of(Survey survey) {
    Diagnosis diagnosis = new Diagnosis();
    for (Map.Entry<String, List<Sight>> master : survey.sights().entrySet()) {
      diagnosis.merge(master.getKey(), master.getValue());
      diagnosis.compare(master.getKey(), master.getValue());
    }
    survey.reports().forEach(diagnosis::supervisor);
    survey.silent().forEach(diagnosis::notChecked);
    return diagnosis.found.stream().sorted(Problem.WORST_FIRST).toList();
  }

  static int exitStatus(List<Problem> problems) {
    if (problems.isEmpty()) {
      return 0;
    }
    return problems.get(0).severity().equals(Problem.CRITICAL) ? CRITICAL_STATUS : WARNING_STATUS;
  }

  private void add(String severity, String code, String master, String text, String remedy) {
    found.add(new Problem(severity, code, master, text, null, remedy));
  }

  private void notChecked(String address, Refusal why) {
    String text = "supervisor " + address + " was not checked: " + why.text();
    String remedy =
        why.status() == Refusal.FAILED
            ? "none if it is a Redis Sentinel; otherwise upgrade it"
            : "check it from its own machine";
    add(Problem.ADVICE, "not-asked", "", text, remedy);
  }

  private void merge(String name, List<Sight> sights) {
    Map<String, Map<String, JsonNode>> alike = new LinkedHashMap<>();
    for (Sight sight : sights) {
      for (JsonNode finding : sight.master().path("findings")) {
        String key = finding.path("code").asText() + " " + finding.path("subject").asText();
        alike.computeIfAbsent(key, k -> new LinkedHashMap<>()).put(sight.supervisor(), finding);
      }
    }
    for (Map<String, JsonNode> told : alike.values()) {
      Problem problem = Problem.of(name, told.values().iterator().next());
      found.add(
          told.size() == sights.size()
              ? problem
              : problem.behind("as seen by " + String.join(" and ", told.keySet()) + " only: "));
    }
  }

  private void compare(String name, List<Sight> sights) {
    Optional<String> addresses = difference(sights, "/address");
    if (addresses.isPresent()) {
      String text = "the supervisors report different masters: " + addresses.get();
      String remedy = "if this lasts, check the network between the supervisors";
      add(Problem.CRITICAL, "disagreement", name, text, remedy);
    }
    for (Map.Entry<String, JsonNode> setting :
        sights.get(0).master().path("settings").properties()) {
      String key = setting.getKey();
      String remedy = "sentinel set --all " + name + " " + key + " VALUE";
      difference(sights, "/settings/" + key)
          .map(values -> key + " differs: " + values)
          .ifPresent(text -> add(Problem.ADVICE, "settings-differ", name, text, remedy));
    }
  }

  private static Optional<String> difference(List<Sight> sights, String field) {
    return sights.stream().map(s -> s.master().at(field)).distinct().count() == 1
        ? Optional.empty()
        : Optional.of(
            sights.stream()
                .map(s -> s.supervisor() + " has " + s.master().at(field).asText())
                .collect(Collectors.joining(", ")));
  }

  private void supervisor(Report report) {
    String who = "supervisor " + report.address() + " ";
    report
        .status()
        .path("findings")
        .forEach(finding -> found.add(Problem.of("", finding).behind(who)));
    long ahead = report.clockAheadMillis();
    if (Math.abs(ahead) > CLOCK_TOLERANCE_MILLIS) {
      String gap = Problem.duration(Math.abs(ahead)) + (ahead > 0 ? " ahead of" : " behind");
      String text = who + "has a clock " + gap + " this machine's, which distorts timelines";
      add(Problem.ADVICE, "clock", "", text, "run NTP on both");
    }
  }
}
