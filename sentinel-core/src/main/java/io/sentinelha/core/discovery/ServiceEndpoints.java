package io.sentinelha.core.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.core.cluster.Discovery;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * Reads the pods behind a Kubernetes service from its EndpointSlices. Where those are forbidden or
 * unknown, it reads the deprecated Endpoints object.
 */
final class ServiceEndpoints {

  /** One address of a pod; the hostname may be empty. */
  record PodAddress(String ip, String hostname, boolean isReady) {}

  /** A slice has 100 endpoints by default, so a page stays below the response limit. */
  private static final int SLICES_PER_PAGE = 10;

  private static final int MAX_PAGES = 100;

  private final Discovery.Kubernetes settings;
  private final JsonHttpClient client;
  private final WarnOnceLog warnings = new WarnOnceLog();

  ServiceEndpoints(Discovery.Kubernetes settings, Duration timeout) {
    this.settings = settings;
    this.client = new ServiceAccount(settings.account()).client(settings.insecure(), timeout);
  }

  List<PodAddress> read() throws IOException {
    String slices =
        "/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices?labelSelector=%s&limit=%s"
            .formatted(
                settings.namespace(),
                URLEncoder.encode("kubernetes.io/service-name=" + settings.service(), UTF_8),
                SLICES_PER_PAGE);
    JsonHttpClient.Answer answer = get(slices);
    if (answer.status() == 403 || answer.status() == 404) {
      return readEndpoints();
    }
    List<PodAddress> all = new ArrayList<>();
    for (int pages = 0; pages < MAX_PAGES; pages++) {
      JsonNode page = require(answer, "EndpointSliceList");
      page.path("items").forEach(slice -> addSlice(slice, all));
      String next = page.at("/metadata/continue").asString("");
      if (next.isEmpty()) {
        return all;
      }
      answer = get(slices + "&continue=" + URLEncoder.encode(next, UTF_8));
    }
    throw new IOException("the list of EndpointSlices does not end after " + MAX_PAGES + " pages");
  }

  private static void addSlice(JsonNode slice, List<PodAddress> into) {
    if (slice.path("addressType").asString("").equals("FQDN")) {
      return;
    }
    for (JsonNode endpoint : slice.path("endpoints")) {
      // With publishNotReadyAddresses, even a terminating pod is listed as ready.
      if (!endpoint.at("/conditions/terminating").asBoolean(false)) {
        into.add(
            new PodAddress(
                endpoint.at("/addresses/0").asString(""),
                endpoint.path("hostname").asString(""),
                endpoint.at("/conditions/ready").asBoolean(true)));
      }
    }
  }

  private List<PodAddress> readEndpoints() throws IOException {
    String path = "/api/v1/namespaces/" + settings.namespace() + "/endpoints/" + settings.service();
    List<PodAddress> all = new ArrayList<>();
    for (JsonNode subset : require(get(path), "Endpoints").path("subsets")) {
      for (String field : List.of("addresses", "notReadyAddresses")) {
        for (JsonNode pod : subset.path(field)) {
          all.add(
              new PodAddress(
                  pod.path("ip").asString(""),
                  pod.path("hostname").asString(""),
                  field.equals("addresses")));
        }
      }
    }
    warnings.warn(
        "using the deprecated Endpoints API",
        settings.service(),
        "allow the service account to list endpointslices in the API group discovery.k8s.io");
    return all;
  }

  private JsonHttpClient.Answer get(String path) throws IOException {
    String server = settings.server().toString().replaceAll("/+$", "");
    if (!server.toLowerCase(Locale.ROOT).startsWith("https:") && !settings.insecure()) {
      throw new IOException("the API server must use https, unless insecure is allowed");
    }
    return client.send(new ServiceAccount(settings.account()).request(server + path).build());
  }

  private static JsonNode require(JsonHttpClient.Answer answer, String kind) throws IOException {
    if (answer.status() != 200) {
      throw new IOException(reason(answer));
    }
    if (!answer.json().path("kind").asString("").equals(kind)) {
      throw new IOException("the response is not an " + kind + " object: is this the API server?");
    }
    return answer.json();
  }

  private static String reason(JsonHttpClient.Answer answer) {
    String hint =
        switch (answer.status()) {
          case 401 -> "the service account's token is not accepted";
          case 403 -> "the service account may not list endpointslices: grant that in a Role";
          case 404 -> "there is no such service in that namespace";
          case 429 -> "the API server is overloaded";
          default -> "the API server failed";
        };
    String message = answer.json().path("message").asString("");
    return hint + " (" + answer.status() + (message.isEmpty() ? "" : ": " + message) + ")";
  }
}
