package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.ResultPrinter;
import io.sentinelha.cli.query.GroupStatusReplies.SupervisorMasterView;
import io.sentinelha.core.engine.TextValidator;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Formats a group's status for the terminal: problems first, then its members. */
record StatusFormatter(PrintWriter out, boolean hasColours) {

  /** With more masters than this, each healthy one gets a single line. */
  private static final int MAX_DETAILED_MASTERS = 3;

  private static final int MAX_PER_CODE = 10;
  private static final int RED = 31;
  private static final int GREEN = 32;
  private static final int YELLOW = 33;

  void problems(List<DiagnosticFinding> problems, String otherwise) {
    if (problems.isEmpty()) {
      out.println(coloured(GREEN, "OK") + "  " + otherwise);
    }
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (DiagnosticFinding problem : problems) {
      if (counts.merge(problem.code(), 1, Integer::sum) > MAX_PER_CODE) {
        continue;
      }
      String label = String.format("%-8s", problem.severity().toUpperCase(Locale.ROOT));
      out.println(
          coloured(problem.severity().equals(DiagnosticFinding.CRITICAL) ? RED : YELLOW, label)
              + "  "
              + TextValidator.visible(problem.sentence()));
      out.println("          to do: " + TextValidator.visible(problem.remedy()));
    }
    counts.values().removeIf(count -> count <= MAX_PER_CODE);
    counts.forEach(
        (code, count) ->
            ResultPrinter.line(
                out,
                "... and %s more of the kind %s; --json has all",
                count - MAX_PER_CODE,
                TextValidator.visible(code)));
  }

  void groups(GroupStatusReplies survey, List<DiagnosticFinding> problems) {
    Map<String, List<SupervisorMasterView>> all = survey.views();
    Set<String> troubled =
        problems.stream().map(DiagnosticFinding::master).collect(Collectors.toSet());
    List<Map<String, String>> healthy = new ArrayList<>();
    all.forEach(
        (name, views) -> {
          JsonNode master = views.get(0).master();
          if (all.size() <= MAX_DETAILED_MASTERS || troubled.contains(name)) {
            group(survey, views);
          } else {
            healthy.add(summary(name, master));
          }
        });
    if (!healthy.isEmpty()) {
      out.println();
      ResultPrinter.table(out, List.of("healthy", "master", "replicas", "supervisors"), healthy);
    }
  }

  private static Map<String, String> summary(String name, JsonNode master) {
    String address = master.path("address").asText();
    String replicas = Integer.toString(master.path("nodes").size() - 1);
    String voters = master.path("usable").asText();
    return Map.of("healthy", name, "master", address, "replicas", replicas, "supervisors", voters);
  }

  private void group(GroupStatusReplies survey, List<SupervisorMasterView> views) {
    JsonNode master = views.get(0).master();
    out.println();
    out.println(
        TextValidator.visible(
            String.format(
                "%s: quorum %s, %s of %s supervisors usable, epoch %s, write-safety %s",
                master.path("name").asText(),
                master.at("/settings/quorum").asText(),
                master.path("usable").asText(),
                master.path("voters").asText(),
                master.path("epoch").asText(),
                master.at("/settings/write-safety").asText())));
    master.path("nodes").forEach(this::node);
    for (SupervisorMasterView view : views) {
      boolean isUp = view.master().path("state").asText().equals("ok");
      String seen = view.master().path("address").asText() + (isUp ? " up" : " DOWN");
      String state = "sees master " + seen + inZone(view.zone());
      row("supervisor", view.supervisor(), isUp ? GREEN : RED, state);
    }
    for (JsonNode peer : master.path("supervisors")) {
      String address = peer.path("address").asText();
      CommandFailedException why = survey.silent().get(address);
      if (why != null) {
        boolean isDown = peer.path("state").asText().equals("down");
        String state =
            (isDown ? "DOWN" : "no status: " + why.text()) + inZone(peer.path("zone").asText(""));
        row("supervisor", address, isDown ? RED : YELLOW, state);
      }
    }
    proxies(views);
  }

  private void proxies(List<SupervisorMasterView> views) {
    Map<String, List<JsonNode>> registrations =
        views.stream()
            .flatMap(view -> view.master().path("proxies").valueStream())
            .collect(
                Collectors.groupingBy(
                    proxy -> proxy.path("id").asText(), LinkedHashMap::new, Collectors.toList()));
    registrations.values().forEach(all -> proxy(all.get(0), all.size(), views.size()));
  }

  /** A leader drains only the proxies that it knows, so a missing registration is shown. */
  private void proxy(JsonNode proxy, int registrations, int supervisors) {
    long clients = proxy.path("clients").asLong();
    boolean isKnownToAll = registrations == supervisors;
    String state =
        "up, "
            + clients
            + (clients == 1 ? " client" : " clients")
            + inZone(proxy.path("zone").asText(""));
    String gap =
        isKnownToAll
            ? ""
            : ", registered with only " + registrations + " of " + supervisors + " supervisors";
    row("proxy", proxy.path("address").asText(), isKnownToAll ? GREEN : YELLOW, state + gap);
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
        String details =
            ", lag " + lag.asText() + " bytes, priority " + node.path("priority").asText();
        row(role, address, GREEN, "up" + (lag.isNumber() ? details : "") + zone);
      }
    }
  }

  private static String inZone(String zone) {
    return zone.isEmpty() ? "" : ", zone " + zone;
  }

  private void row(String role, String address, int colour, String state) {
    out.println(
        TextValidator.visible(String.format("  %-10s  %-21s  ", role, address))
            + coloured(colour, state));
  }

  private String coloured(int colour, String text) {
    return hasColours
        ? "\033[" + colour + "m" + TextValidator.visible(text) + "\033[0m"
        : TextValidator.visible(text);
  }
}
