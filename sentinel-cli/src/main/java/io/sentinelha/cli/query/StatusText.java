package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.cli.base.Output;
import io.sentinelha.cli.base.Refusal;
import io.sentinelha.cli.query.Survey.Sight;
import io.sentinelha.core.engine.TextRule;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats a group's status for the terminal: problems first, then nodes and supervisors. */
final class StatusText {

  /** With more masters than this, each healthy one gets a single line. */
  private static final int MOST_IN_FULL = 3;

  private static final int MOST_ALIKE = 10;
  private static final int RED = 31;
  private static final int GREEN = 32;
  private static final int YELLOW = 33;

  private final PrintWriter out;
  private final boolean hasColours;

  StatusText(PrintWriter out, boolean hasColours) {
    this.out = out;
    this.hasColours = hasColours;
  }

  void problems(List<Problem> problems, String otherwise) {
    if (problems.isEmpty()) {
      out.println(painted(GREEN, "OK") + "  " + otherwise);
    }
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (Problem problem : problems) {
      if (counts.merge(problem.code(), 1, Integer::sum) > MOST_ALIKE) {
        continue;
      }
      String label = String.format("%-8s", problem.severity().toUpperCase(Locale.ROOT));
      out.println(
          painted(problem.severity().equals(Problem.CRITICAL) ? RED : YELLOW, label)
              + "  "
              + TextRule.visible(problem.sentence()));
      out.println("          to do: " + TextRule.visible(problem.remedy()));
    }
    counts.values().removeIf(count -> count <= MOST_ALIKE);
    counts.forEach(
        (code, count) ->
            Output.line(
                out,
                "... and %s more of the kind %s; --json has all",
                count - MOST_ALIKE,
                TextRule.visible(code)));
  }

  void groups(Survey survey, List<Problem> problems) {
    Map<String, List<Sight>> all = survey.sights();
    Set<String> troubled = problems.stream().map(Problem::master).collect(Collectors.toSet());
    List<Map<String, String>> healthy = new ArrayList<>();
    all.forEach(
        (name, sights) -> {
          JsonNode master = sights.get(0).master();
          if (all.size() <= MOST_IN_FULL || troubled.contains(name)) {
            group(survey, sights);
          } else {
            healthy.add(summary(name, master));
          }
        });
    if (!healthy.isEmpty()) {
      out.println();
      Output.table(out, List.of("healthy", "master", "replicas", "supervisors"), healthy);
    }
  }

  private static Map<String, String> summary(String name, JsonNode master) {
    String address = master.path("address").asText();
    String replicas = Integer.toString(master.path("nodes").size() - 1);
    String voters = master.path("usable").asText();
    return Map.of("healthy", name, "master", address, "replicas", replicas, "supervisors", voters);
  }

  private void group(Survey survey, List<Sight> sights) {
    JsonNode master = sights.get(0).master();
    out.println();
    out.println(
        TextRule.visible(
            String.format(
                "%s: quorum %s, %s of %s supervisors can vote, epoch %s, write-safety %s",
                master.path("name").asText(),
                master.at("/settings/quorum"),
                master.path("usable"),
                master.path("voters"),
                master.path("epoch"),
                master.at("/settings/write-safety").asText())));
    master.path("nodes").forEach(this::node);
    for (Sight sight : sights) {
      boolean isUp = sight.master().path("state").asText().equals("ok");
      String seen = sight.master().path("address").asText() + (isUp ? " up" : " DOWN");
      String state = "sees master " + seen + inZone(sight.zone());
      row("supervisor", sight.supervisor(), isUp ? GREEN : RED, state);
    }
    for (JsonNode peer : master.path("supervisors")) {
      String address = peer.path("address").asText();
      Refusal why = survey.silent().get(address);
      if (why != null) {
        boolean isDown = peer.path("state").asText().equals("down");
        String state =
            (isDown ? "DOWN" : "no status: " + why.text()) + inZone(peer.path("zone").asText(""));
        row("supervisor", address, isDown ? RED : YELLOW, state);
      }
    }
  }

  private void node(JsonNode node) {
    String role = node.path("role").asText();
    String address = node.path("address").asText();
    JsonNode lag = node.path("lagBytes");
    String zone = inZone(node.path("zone").asText(""));
    switch (node.path("state").asText()) {
      case "down" -> row(role, address, RED, "DOWN" + zone);
      case "unlinked" -> row(role, address, YELLOW, "not replicating" + zone);
      default -> {
        String details = ", lag " + lag + " bytes, priority " + node.path("priority");
        row(role, address, GREEN, "up" + (lag.isNumber() ? details : "") + zone);
      }
    }
  }

  private static String inZone(String zone) {
    return zone.isEmpty() ? "" : ", zone " + zone;
  }

  private void row(String role, String address, int colour, String state) {
    out.println(
        TextRule.visible(String.format("  %-10s  %-21s  ", role, address))
            + painted(colour, state));
  }

  private String painted(int colour, String text) {
    return hasColours
        ? "\033[" + colour + "m" + TextRule.visible(text) + "\033[0m"
        : TextRule.visible(text);
  }
}
