package io.sentinelha.it.checker.chart;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.JsonOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/** The objects that {@code helm template} makes of the chart. */
record RenderedRelease(String namespace, List<JsonNode> objects) {

  /** Many seeds have the same values. */
  private static final Map<String, RenderedRelease> RENDERED = new HashMap<>();

  /** The checker has no YAML parser, so a second chart converts the output. */
  private static final String TO_JSON =
      """
      {{- range .Files.Get "objects" | splitList "\\n---\\n" }}
      ---
      {{ print . "\\n" | fromYaml | toJson }}
      {{- end }}
      """;

  static String helm() {
    return Objects.requireNonNullElse(System.getenv("HELM"), "helm");
  }

  /** The release has the name of its namespace. */
  static synchronized RenderedRelease render(
      Path chart, String namespace, String values, Path directory) throws IOException {
    String key = chart + " " + namespace + " " + values;
    RenderedRelease release = RENDERED.get(key);
    if (release == null) {
      release = runHelm(chart, namespace, values, directory);
      RENDERED.put(key, release);
    }
    return release;
  }

  private static RenderedRelease runHelm(
      Path chart, String namespace, String values, Path directory) throws IOException {
    Path converter = directory.resolve(namespace + "-rendered");
    Files.writeString(
        Files.createDirectories(converter.resolve("templates")).resolve("json.yaml"), TO_JSON);
    Files.writeString(
        converter.resolve("Chart.yaml"), "{apiVersion: v2, name: json, version: 1.0.0}");
    Files.writeString(
        converter.resolve("objects"),
        CheckedCommand.run(
            directory,
            helm(),
            "template",
            namespace,
            "" + chart,
            "-n",
            namespace,
            "--set",
            values));
    List<JsonNode> objects = new ArrayList<>();
    for (String line : CheckedCommand.run(converter, helm(), "template", ".").lines().toList()) {
      if (line.startsWith("{")) {
        objects.add(JsonOutput.parse(line));
      }
    }
    return new RenderedRelease(namespace, objects);
  }

  boolean hasHook(String event) {
    return objects.stream()
        .anyMatch(
            object -> object.at("/metadata/annotations/helm.sh~1hook").asString("").equals(event));
  }

  /** The spec of a component's pods. */
  JsonNode pod(String component) {
    return objects.stream()
        .map(object -> object.at("/spec/template"))
        .filter(pod ->
            pod.at("/metadata/labels/app.kubernetes.io~1component").asString("").equals(component))
        .findFirst()
        .orElseThrow()
        .path("spec");
  }

  /** The files of the ConfigMaps that a pod mounts. */
  Map<String, String> filesOf(JsonNode pod) {
    List<JsonNode> names =
        pod.findValues("configMap").stream().map(map -> map.path("name")).toList();
    Map<String, String> files = new HashMap<>();
    objects.stream()
        .filter(object -> object.path("kind").asString("").equals("ConfigMap"))
        .filter(object -> names.contains(object.at("/metadata/name")))
        .flatMap(object -> object.path("data").properties().stream())
        .forEach(file -> files.put(file.getKey(), file.getValue().asString("")));
    return files;
  }
}
