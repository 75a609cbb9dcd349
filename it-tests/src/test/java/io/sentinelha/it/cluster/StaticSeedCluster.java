package io.sentinelha.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts a master, a replica, and supervisors that form a cluster from a static seed list. */
final class StaticSeedCluster implements AutoCloseable {

  static final int WAIT_MILLIS = 60_000;

  private static final int TIMEOUT_MILLIS = 30_000;

  final List<ServerProcess> supervisors = new ArrayList<>();
  final ServerProcess master;
  final ServerProcess replica;
  private final Path directory;
  private final List<Integer> bus;

  StaticSeedCluster(Path directory, int count) throws IOException {
    this.directory = directory;
    List<Integer> ports = Ports.free(2 * count + 2);
    this.bus = ports.subList(count, 2 * count);
    for (int i = 0; i < count; i++) {
      supervisors.add(start(i, ports.get(i), name(i)));
    }
    int at = ports.get(2 * count);
    master = server("master", at, List.of());
    replica =
        server("replica", ports.get(2 * count + 1), List.of("--replicaof", "127.0.0.1 " + at));
  }

  String name(int index) {
    return "sup" + (index + 1) + "@127.0.0.1:" + bus.get(index);
  }

  /** Starts a supervisor in its own directory, under the given node name. */
  ServerProcess start(int index, int port, String name) throws IOException {
    Path own = Files.createDirectories(directory.resolve("s" + index));
    String seeds = bus.stream().map(b -> name(bus.indexOf(b))).collect(Collectors.joining(","));
    Path conf = own.resolve("sentinel.conf");
    if (!Files.exists(conf)) {
      Files.write(
          conf,
          List.of(
              "port " + port,
              "bind 127.0.0.1",
              "node.name " + name,
              "cluster.secret nobody-guesses-that",
              "cluster.discovery static",
              "cluster.static.seeds " + seeds,
              "cluster.retry 500ms"));
    }
    return ServerProcess.start(
        List.of(Product.launcher(), conf.toString()), own, "supervisor", port);
  }

  private ServerProcess server(String name, int port, List<String> more) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("redis-server", "--port", Integer.toString(port), "--save", ""));
    words.addAll(more);
    return ServerProcess.start(words, directory.resolve(name), name, port);
  }

  static RespValue ask(ServerProcess process, String... words) throws IOException {
    try (RespClient client = new RespClient(process.port, TIMEOUT_MILLIS)) {
      return client.call(words);
    }
  }

  static String answer(ServerProcess process, String... words) throws IOException {
    return RespClient.text(ask(process, words));
  }

  /** Monitors the master. The cluster replicates each command to all members. */
  void monitorMaster() throws IOException {
    String port = Integer.toString(master.port);
    assertThat(answer(supervisors.get(1), "SENTINEL", "MONITOR", "m", "127.0.0.1", port, "2"))
        .isEqualTo("OK");
    assertThat(
            answer(supervisors.get(0), "SENTINEL", "SET", "m", "down-after-milliseconds", "1000"))
        .isEqualTo("OK");
  }

  void awaitReplicaPromoted() {
    for (ServerProcess supervisor : supervisors) {
      Await.until(
          "the replica is the master", WAIT_MILLIS, () -> masterPort(supervisor) == replica.port);
    }
  }

  /** Waits until every supervisor has all members and a quorum. */
  void awaitFormed() {
    Await.until(
        "all supervisors are members",
        WAIT_MILLIS,
        () -> {
          for (ServerProcess supervisor : supervisors) {
            Map<String, String> status = status(supervisor);
            if (!Integer.toString(supervisors.size()).equals(status.get("members"))
                || !"ok".equals(status.get("quorum"))) {
              return false;
            }
          }
          return true;
        });
  }

  static Map<String, String> status(ServerProcess supervisor) throws IOException {
    return RespClient.toMap(ask(supervisor, "SENTINEL", "CLUSTER", "STATUS"));
  }

  static int masterPort(ServerProcess supervisor) throws IOException {
    List<RespValue> address =
        RespClient.elements(ask(supervisor, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "m"));
    return address.size() < 2 ? 0 : Integer.parseInt(RespClient.text(address.get(1)));
  }

  @Override
  public void close() {
    supervisors.forEach(ServerProcess::close);
    master.close();
    replica.close();
  }
}
