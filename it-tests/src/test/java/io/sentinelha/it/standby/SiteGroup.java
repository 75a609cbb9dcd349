package io.sentinelha.it.standby;

import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.standby.Site.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The data nodes of one master at a {@link Site}, and a proxy if the group has a link. */
final class SiteGroup implements AutoCloseable {

  private static final int START_MILLIS = 180_000;
  private static final int VALUE_BYTES = 10_000;
  private static final int KEYS_PER_MEGABYTE = 100;

  final Site site;
  final String name;
  final List<ServerProcess> nodes = new ArrayList<>();
  final int linkPort = Ports.free(1).get(0);
  private final Path directory;
  private Optional<ServerProcess> proxy = Optional.empty();

  SiteGroup(Site site, String name) {
    this.site = site;
    this.name = name;
    this.directory = site.directory.resolve(name);
  }

  /** Starts the nodes, of which the first is the master, and has the site monitor them. */
  SiteGroup start(List<String> program, int count, String... more) throws IOException {
    for (int i = 0; i < count; i++) {
      List<String> lines = new ArrayList<>(List.of(more));
      lines.addAll(
          List.of(
              "masterauth " + PASSWORD,
              "save 3600 1",
              "rdbcompression no",
              "repl-diskless-sync-delay 0",
              "repl-backlog-size 16mb"));
      if (i > 0) {
        lines.add("replicaof 127.0.0.1 " + nodes.get(0).port);
      }
      nodes.add(site.launch(home(i), program, lines));
      site.awaitReady(nodes.get(i));
    }
    monitor(nodes.get(0));
    return this;
  }

  private void monitor(ServerProcess master) throws IOException {
    awaitReplicasOf(master);
    site.awaitSupervisors();
    String settings =
        "auth-pass %s down-after-milliseconds %d".formatted(PASSWORD, Product.PATIENT_MILLIS);
    if (site.hasSupervisors()) {
      settings +=
          " failover-timeout 10000 connection-refused-down-after-milliseconds %d write-safety guarded standby-link 127.0.0.1:%d"
              .formatted(Product.REFUSED_MILLIS, linkPort);
    }
    for (ServerProcess supervisor : site.supervisors) {
      site.ok(supervisor, "SENTINEL MONITOR %s 127.0.0.1 %d 2".formatted(name, master.port));
      site.ok(supervisor, "SENTINEL SET " + name + " " + settings);
    }
  }

  private void awaitReplicasOf(ServerProcess master) {
    for (ServerProcess node : running()) {
      until(
          node.port + " replicates from " + master.port,
          () ->
              node == master
                  || (site.info(node, "master_link_status").equals("up")
                      && site.info(node, "master_replid")
                          .equals(site.info(master, "master_replid"))));
    }
  }

  Path home(int node) {
    return directory.resolve("node" + node);
  }

  List<ServerProcess> running() {
    return nodes.stream().filter(ServerProcess::isAlive).toList();
  }

  /** Waits until each supervisor is connected to its peers and to the running replicas. */
  void awaitHealthy() throws IOException {
    for (ServerProcess supervisor : site.supervisors) {
      until(
          supervisor.port + " knows all of " + name,
          () ->
              countConnected(supervisor, "SENTINELS") == site.supervisors.size() - 1
                  && countConnected(supervisor, "REPLICAS") == running().size() - 1);
    }
    awaitReplicasOf(master());
    if (site.hasSupervisors()) {
      // The first one loads many classes, which on a busy machine outlasts a command's timeout.
      site.call(site.supervisors.get(0), "SENTINEL STATUS");
    }
    if (proxy.isPresent()) {
      Await.until(
          "the link has surveyed the source",
          START_MILLIS,
          () -> !status("source-run-id").isEmpty());
    }
  }

  private long countConnected(ServerProcess supervisor, String kind) throws IOException {
    return listed(supervisor, kind).stream()
        .filter(entry -> entry.getOrDefault("flags", "").matches("slave|sentinel"))
        .filter(entry -> !entry.getOrDefault("runid", "").isEmpty())
        .count();
  }

  private List<Map<String, String>> listed(ServerProcess supervisor, String kind)
      throws IOException {
    return RespClient.elements(site.call(supervisor, "SENTINEL " + kind + " " + name)).stream()
        .map(RespClient::toMap)
        .toList();
  }

  void assertKnowsOnlyItself() throws IOException {
    for (ServerProcess supervisor : site.supervisors) {
      assertThat(listed(supervisor, "SENTINELS")).hasSize(site.supervisors.size() - 1);
      assertThat(listed(supervisor, "REPLICAS")).hasSize(nodes.size() - 1);
    }
  }

  /** The master or the head, as the first supervisor names it. */
  ServerProcess master() throws IOException {
    return site.supervisors.isEmpty() ? nodes.get(0) : masterAt(site.supervisors.get(0));
  }

  private ServerProcess masterAt(ServerProcess supervisor) throws IOException {
    String port =
        RespClient.text(
            RespClient.elements(site.call(supervisor, "SENTINEL GET-MASTER-ADDR-BY-NAME " + name))
                .get(1));
    return nodes.stream()
        .filter(node -> node.port == Integer.parseInt(port))
        .findAny()
        .orElseThrow();
  }

  /** Kills the master or the head, and waits for its successor. */
  void failOver() throws IOException, InterruptedException {
    master().kill();
    for (ServerProcess supervisor : site.supervisors) {
      until(name + " has a new master", () -> masterAt(supervisor).isAlive());
    }
    awaitReplicasOf(master());
  }

