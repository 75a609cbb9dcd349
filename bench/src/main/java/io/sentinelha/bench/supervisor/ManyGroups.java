package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Many groups of a master and two replicas, all monitored by the same three supervisors. */
final class ManyGroups implements AutoCloseable {

  private static final int REPLICAS = 2;
  static final int SUPERVISORS = 3;
  private static final int QUORUM = 2;
  private static final int READY_MILLIS = 300_000;
  private static final int REPLY_MILLIS = 10_000;
  private static final long POLL_NANOS = 250_000_000;

  private final Path directory;
  private final List<ServerProcess> masters = new ArrayList<>();
  private final List<ServerProcess> replicas = new ArrayList<>();
  private final List<ServerProcess> supervisors = new ArrayList<>();

  ManyGroups(Path directory) {
    this.directory = directory;
  }

  static String name(int group) {
    return "group" + group;
  }

  List<ServerProcess> masters() {
    return masters;
  }

  List<ServerProcess> supervisors() {
    return supervisors;
  }

  /** Starts the data nodes, and waits until every replica has synchronized. */
  void startServers(String program, int groups) throws IOException {
    for (int port : Ports.free(groups)) {
      masters.add(startServer(program, port, List.of()));
    }
    for (ServerProcess master : masters) {
      Await.ready(master.port);
      for (int port : Ports.free(REPLICAS)) {
        replicas.add(
            startServer(program, port, List.of("--replicaof", "127.0.0.1", "" + master.port)));
      }
    }
    for (ServerProcess replica : replicas) {
      Await.until("replica " + replica.port + " is linked", READY_MILLIS, () -> isLinked(replica));
    }
  }

  private ServerProcess startServer(String program, int port, List<String> options)
      throws IOException {
    Path home = Files.createDirectories(directory.resolve("server" + port));
    // A promotion rewrites this file, as it does in production.
    Path conf =
        Files.write(
            home.resolve("redis.conf"),
            List.of("port " + port, "bind 127.0.0.1", "save \"\"", "repl-diskless-sync-delay 0"));
    List<String> command = new ArrayList<>(List.of(program, conf.toString()));
    command.addAll(options);
    return ServerProcess.start(command, home, "server", port);
  }

  private static boolean isLinked(ServerProcess replica) throws IOException {
    try (RespClient client = new RespClient(replica.port, REPLY_MILLIS)) {
      return "up"
          .equals(RespClient.info(client.call("INFO", "replication")).get("master_link_status"));
    }
  }

  /**
   * Starts the supervisors, and waits until each has discovered all replicas and peers.
   *
   * @param command returns the command line for a configuration file
   */
  void startSupervisors(Function<Path, List<String>> command, int downAfterMillis)
      throws IOException {
    for (int port : Ports.free(SUPERVISORS)) {
      Path home = Files.createDirectories(directory.resolve("supervisor" + port));
      List<String> lines =
          new ArrayList<>(List.of("port " + port, "bind 127.0.0.1", "dir " + home));
      for (int i = 0; i < masters.size(); i++) {
        lines.add(
            "sentinel monitor " + name(i) + " 127.0.0.1 " + masters.get(i).port + " " + QUORUM);
        lines.add("sentinel down-after-milliseconds " + name(i) + " " + downAfterMillis);
        lines.add("sentinel failover-timeout " + name(i) + " " + 2 * downAfterMillis);
      }
      Path conf = Files.write(home.resolve("sentinel.conf"), lines);
      supervisors.add(ServerProcess.start(command.apply(conf), home, "supervisor", port));
    }
    for (ServerProcess supervisor : supervisors) {
      Await.until("all replicas and peers are known", READY_MILLIS, () -> knowsAll(supervisor));
    }
  }

  private boolean knowsAll(ServerProcess supervisor) throws IOException {
    // The reply is large, so frequent polling would delay the discovery.
    LockSupport.parkNanos(POLL_NANOS);
    try (RespClient client = new RespClient(supervisor.port, REPLY_MILLIS)) {
      client.send("SENTINEL", "MASTERS");
      List<RespValue> all = RespClient.elements(client.receive(REPLY_MILLIS));
      return all.size() == masters.size()
          && all.stream().map(RespClient::toMap).allMatch(ManyGroups::isComplete);
    }
  }

  private static boolean isComplete(Map<String, String> master) {
    return "master".equals(master.get("flags"))
        && Integer.toString(REPLICAS).equals(master.get("num-slaves"))
        && Integer.toString(SUPERVISORS - 1).equals(master.get("num-other-sentinels"));
  }

  double cpuMillisPerSupervisor() {
    return supervisors.stream().mapToLong(ServerProcess::cpuMillis).average().orElseThrow();
  }

  /** Waits, and returns the share of a core that a supervisor has used meanwhile. */
  double idlePercent(int seconds) throws InterruptedException {
    double before = cpuMillisPerSupervisor();
    long start = System.nanoTime();
    TimeUnit.SECONDS.sleep(seconds);
    return 100
        * (cpuMillisPerSupervisor() - before)
        / SummaryStatistics.millis(start, System.nanoTime());
  }

  /** Leaves the servers running for other supervisors. */
  void stopSupervisors() {
    supervisors.forEach(ServerProcess::close);
    supervisors.clear();
  }

  @Override
  public void close() {
    List<List<ServerProcess>> all = List.of(supervisors, replicas, masters);
    all.forEach(processes -> processes.forEach(ServerProcess::killNow));
    all.forEach(processes -> processes.forEach(ServerProcess::close));
  }
}
