package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.daemon.SupervisorDaemon;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.metrics.HttpEndpoint;
import io.sentinelha.proxy.ProxyConfig;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs a master, a replica, a supervisor and a proxy in this JVM, and lists the names that they
 * serve in the format of {@code released/names.txt}.
 */
final class ServedNames implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

  /** The list names the nodes by these ports, which are replaced with the real ones. */
  private static final String OLD_MASTER = "27601";

  private static final String NEW_MASTER = "27602";

  private static final List<String> ROUTES =
      List.of(
          "/",
          "/healthz",
          "/readyz",
          "/status",
          "/masters/m/status",
          "/masters/m/what-if",
          "/masters/m/history",
          "/masters/m/explain",
          "/masters/m/master?node=127.0.0.1:" + NEW_MASTER,
          "/masters/m/primary?node=127.0.0.1:" + NEW_MASTER,
          "/masters/m/replica?node=127.0.0.1:" + OLD_MASTER);

  private static final List<String> QUERIES =
      List.of(
          "status",
          "doctor",
          "what-if",
          "history",
          "explain",
          "masters",
          "replicas m",
          "ckquorum m");

  private final List<Integer> ports = Ports.free(6);
  private final int oldMaster = ports.get(0);
  private final int newMaster = ports.get(1);
  private final int supervisor = ports.get(2);
  private final int httpPort = ports.get(3);
  private final int proxyPort = ports.get(4);
  private final int proxyHttpPort = ports.get(5);
  private final HttpClient http = HttpClient.newHttpClient();
  private final ObjectMapper mapper = new ObjectMapper();
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private final Set<String> names = new HashSet<>();
  private final Path directory;

  ServedNames(Path directory) {
    this.directory = directory;
  }

  /** The switchover fills the history and the failover metrics. */
  void startAndSwitchOver() throws Exception {
    startServer(oldMaster, "");
    startServer(newMaster, "replicaof 127.0.0.1 " + oldMaster);
    Await.until(
        "the replica is online",
        TIMEOUT_MILLIS,
        () -> RespClient.text(call(oldMaster, "INFO", "replication")).contains("state=online"));
    String file =
        write(
            supervisor,
            "metrics-port " + httpPort + "\nsentinel monitor m 127.0.0.1 " + oldMaster + " 1");
    ConfigFile config = ConfigFile.open(ConfigSource.of(file), Supervisor::newId);
    closers.push(SupervisorDaemon.start(config, Optional.empty(), () -> {})::close);
    // The supervisor refuses until it has the replica's INFO reply.
    Await.until(
        "the switchover is done",
        TIMEOUT_MILLIS,
        () -> {
          if (RespClient.text(call(supervisor, "INFO")).contains("127.0.0.1:" + newMaster + ",")) {
            return true;
          }
          String reply = RespClient.text(call(supervisor, "SENTINEL", "SWITCHOVER", "m"));
          if (!reply.equals("OK")) {
            throw new IOException(reply);
          }
          return true;
        });
    startProxy();
  }

  private void startProxy() throws Exception {
    String line = "--master m --port %s --sentinels 127.0.0.1:%s".formatted(proxyPort, supervisor);
    ProxyServer proxy = ProxyServer.start(ProxyConfig.of(List.of(line.split(" "))));
    closers.push(proxy::close);
    var address = new HttpEndpoint.Address("127.0.0.1", proxyHttpPort, Optional.empty());
    closers.push(HttpEndpoint.open(address, proxy)::close);
    proxy.listening().get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    assertThat(RespClient.text(call(proxyPort, "SET", "key", "value"))).isEqualTo("OK");
  }

  private void startServer(int port, String line) throws Exception {
    String file = write(port, "save \"\"\nrepl-diskless-sync-delay 0\n" + line);
    closers.push(DataServer.start(ServerConfig.of(List.of(file)), status -> {})::close);
  }

  private String write(int port, String lines) throws IOException {
    Path home = Files.createDirectory(directory.resolve("node" + port));
    String text = "bind 127.0.0.1\nport " + port + "\ndir '" + home + "'\n" + lines + "\n";
    return Files.writeString(home.resolve("node.conf"), text).toString();
  }

  /** Returns every name seen by this call or an earlier one. */
  Set<String> collect() throws IOException, InterruptedException {
    addCommandsAndInfo("server", newMaster);
    addCommandsAndInfo("supervisor", supervisor);
    add("setting server ", RespClient.toMap(call(newMaster, "CONFIG", "GET", "*")).keySet());
    add("field master ", RespClient.toMap(call(supervisor, "SENTINEL", "MASTER", "m")).keySet());
    for (String query : QUERIES) {
      String json = CliResult.of((query + " --json -p " + supervisor).split(" ")).out();
      addKeys("json " + query.split(" ")[0], mapper.readTree(json));
    }
    for (String route : ROUTES) {
      HttpResponse<String> response =
          get(
              httpPort,
              route.endsWith(OLD_MASTER)
                  ? route.replace(OLD_MASTER, "" + oldMaster)
                  : route.replace(NEW_MASTER, "" + newMaster));
      names.add("route " + route + " " + response.statusCode());
      if (response.body().startsWith("{")) {
        addKeys("json " + route, mapper.readTree(response.body()));
      }
    }
    for (String route : List.of("/healthz", "/readyz")) {
      names.add("route proxy " + route + " " + get(proxyHttpPort, route).statusCode());
    }
    for (int port : List.of(httpPort, proxyHttpPort)) {
      HttpResponse<String> metrics = get(port, "/metrics");
      assertThat(metrics.statusCode()).isEqualTo(200);
      metrics.body().lines().forEach(this::addMetric);
    }
    return Set.copyOf(names);
  }

  private void addCommandsAndInfo(String daemon, int port) throws IOException {
    List<RespValue> commands = RespClient.elements(call(port, "COMMAND", "LIST"));
    add("command " + daemon + " ", commands.stream().map(RespClient::text).toList());
    add("info " + daemon + " ", RespClient.info(call(port, "INFO")).keySet());
  }

  private void addKeys(String path, JsonNode node) {
    if (node.isArray()) {
      node.forEach(item -> addKeys(path, item));
    }
    for (var field : node.properties()) {
      names.add(path + "." + field.getKey());
      addKeys(path + "." + field.getKey(), field.getValue());
    }
  }

  private void addMetric(String sample) {
    String metric = "metric " + sample.split("[{ ]")[0];
    names.add(metric);
    add(metric + " ", LABEL.matcher(sample).results().map(label -> label.group(1)).toList());
  }

  private void add(String prefix, Iterable<String> found) {
    found.forEach(name -> names.add(prefix + name));
  }

  private static RespValue call(int port, String... command) throws IOException {
    try (RespClient client = new RespClient(port, TIMEOUT_MILLIS)) {
      client.send(command);
      return client.receive(TIMEOUT_MILLIS);
    }
  }

  private HttpResponse<String> get(int port, String route)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + route))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofMillis(TIMEOUT_MILLIS))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }
}