  /** A field of SENTINEL STANDBY STATUS. */
  String status(String field) throws IOException {
    return RespClient.toMap(site.call(site.supervisors.get(0), "SENTINEL STANDBY STATUS " + name))
        .getOrDefault(field, "");
  }

  /** The master's reply to a write. */
  String tryWrite() throws IOException {
    return site.text(master(), "SET probe " + System.nanoTime());
  }

  void awaitWritable() {
    until(name + " takes writes", () -> tryWrite().equals("OK"));
  }

  /** Waits until every running node has a write that the source takes now. */
  void awaitCopyOf(SiteGroup source) throws IOException {
    source.awaitWritable();
    String value = source.site.text(source.master(), "GET probe");
    for (ServerProcess node : running()) {
      until(
          node.port + " has the source's last write",
          () -> site.text(node, "GET probe").equals(value));
    }
  }

  void fill(int megabytes) throws IOException {
    awaitWritable();
    String value = "v".repeat(VALUE_BYTES);
    try (RespClient client = site.connect(master().port)) {
      for (int batch = 0; batch < megabytes; batch++) {
        List<String> command = new ArrayList<>(List.of("MSET"));
        for (int i = 0; i < KEYS_PER_MEGABYTE; i++) {
          command.addAll(List.of("key:" + batch + ":" + i, value));
        }
        assertThat(RespClient.text(client.call(command.toArray(String[]::new)))).isEqualTo("OK");
        client.call("WAIT", Integer.toString(nodes.size() - 1), "0");
      }
    }
  }

  String keyCount() throws IOException {
    return site.text(master(), "DBSIZE");
  }

  void assertKeysOnEveryNode(String count) throws IOException {
    for (ServerProcess node : running()) {
      assertThat(site.text(node, "DBSIZE")).as("keys of %d", node.port).isEqualTo(count);
    }
  }

  /** Replaces the group with an empty one at the same addresses. */
  void rebuildEmpty() throws IOException, InterruptedException {
    ServerProcess master = master();
    unmonitor();
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).kill();
      Path home = home(i);
      Files.deleteIfExists(home.resolve("dump.rdb"));
      List<String> lines = new ArrayList<>(Files.readAllLines(Standalone.conf(home)));
      lines.removeIf(line -> line.startsWith("replicaof "));
      if (nodes.get(i) != master) {
        lines.add("replicaof 127.0.0.1 " + master.port);
      }
      Files.write(Standalone.conf(home), lines);
    }
    startNodes();
    monitor(master);
  }

  void startNodes() throws IOException, InterruptedException {
    for (ServerProcess node : nodes) {
      node.restart();
    }
    nodes.forEach(site::awaitReady);
  }

  /** Starts a proxy whose link leads to a source, and which forwards its clients there. */
  void startProxy(List<String> source) throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "master " + name,
                "sentinels " + addresses(site.supervisorPorts()),
                "sentinel-pass " + PASSWORD,
                "masterauth " + PASSWORD,
                "server-timeout " + Product.PATIENT_MILLIS,
                "standby-port " + linkPort,
                "source-forward yes"));
    lines.addAll(source);
    proxy =
        Optional.of(
            Standalone.start(
                directory.resolve("proxy"), Product.PROXY, lines.toArray(String[]::new)));
  }

  /** The directives with which a link reaches this group as the default user. */
  List<String> asSource(List<Integer> supervisorPorts) {
    return supervisorPorts.isEmpty()
        ? List.of("source-server 127.0.0.1:" + nodes.get(0).port, "source-pass " + PASSWORD)
        : List.of(
            "source-sentinels " + addresses(supervisorPorts),
            "source-master " + name,
            "source-pass " + PASSWORD,
            "source-sentinel-pass " + PASSWORD);
  }

  SiteRelay relay(int delayMillis) throws IOException {
    return new SiteRelay(
        site.supervisorPorts(), nodes.stream().map(ServerProcess::port).toList(), delayMillis);
  }

  Optional<ServerProcess> proxy() {
    return proxy;
  }

  long fullSyncsThroughLink() throws IOException {
    return proxy
        .orElseThrow()
        .output()
        .lines()
        .filter(line -> line.contains("began a full sync"))
        .count();
  }

  /** Writes a profile with the logins, and with these supervisors if there are any. */
  Path profile(List<Integer> supervisorPorts) throws IOException {
    List<String> lines =
        new ArrayList<>(List.of("password " + PASSWORD, "server-password " + PASSWORD));
    if (!supervisorPorts.isEmpty()) {
      lines.add("supervisors " + addresses(supervisorPorts));
    }
    site.certificate.ifPresent(own ->
        lines.addAll(
            List.of(
                "cacert " + own.certificateFile(),
                "cert " + own.certificateFile(),
                "key " + own.keyFile())));
    return Files.write(Files.createTempFile(directory, "", ".profile"), lines);
  }

  static String addresses(List<Integer> ports) {
    return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
  }

  private void unmonitor() throws IOException {
    for (ServerProcess supervisor : site.supervisors) {
      if (supervisor.isAlive()) {
        site.call(supervisor, "SENTINEL REMOVE " + name + (site.hasSupervisors() ? " FORCE" : ""));
      }
    }
  }

  @Override
  public void close() throws IOException {
    try {
      unmonitor();
    } finally {
      proxy.ifPresent(ServerProcess::close);
      nodes.forEach(ServerProcess::close);
    }
  }
}
