package io.sentinelha.it.metrics;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The shipped Grafana dashboard. */
record Dashboard(JsonNode json) {

  static final String STATUS = "Status";
  static final String WRITES = "Can clients write?";
  static final String FAILOVER = "Would a failover work?";
  static final String SUPERVISORS = "Supervisors";
  static final String PROXIES = "Proxies";
  static final String FINDINGS = "What is wrong?";

  static Dashboard read() throws IOException {
    return new Dashboard(
        new ObjectMapper()
            .readTree(CheckedCommand.ROOT.resolve("deploy/grafana-dashboard.json").toFile()));
  }

  /** Without the rows, but with the panels of collapsed ones. */
  List<JsonNode> panels() {
    return json.findParents("targets");
  }

  /** The query of each panel and annotation by its title, with the groups that match selected. */
  Map<String, String> queries(String groups) {
    Map<String, String> all = new LinkedHashMap<>();
    panels()
        .forEach(panel ->
            all.put(panel.path("title").asString(), panel.at("/targets/0/expr").asString()));
    json.at("/annotations/list")
        .forEach(mark -> all.put(mark.path("name").asString(), mark.path("expr").asString()));
    all.replaceAll((title, query) ->
        query
            .replace("$job", "sentinel.*")
            .replace("$proxy_job", "redis-proxy")
            .replace("$master", groups)
            .replace("$__range", "6h")
            .replaceAll("\\$__(rate_)?interval", "5m"));
    return all;
  }

  /** What a tile shows for a value, as in "red: No". */
  String tile(String title, double value) {
    JsonNode field =
        panels().stream()
            .filter(panel -> panel.path("title").asString().equals(title))
            .findFirst()
            .orElseThrow()
            .at("/fieldConfig/defaults");
    String colour = "";
    for (JsonNode step : field.at("/thresholds/steps")) {
      if (step.path("value").isNull() || value >= step.path("value").asDouble()) {
        colour = step.path("color").asString();
      }
    }
    return colour
        + ": "
        + field.requiredAt("/mappings/0/options/" + (int) value + "/text").asString();
  }
}
