package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.supervisor.NamespaceNetwork.Host;
import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A group on three simulated hosts, each with a data server and a supervisor, that can be
 * partitioned. It is also removed when this JVM exits.
 */
final class PartitionedGroup implements AutoCloseable {

  /** Each host has its own network namespace, so all use the same ports. */
  static final int SERVER_PORT = 6379;

  private static final int SUPERVISOR_PORT = 26379;
  private static final int CONNECT_MILLIS = 500;
  private static final int TIMEOUT_MILLIS = 180_000;
  private static final long PAUSE_NANOS = 200_000_000;

  /** A server setting that the supervisors must have turned on before a round starts. */
  private final Optional<String> required;

  private final ProcessGroup.Setup setup;
  private final Path directory;
  private final NamespaceNetwork network = new NamespaceNetwork();
  private final List<Host> hosts = new ArrayList<>();
  private final List<ServerProcess> processes = new ArrayList<>();
  private final Thread atEnd = new Thread(this::close);
  private boolean closed;

  private PartitionedGroup(ProcessGroup.Setup setup, Optional<String> required, Path directory) {
    this.setup = setup;
    this.required = required;
    this.directory = directory;
  }

  static PartitionedGroup start(ProcessGroup.Setup setup, Optional<String> required, Path directory)
      throws IOException, InterruptedException {
    PartitionedGroup group = new PartitionedGroup(setup, required, directory);
    Runtime.getRuntime().addShutdownHook(group.atEnd);
    try {
      group.open();
      return group;
    } catch (IOException | RuntimeException e) {
      group.close();
      throw e;
    }
  }

  private void open() throws IOException, InterruptedException {
    network.open();
    for (int i = 0; i < ProcessGroup.NODES; i++) {
      hosts.add(network.addHost());
    }
    for (int i = 0; i < ProcessGroup.NODES; i++) {
      startServer(i);
    }
    for (Host host : hosts.subList(1, ProcessGroup.NODES)) {
      Await.until(
          "the replicas are linked", TIMEOUT_MILLIS, () -> replicatesFrom(host, hosts.get(0)));
    }
    for (int i = 0; i < ProcessGroup.NODES; i++) {
      startSupervisor(i);
    }
  }

  private void startServer(int index) throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "port " + SERVER_PORT,
                "bind * -::*",
                "protected-mode no",
                "save \"\"",
                "repl-diskless-sync-delay 0",
                "repl-backlog-size 32mb"));
    if (index > 0) {
      lines.add("replicaof " + hosts.get(0).inside() + " " + SERVER_PORT);
    }
    start(index, "server", setup.servers().get(index), lines, SERVER_PORT);
  }

  private void startSupervisor(int index) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("port " + SUPERVISOR_PORT);
    lines.add(
        "sentinel monitor %s %s %d 2"
            .formatted(ProcessGroup.NAME, hosts.get(0).inside(), SERVER_PORT));
    lines.add(
        "sentinel down-after-milliseconds " + ProcessGroup.NAME + " " + setup.downAfterMillis());
    lines.add(
        "sentinel failover-timeout " + ProcessGroup.NAME + " " + setup.failoverTimeoutMillis());
    lines.addAll(setup.moreLines());
    start(index, "supervisor", setup.supervisors().get(index), lines, SUPERVISOR_PORT);
  }

  private void start(int index, String what, List<String> program, List<String> lines, int port)
      throws IOException {
    Path home = Files.createDirectories(directory.resolve(what + index));
    List<String> all = new ArrayList<>(lines);
    all.add("dir " + home);
    Path conf = Files.write(home.resolve(what + ".conf"), all);
    List<String> command =
        program.stream().map(word -> word.replace("{conf}", conf.toString())).toList();
    processes.add(network.start(hosts.get(index), command, home, what, port));
  }

  /** Partitions a host from the others. */
  void partition(Host host) throws IOException, InterruptedException {
    network.partition(host);
  }

  void heal(Host host) throws IOException, InterruptedException {
    network.heal(host);
  }

  /** Waits until all supervisors and replicas agree on the master, and returns its host. */
  Host awaitHealthy() {
    Await.until("the group is whole", TIMEOUT_MILLIS, this::isHealthy);
    return masterNamedBy(hosts.get(0)).orElseThrow();
  }

  private boolean isHealthy() throws IOException {
    LockSupport.parkNanos(PAUSE_NANOS); // Polling too often would slow the recovery.
    for (ServerProcess process : processes) {
      if (!process.isAlive()) {
        throw new IllegalStateException(process.name() + " has ended: " + process.output());
      }
    }
    Host master = masterNamedBy(hosts.get(0)).orElseThrow(() -> new IOException("no master"));
    for (Host host : hosts) {
      if (!masterNamedBy(host).equals(Optional.of(master)) || !knowsAll(host)) {
        throw new IOException("the supervisor at " + host.inside() + " does not agree");
      }
      if (!host.equals(master) && !replicatesFrom(host, master)) {
        throw new IOException(host.inside() + " does not follow " + master.inside());
      }
    }
    return required.isEmpty() || isOn(master, required.get());
  }

  private static boolean knowsAll(Host host) throws IOException {
    try (RespClient client = supervisor(host)) {
      Map<String, String> seen =
          RespClient.toMap(client.call("SENTINEL", "MASTER", ProcessGroup.NAME));
      Map<String, String> self = RespClient.info(client.call("INFO", "sentinel"));
      String others = Integer.toString(ProcessGroup.NODES - 1);
      return "master".equals(seen.get("flags"))
          && others.equals(seen.get("num-slaves"))
          && others.equals(seen.get("num-other-sentinels"))
          && "0".equals(self.get("sentinel_tilt"));
    }
  }

  private static boolean replicatesFrom(Host host, Host master) throws IOException {
    try (RespClient client = server(host)) {
      Map<String, String> info = RespClient.info(client.call("INFO", "replication"));
      return "slave".equals(info.get("role"))
          && master.inside().equals(info.get("master_host"))
          && "up".equals(info.get("master_link_status"));
    }
  }

  private static boolean isOn(Host host, String setting) throws IOException {
    try (RespClient client = server(host)) {
      Map<String, String> reply = RespClient.toMap(client.call("CONFIG", "GET", setting));
      return !reply.getOrDefault(setting, "0").equals("0");
    }
  }

  /** Returns the master according to a host's supervisor, or empty if that does not reply. */
  Optional<Host> masterNamedBy(Host host) {
    try (RespClient client = supervisor(host)) {
      List<RespValue> reply =
          RespClient.elements(
              client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", ProcessGroup.NAME));
      String address = reply.isEmpty() ? "" : RespClient.text(reply.get(0));
      return hosts.stream().filter(h -> h.inside().equals(address)).findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** All hosts but one. */
  List<Host> without(Host host) {
    return hosts.stream().filter(h -> !h.equals(host)).toList();
  }

  static RespClient server(Host host) throws IOException {
    return new RespClient(host.outside(), SERVER_PORT, CONNECT_MILLIS);
  }

  private static RespClient supervisor(Host host) throws IOException {
    return new RespClient(host.outside(), SUPERVISOR_PORT, CONNECT_MILLIS);
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    processes.forEach(ServerProcess::close);
    try {
      network.remove();
    } catch (IOException e) {
      throw new IllegalStateException("a network namespace is left: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The process is ending.
    }
  }
}
