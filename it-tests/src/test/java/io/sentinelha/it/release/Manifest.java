package io.sentinelha.it.release;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The Kubernetes objects that Helm has rendered. */
record Manifest(List<JsonNode> objects) {

  static Manifest parse(String text) {
    LoaderOptions strict = new LoaderOptions();
    strict.setAllowDuplicateKeys(false);
    ObjectMapper json = new ObjectMapper();
    List<JsonNode> objects = new ArrayList<>();
    for (Object document : new Yaml(strict).loadAll(text)) {
      if (document != null) {
        objects.add(json.valueToTree(document));
      }
    }
    return new Manifest(objects);
  }

  static String name(JsonNode object) {
    return object.at("/metadata/name").asString();
  }

  static Map<String, String> strings(JsonNode map) {
    Map<String, String> strings = new LinkedHashMap<>();
    map.properties().forEach(entry -> strings.put(entry.getKey(), entry.getValue().asString()));
    return strings;
  }

  List<JsonNode> all(String... kinds) {
    return objects.stream()
        .filter(o -> List.of(kinds).contains(o.path("kind").asString()))
        .toList();
  }

  JsonNode get(String kind, String name) {
    return all(kind).stream()
        .filter(object -> name(object).equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("there is no " + kind + " " + name));
  }

  /** Each pod, and each template of one. */
  List<JsonNode> pods() {
    List<JsonNode> pods = new ArrayList<>(all("Pod"));
    all("StatefulSet", "Deployment", "Job").forEach(o -> pods.add(o.at("/spec/template")));
    all("CronJob").forEach(o -> pods.add(o.at("/spec/jobTemplate/spec/template")));
    return pods;
  }

  JsonNode dataPod() {
    return get("StatefulSet", "cache-redis").at("/spec/template");
  }

  /** Fails if a ConfigMap that the pod mounts is not among these objects. */
  Map<String, String> filesOf(JsonNode pod) {
    Map<String, String> files = new LinkedHashMap<>();
    for (JsonNode volume : pod.findValues("configMap")) {
      files.putAll(strings(get("ConfigMap", volume.path("name").asString()).path("data")));
    }
    return files;
  }
}
