package io.sentinelha.it.cluster;

import static io.sentinelha.it.Waits.until;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts a master, a replica, and supervisors that form a cluster from a static seed list. */
final class StaticSeedCluster implements AutoCloseable {

  final List<ServerProcess> supervisors = new ArrayList<>();
  final ServerProcess master;
  final ServerProcess replica;
  private final Path directory;
  private final List<Integer> bus;

  StaticSeedCluster(Path directory, int count) throws IOException {
    this.directory = directory;
    this.bus = Ports.free(count);
    for (int i = 0; i < count; i++) {
      supervisors.add(start(i, Ports.free(1).get(0)));
    }
    master = Standalone.redis(directory.resolve("master"));
    replica =
        Standalone.redis(directory.resolve("replica"), "--replicaof", "127.0.0.1 " + master.port);
  }

  private String name(int index) {
    return "sup" + (index + 1) + "@127.0.0.1:" + bus.get(index);
  }

  /** Starts a supervisor with a new configuration file in its own directory. */
  ServerProcess start(int index, int port) throws IOException {
    String seeds = bus.stream().map(b -> name(bus.indexOf(b))).collect(Collectors.joining(","));
    return Standalone.start(
        home(index),
        Product.SUPERVISOR,
        port,
        List.of("port " + port, "bind 127.0.0.1"),
        "node.name " + name(index),
        "cluster.secret nobody-guesses-that",
        "cluster.discovery static",
        "cluster.static.seeds " + seeds,
        "cluster.retry 500ms");
  }

  Path home(int index) {
    return directory.resolve("s" + index);
  }

  /** Monitors the master. The cluster replicates each command to all members. */
  void monitorMaster() throws IOException {
    String port = Integer.toString(master.port);
    Query.ok(supervisors.get(1).port, "SENTINEL", "MONITOR", "m", "127.0.0.1", port, "2");
    Query.ok(supervisors.get(0).port, "SENTINEL", "SET", "m", "down-after-milliseconds", "1000");
  }

  void awaitReplicaPromoted() {
    for (ServerProcess supervisor : supervisors) {
      until("the replica is the master", () -> masterPort(supervisor) == replica.port);
    }
  }

  /** Waits until every supervisor has all members and a quorum. */
  void awaitFormed() {
    until(
        "all supervisors are members",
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
    return Query.fields(supervisor.port, "SENTINEL", "CLUSTER", "STATUS");
  }

  static int masterPort(ServerProcess supervisor) throws IOException {
    List<RespValue> address =
        RespClient.elements(
            Query.call(supervisor.port, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "m"));
    return address.size() < 2 ? 0 : Integer.parseInt(RespClient.text(address.get(1)));
  }

  @Override
  public void close() {
    supervisors.forEach(ServerProcess::close);
    master.close();
    replica.close();
  }
}
