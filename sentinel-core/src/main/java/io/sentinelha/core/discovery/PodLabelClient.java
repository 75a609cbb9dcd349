package io.sentinelha.core.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.core.cluster.PodLabels;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets the master label on pods through the Kubernetes API, for a service to select. Every
 * supervisor may do so: an epoch annotation stops those with an outdated view, and each patch is
 * conditional on the pod's resource version.
 */
final class PodLabelClient {

  static final String LABEL = "sentinelha.io/master";
  static final String EPOCH = "sentinelha.io/epoch";

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int FORBIDDEN = 403;
  private static final int CONFLICT = 409;
  private static final int MAX_PODS = 20_000;

  /** A master's host and configuration epoch, as this supervisor sees them. */
  record Master(String name, String host, long epoch) {}

  private final PodLabels settings;
  private final JsonHttpClient client;
  private final WarnOnceLog warnings = new WarnOnceLog();
  private int pageSize = 100;

  PodLabelClient(PodLabels settings) {
    this.settings = settings;
    this.client = new ServiceAccount(settings.account()).client(false, TIMEOUT);
  }

  /** Returns false if a pod changed concurrently, so that the caller must retry. */
  boolean label(List<Master> masters) throws IOException {
    List<JsonNode> pods = listPods();
    boolean isDone = true;
    IOException failure = null;
    for (Master master : masters) {
      try {
        isDone &= label(master, pods);
      } catch (IOException e) { // One invalid master name must not block the others.
        failure = new IOException("master " + master.name() + ": " + e.getMessage(), e);
      }
    }
    if (failure != null) {
      throw failure;
    }
    return isDone;
  }

  private List<JsonNode> listPods() throws IOException {
    List<JsonNode> pods = new ArrayList<>();
    String next = "";
    do {
      JsonNode page = page(next);
      page.path("items").forEach(pod -> pods.add(essentials(pod)));
      String previous = next;
      next = page.at("/metadata/continue").asString("");
      if (pods.size() > MAX_PODS || (!next.isEmpty() && next.equals(previous))) {
        throw new IOException(
            "the list of pods does not end after " + pods.size() + " pods; narrow the selector");
      }
    } while (!next.isEmpty());
    return pods;
  }

  /** Pods vary in size, so the page size shrinks until a page fits the response limit. */
  private JsonNode page(String next) throws IOException {
    while (true) {
      String query =
          "?labelSelector="
              + URLEncoder.encode(settings.selector(), UTF_8)
              + "&limit="
              + pageSize
              + (next.isEmpty() ? "" : "&continue=" + URLEncoder.encode(next, UTF_8));
      try {
        return send(request(query)).json();
      } catch (IOException e) {
        if (pageSize == 1 || !BoundedBodySubscriber.isTooLong(e)) {
          throw e;
        }
        pageSize /= 2;
      }
    }
  }

  /** Drops the bulk of a pod, so that a long list fits a small heap. */
  private static JsonNode essentials(JsonNode pod) {
    if (pod instanceof ObjectNode fields) {
      fields.retain("metadata", "status");
      fields.withObjectProperty("status").retain("phase", "podIP", "podIPs");
      ObjectNode metadata = fields.withObjectProperty("metadata");
      metadata.retain("name", "resourceVersion", "labels", "annotations");
      metadata.withObjectProperty("labels").retain(LABEL);
      metadata.withObjectProperty("annotations").retain(EPOCH);
    }
    return pod;
  }

  private boolean label(Master master, List<JsonNode> pods) throws IOException {
    List<JsonNode> labelled =
        pods.stream()
            .filter(
                pod -> pod.at("/metadata/labels").path(LABEL).asString("").equals(master.name()))
            .toList();
    Optional<JsonNode> wanted = pods.stream().filter(pod -> isAt(pod, master.host())).findFirst();
    if (Stream.concat(labelled.stream(), wanted.stream())
        .anyMatch(pod -> epoch(pod) > master.epoch())) {
      warnings.warn(
          "a pod has a newer epoch, so its label stays",
          master.name(),
          "if the supervisors have lost their files, remove the annotation " + EPOCH);
      return true;
    }
    // Unlabel the former master first: briefly having no master is safer than having two.
    for (JsonNode pod : labelled) {
      if (!isAt(pod, master.host()) && !patch(pod, null, master.epoch())) {
        return false;
      }
    }
    return wanted.isEmpty()
        || (labelled.contains(wanted.get()) && epoch(wanted.get()) == master.epoch())
        || patch(wanted.get(), master.name(), master.epoch());
  }

  private static long epoch(JsonNode pod) {
    return pod.at("/metadata/annotations").path(EPOCH).asLong(-1);
  }

  private static boolean isAt(JsonNode pod, String host) {
    // An ended pod keeps its address in its status, although another pod may have it by now.
    if (List.of("Succeeded", "Failed").contains(pod.at("/status/phase").asString(""))) {
      return false;
    }
    return host.equals(pod.at("/status/podIP").asString(""))
        || pod.at("/status/podIPs").findValues("ip").stream()
            .anyMatch(ip -> host.equals(ip.asString("")))
        || (host + ".").startsWith(pod.at("/metadata/name").asString("") + ".");
  }

  private boolean patch(JsonNode pod, @Nullable String label, long epoch) throws IOException {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata = patch.putObject("metadata");
    metadata.put("resourceVersion", pod.at("/metadata/resourceVersion").asString(""));
    metadata.putObject("labels").put(LABEL, label);
    metadata.putObject("annotations").put(EPOCH, Long.toString(epoch));
    HttpRequest.Builder request =
        request("/" + pod.at("/metadata/name").asString(""))
            .header("Content-Type", "application/merge-patch+json")
            .method("PATCH", HttpRequest.BodyPublishers.ofString(patch.toString()));
    return send(request).status() != CONFLICT;
  }

  private HttpRequest.Builder request(String rest) throws IOException {
    ServiceAccount account = new ServiceAccount(settings.account());
    return account.request(
        "https://"
            + settings.server()
            + "/api/v1/namespaces/"
            + account.namespace()
            + "/pods"
            + rest);
  }

  private JsonHttpClient.Answer send(HttpRequest.Builder request) throws IOException {
    JsonHttpClient.Answer answer = client.send(request.build());
    if (answer.status() != 200 && answer.status() != CONFLICT) {
      throw new IOException(
          answer.status()
              + " "
              + answer.json().path("message").asString("")
              + (answer.status() == FORBIDDEN
                  ? "; the service account must be allowed to list and patch pods"
                  : ""));
    }
    return answer;
  }
}
