package io.sentinelha.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.cli.base.Output;
import io.sentinelha.cli.base.Refusal;
import io.sentinelha.cli.base.Target;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The status entries of the masters that are down now. Queries print these first. */
record Outages(List<JsonNode> masters) {

  /** Returns none if the status request fails, so that the calling command still works. */
  static Outages at(Target target, Optional<String> name) {
    try {
      boolean isAnyDown =
          target.ask("MASTERS").maps().stream()
              .anyMatch(m -> m.getOrDefault("flags", "").contains("s_down"));
      return new Outages(
          isAnyDown
              ? Report.of(target, name).masters().stream()
                  .filter(m -> !m.path("state").asText().equals("ok"))
                  .toList()
              : List.of());
    } catch (Refusal e) {
      return new Outages(List.of());
    }
  }

  List<Problem> problems() {
    return masters.stream()
        .map(m -> Problem.of(m.path("name").asText(), m.path("findings").path(0)))
        .sorted(Problem.WORST_FIRST)
        .toList();
  }

  boolean isAnyStuck() {
    return problems().stream().anyMatch(problem -> problem.code().equals("outage"));
  }

  void print(PrintWriter out, boolean hasColours) {
    if (!masters.isEmpty()) {
      new StatusText(out, hasColours).problems(problems(), "");
      out.println();
    }
  }

  /** Prints what the supervisor has observed since it marked each master as down. */
  void printTimelines(PrintWriter out) {
    for (JsonNode master : masters) {
      Map<String, String> names = new HashMap<>();
      master
          .path("supervisors")
          .forEach(peer -> names.put(peer.path("id").asText(), peer.path("address").asText()));
      out.println(
          "TIMELINE SO FAR of "
              + master.path("name").asText()
              + ", as seen by the contacted supervisor");
      for (JsonNode moment : master.path("outage")) {
        String ago = Problem.duration(moment.path("agoMillis").asLong());
        Output.line(out, "  %7s ago  %s", ago, MomentText.of(moment, names));
      }
      out.println();
    }
  }
}
