package io.sentinelha.it.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** As much of a Kubernetes API server as the chart's lookups need. It has one namespace. */
final class LookupServer implements AutoCloseable {

  private static final Map<String, List<String>> KINDS =
      Map.of(
          "/api/v1",
          List.of(
              "ConfigMap", "Secret", "Pod", "PersistentVolumeClaim", "Service", "ServiceAccount"),
          "/apis/apps/v1",
          List.of("StatefulSet", "Deployment"),
          "/apis/batch/v1",
          List.of("Job", "CronJob"),
          "/apis/policy/v1",
          List.of("PodDisruptionBudget"),
          "/apis/rbac.authorization.k8s.io/v1",
          List.of("Role", "RoleBinding"));

  private final List<JsonNode> objects = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final Path directory;

  LookupServer(Path directory) throws IOException {
    this.directory = directory;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    Files.writeString(
        directory.resolve("kubeconfig"),
        """
        current-context: test
        contexts: [{name: test, context: {cluster: test}}]
        clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
        """
            .formatted(server.getAddress().getPort()));
  }

  Manifest render(String values) throws IOException {
    return Manifest.parse(
        Chart.render(
            directory,
            "shop",
            values,
            "--kubeconfig=kubeconfig",
            "--dry-run=server",
            "--qps=1000",
            "--take-ownership",
            "--disable-openapi-validation"));
  }

  /** What Helm prints at the end. */
  String notes() throws IOException {
    String output =
        Chart.run(
            "install",
            directory,
            "shop",
            "{}",
            "--kubeconfig=kubeconfig",
            "--dry-run=server",
            "--qps=1000",
            "--take-ownership",
            "--disable-openapi-validation");
    return output.substring(output.lastIndexOf("NOTES:"));
  }

  void add(Manifest manifest) {
    objects.addAll(manifest.objects());
  }

  void addPod(JsonNode template) {
    objects.add(((ObjectNode) template).deepCopy().put("apiVersion", "v1").put("kind", "Pod"));
  }

  void removePods() {
    objects.removeIf(object -> plural(object.path("kind").asString()).equals("pods"));
  }

  private void answer(HttpExchange exchange) throws IOException {
    Optional<String> found = find(exchange.getRequestURI().getPath());
    byte[] body = found.orElse("{}").getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(found.isPresent() ? 200 : 404, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private Optional<String> find(String path) {
    String[] parts = path.split("/namespaces/shop/|(?<=/namespaces/shop/[a-z]{1,30})/");
    if (parts.length == 1) {
      return discovery(path).map(text -> text.replace('\'', '"'));
    }
    List<JsonNode> items =
        objects.stream().filter(o -> plural(o.path("kind").asString()).equals(parts[1])).toList();
    return parts.length == 2
        ? Optional.of("{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": " + items + "}")
        : items.stream()
            .filter(o -> Manifest.name(o).equals(parts[2]))
            .findFirst()
            .map(o -> "" + o);
  }

  private static Optional<String> discovery(String path) {
    return switch (path) {
      case "/version" -> Optional.of("{'major': '1', 'minor': '34', 'gitVersion': 'v1.34.0'}");
      case "/api" -> Optional.of("{'versions': ['v1']}");
      case "/apis" ->
          Optional.of(
              KINDS.keySet().stream()
                  .filter(prefix -> prefix.startsWith("/apis/"))
                  .map(prefix ->
                      "{'name': '%1$s', 'versions': [{'groupVersion': '%1$s/v1', 'version': 'v1'}]}"
                          .formatted(prefix.split("/")[2]))
                  .collect(joining(",", "{'groups': [", "]}")));
      default ->
          Optional.ofNullable(KINDS.get(path))
              .map(kinds ->
                  "{'groupVersion': '%s', 'resources': %s}"
                      .formatted(
                          path.replaceFirst("/apis?/", ""),
                          kinds.stream()
                              .map(k ->
                                  "{'name': '%s', 'kind': '%s', 'namespaced': true, 'verbs': ['get', 'list']}"
                                      .formatted(plural(k), k))
                              .toList()));
    };
  }

  private static String plural(String kind) {
    return kind.toLowerCase(Locale.ROOT) + "s";
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
