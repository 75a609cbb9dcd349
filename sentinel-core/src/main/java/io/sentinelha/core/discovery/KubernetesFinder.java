package io.sentinelha.core.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Discovers nodes from the endpoints of a Kubernetes service. */
final class KubernetesFinder implements NodeFinder {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Discovery.Kubernetes settings;
  private final String endpoints;
  private final JsonHttpClient client;
  private final NodeNameExtractor extractor = new NodeNameExtractor();
  private final WarnOnceLog warnings = new WarnOnceLog();

  KubernetesFinder(Discovery.Kubernetes settings) {
    this(settings, TIMEOUT);
  }

  KubernetesFinder(Discovery.Kubernetes settings, Duration timeout) {
    this.settings = settings;
    this.endpoints =
        settings.server().toString().replaceAll("/+$", "")
            + "/api/v1/namespaces/"
            + settings.namespace()
            + "/endpoints/"
            + settings.service();
    Path authority = settings.account().resolve("ca.crt");
    this.client =
        new JsonHttpClient(
            new HttpTlsFiles(
                Optional.of(authority), Optional.empty(), Optional.empty(), settings.insecure()),
            timeout);
  }

  @Override
  public List<NodeName> find() throws IOException {
    try {
      return extractor.names(addresses(ask()), this::name);
    } catch (IOException e) {
      throw new IOException(
          "cannot get the Kubernetes endpoints of %s (%s): %s"
              .formatted(service(), endpoints, e.getMessage()),
          e);
    }
  }

  private String service() {
    return settings.namespace() + "/" + settings.service();
  }

  private JsonNode ask() throws IOException {
    if (!endpoints.toLowerCase(Locale.ROOT).startsWith("https:") && !settings.insecure()) {
      throw new IOException("the API server must use https, unless insecure is allowed");
    }

    JsonHttpClient.Answer answer =
        client.send(
            JsonHttpClient.to(endpoints)
                .header("Authorization", "Bearer " + ServiceAccount.token(settings.account()))
                .build());
    if (answer.status() != 200) {
      throw new IOException(reason(answer));
    }
    if (!answer.json().path("kind").asText().equals("Endpoints")) {
      throw new IOException("the response is not an Endpoints object: is this the API server?");
    }
    return answer.json();
  }

  private static String reason(JsonHttpClient.Answer answer) {
    String hint =
        switch (answer.status()) {
          case 401 -> "the service account's token is not accepted";
          case 403 -> "the service account may not get endpoints: grant that in a Role";
          case 404 -> "there is no such service in that namespace";
          default -> "the API server failed";
        };
    String message = answer.json().path("message").asText();
    return hint + " (" + answer.status() + (message.isEmpty() ? "" : ": " + message) + ")";
  }

  private List<JsonNode> addresses(JsonNode answer) {
    List<JsonNode> all = new ArrayList<>();
    boolean someAreNotReady = false;
    for (JsonNode subset : answer.path("subsets")) {
      subset.path("addresses").forEach(all::add);
      someAreNotReady |= !subset.path("notReadyAddresses").isEmpty();
      if (settings.notReady()) {
        subset.path("notReadyAddresses").forEach(all::add);
      }
    }
    if (all.isEmpty()) {
      warnings.warn(
          "no pods found",
          service(),
          someAreNotReady
              ? "no pod is ready: set publishNotReadyAddresses, or discover not-ready pods too"
              : "the service selects no pods");
    }
    return all;
  }

  /** Must match the node name that the pod is configured with. */
  private NodeName name(JsonNode address) {
    String host =
        switch (settings.addressType()) {
          case IP -> address.path("ip").asText();
          case DNS -> qualify(address.path("ip").asText().replace('.', '-').replace(':', '-'), "");
          case HOSTNAME -> qualify(hostname(address), settings.service() + ".");
        };
    return new NodeName(settings.app(), host, 0);
  }

  /** Without a suffix, other nodes could not resolve the host name. */
  private String qualify(String host, String service) {
    if (settings.suffix().isEmpty()) {
      throw new IllegalArgumentException(
          "'"
              + host
              + "' is not a full host name: set the suffix, usually pod.cluster.local or"
              + " svc.cluster.local");
    }
    return host + "." + service + settings.namespace() + "." + settings.suffix();
  }

  private static String hostname(JsonNode address) {
    String hostname = address.path("hostname").asText();
    if (hostname.isEmpty()) {
      throw new IllegalArgumentException(
          "the pod at "
              + address.path("ip").asText()
              + " has no hostname: pods of a StatefulSet"
              + " with this service as their serviceName have one");
    }
    return hostname;
  }
}
