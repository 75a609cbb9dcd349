package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.compare.ComparedScenario.Persistence;
import io.sentinelha.it.checker.compare.ComparedScenario.Topology;
import io.sentinelha.it.checker.compare.ComparedScenario.Workload;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The processes of one run: the data nodes, three supervisors, and any outside servers. */
final class ComparedGroup implements AutoCloseable {

  static final String HOST = "127.0.0.1";

  /** The servers' second address. Debian maps a host's own name to it. */
  static final String ALIAS = "127.0.1.1";

  private static final String GUARD_LAG_SECONDS = "2";

  /** A paused master holds a write, and the run must go on meanwhile. */
  private static final int PROBE_MILLIS = 500;

  /** Sets ARGV[2] keys whose lifetimes start at ARGV[3] ms and rise in steps of ARGV[4] ms. */
  private static final String SET_EXPIRING =
      "for i = 1, ARGV[2] do"
          + " redis.call('SET', ARGV[1] .. i, 1, 'PX', ARGV[3] + math.floor(i * ARGV[4])) end";

  /** The program of the supervisors, and the directives that only it knows. */
  record Supervisors(List<String> command, List<String> lines, int failoverTimeoutMillis) {

    static Supervisors reference(Topology topology, int failoverTimeoutMillis) {
      List<String> command = List.of(topology.binary().path(), "{conf}", "--sentinel");
      return new Supervisors(command, List.of(), failoverTimeoutMillis);
    }

    static Supervisors product(
        Path launcher, ComparedScenario scenario, int failoverTimeoutMillis) {
      List<String> command =
          scenario.deployment().hasStateDir()
              ? List.of(launcher.toString(), "run", "--state-dir", ".", "{conf}")
              : List.of(launcher.toString(), "{conf}");
      List<String> guard =
          List.of(
              "sentinel write-safety " + NAME + " guarded",
              "sentinel min-replicas-max-lag " + NAME + " " + GUARD_LAG_SECONDS);
      return new Supervisors(
          command, scenario.topology().isGuarded() ? guard : List.of(), failoverTimeoutMillis);
    }
  }

  final PortClients clients = new PortClients();
  final ComparedScenario scenario;
  final ProcessGroup processes;
  final List<ComparedServer> servers;
  final List<ComparedSupervisor> supervisors;

  private final Path directory;
  private final List<String> supervisorCommand;
  private final List<ServerProcess> outsiders = new ArrayList<>();

  ComparedGroup(ComparedScenario scenario, Supervisors supervisors, Path directory)
      throws IOException {
    this.scenario = scenario;
    this.directory = directory;
    this.supervisorCommand = supervisors.command;
    List<String> lines = new ArrayList<>(supervisors.lines);
    if (scenario.deployment().hasFixedId()) {
      lines.add("sentinel myid " + "a".repeat(39) + "{n}");
    }
    var setup =
        new ProcessGroup.Setup(
            ProcessGroup.alike(supervisors.command),
            Collections.nCopies(scenario.topology().servers(), serverCommand()),
            scenario.downAfterMillis(),
            supervisors.failoverTimeoutMillis,
            lines);
    processes = ProcessGroup.start(setup, directory, this::prepare);
    servers =
        processes.servers().stream().map(p -> new ComparedServer(p, directory, scenario)).toList();
    this.supervisors =
        processes.supervisors().stream()
            .map(p -> new ComparedSupervisor(p, directory, scenario.deployment()))
            .toList();
  }

  private List<String> serverCommand() {
    Topology topology = scenario.topology();
    List<String> command = new ArrayList<>(List.of(topology.binary().path(), "{conf}"));
    // By default a master that is told to stop waits 10 s for a lagging replica.
    command.addAll(List.of("--shutdown-timeout", "1", "--repl-backlog-size", "16kb"));
    command.addAll(List.of("--bind", HOST, ALIAS));
    if (topology.persistence() != Persistence.NO_PERSISTENCE) {
      command.addAll(List.of("--save", "3600", "1"));
    }
    if (topology.persistence() == Persistence.AOF) {
      command.addAll(List.of("--appendonly", "yes"));
    }
    return command;
  }

  private boolean prepare(List<ServerProcess> nodes) throws IOException {
    int master = nodes.get(0).port;
    if (GroupKeys.INITIAL.countOn(clients, master) == 0) {
      GroupKeys.INITIAL.writeTo(clients, master);
    }
    for (ServerProcess node : nodes) {
      String state = clients.text(node.port, "INFO", "persistence");
      if (GroupKeys.INITIAL.countOn(clients, node.port) < GroupKeys.SIZE
          || state.contains("aof_rewrite_in_progress:1")
          || state.contains("aof_rewrite_scheduled:1")) {
        return false;
      }
    }
    for (ServerProcess node : nodes) {
      configure(node.port, node.equals(nodes.get(nodes.size() - 1)));
    }
    if (scenario.workload() == Workload.EXPIRING_KEYS) {
      // These keep expiring for a minute, also on a master that refuses writes.
      clients.require(master, "EVAL", SET_EXPIRING, "0", "session", "240", "1000", "250");
      refreshCounters(master);
    }
    return true;
  }

  private void configure(int port, boolean isLast) throws IOException {
    Topology topology = scenario.topology();
    if (topology.delaysSync()) {
      clients.require(port, "CONFIG", "SET", "repl-diskless-sync-delay", "5");
    }
    if (topology.isGuarded()) {
      clients.require(port, "CONFIG", "SET", "min-replicas-to-write", "1");
      clients.require(port, "CONFIG", "SET", "min-replicas-max-lag", GUARD_LAG_SECONDS);
    }
    if (topology.hasPreferredReplica() && isLast) {
      clients.require(port, "CONFIG", "SET", "replica-priority", "10");
    }
    clients.require(port, "CONFIG", "REWRITE");
    if (topology.persistence() != Persistence.NO_PERSISTENCE) {
      clients.require(port, "SAVE");
    }
  }

  /** Writes most of the group's keys again. All of them expire during a brief restart. */
  void refreshCounters(int master) {
    clients.call(master, "EVAL", SET_EXPIRING, "0", "counter", "700", "900", "0");
  }

  /** Returns the server that a majority of the supervisors name as master. */
  Optional<ComparedServer> namedMaster() {
    List<Integer> named = new ArrayList<>();
    for (ServerProcess supervisor : processes.supervisors()) {
      int port = portNamedBy(supervisor.port);
      if (port != 0 && named.contains(port)) {
        return serverAt("" + port);
      }
      named.add(port);
    }
    return Optional.empty();
  }

  /** The port of the master that a supervisor names, or 0. */
  int portNamedBy(int supervisor) {
    List<RespValue> address =
        RespClient.elements(clients.call(supervisor, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", NAME));
    return address.size() == 2 ? Integer.parseInt(RespClient.text(address.get(1))) : 0;
  }

  /** Whether it had left the group when the supervisors lost their files, so that none knows it. */
  boolean isUndiscoverable(ComparedServer server) {
    boolean hasLeft =
        scenario.has(incident -> incident.kind() == Incident.Kind.MOVE_MASTER)
            || (scenario.has(incident -> incident.kind() == Incident.Kind.REDEPLOY)
                && server.operatorCommands > 0);
    return hasLeft
        && processes.supervisors().stream()
            .map(supervisor -> clients.call(supervisor.port, "SENTINEL", "REPLICAS", NAME))
            .flatMap(reply -> RespClient.elements(reply).stream().map(RespClient::toMap))
            .noneMatch(replica -> String.valueOf(server.port).equals(replica.get("port")));
  }

  /** Whether each supervisor knows its peers and the running replicas, and has no failover. */
  boolean isKnownToSupervisors(ComparedServer master) {
    List<String> replicas =
        servers.stream()
            .filter(server -> !server.equals(master) && server.isRunning() && !server.isSplitOff)
            .map(server -> "" + server.port)
            .toList();
    return processes.supervisors().stream()
        .allMatch(
            supervisor -> {
              var seen =
                  RespClient.toMap(clients.call(supervisor.port, "SENTINEL", "MASTER", NAME));
              return String.valueOf(master.port).equals(seen.get("port"))
                  && "master".equals(seen.get("flags"))
                  && healthyPorts(supervisor, "REPLICAS", "slave").containsAll(replicas)
                  && healthyPorts(supervisor, "SENTINELS", "sentinel").size()
                      >= supervisors.size() - 1;
            });
  }

  private List<String> healthyPorts(ServerProcess supervisor, String listing, String flags) {
    return RespClient.elements(clients.call(supervisor.port, "SENTINEL", listing, NAME)).stream()
        .map(RespClient::toMap)
        // Valkey's sentinels can keep a peer's opinion of the former master after a failover.
        .filter(node -> node.getOrDefault("flags", "").matches(flags + "(,master_down)?"))
        .map(node -> node.getOrDefault("port", ""))
        .toList();
  }

  /**
   * Whether it has booted as a master that a changed monitor line names, and all supervisors leave
   * the choice to the operator. They cannot tell it from a master that was promoted by hand.
   */
  boolean isLeftToOperator(ComparedServer server) throws IOException {
    if (!server.isInChangedLine || server.startNanos() == 0) {
      return false;
    }
    for (ServerProcess supervisor : processes.supervisors()) {
      if (!supervisor.output().contains("+slave-left-alone slave " + HOST + ":" + server.port)) {
        return false;
      }
    }
    return true;
  }

  boolean isReplica(ComparedServer server) {
    return clients.text(server.port, "INFO", "replication").contains("role:slave");
  }

  Optional<ComparedServer> serverAt(String port) {
    return servers.stream().filter(server -> port.equals("" + server.port)).findFirst();
  }

  /** Sends a write that changes nothing, and returns the error or "0". */
  String probe(ComparedServer master) {
    return master.isRunning()
        ? RespClient.text(clients.call(master.port, PROBE_MILLIS, "DEL", "probe"))
        : "UNREACHABLE";
  }

  boolean acceptsWrites() {
    return namedMaster().map(this::probe).equals(Optional.of("0"));
  }

  boolean hasSupervisors() {
    return processes.supervisors().stream().anyMatch(ServerProcess::isAlive);
  }

  void killSupervisors() {
    processes.supervisors().forEach(ServerProcess::close);
  }

  void startSupervisors() throws IOException, InterruptedException {
    for (ServerProcess supervisor : processes.supervisors()) {
      if (!supervisor.isAlive()) {
        supervisor.restart();
      }
    }
    processes.supervisors().forEach(supervisor -> Await.ready(supervisor.port));
  }

  /** Starts a master with its own keys that belongs to no group, and returns its port. */
  int startOutsider() throws IOException {
    int port = startEmptyOutsider();
    GroupKeys.OUTSIDE.writeTo(clients, port);
    return port;
  }

  /** The same with a replica, which shows the supervisors that the master belongs elsewhere. */
  int startOutsideGroup() throws IOException {
    int master = startOutsider();
    int replica = startEmptyOutsider();
    clients.require(replica, "REPLICAOF", HOST, "" + master);
    Await.until(
        "the outside replica is linked", 30_000, () -> ProcessGroup.isLinked(replica, master));
    return master;
  }

  /** Starts a server from the master's snapshot, and a copy of a supervisor that monitors it. */
  void startClone(ComparedServer master) throws IOException {
    String name = "cloned-server";
    clients.require(master.port, "SAVE");
    Path data = Files.createDirectories(directory.resolve(name));
    Files.copy(master.snapshot(), data.resolve(master.snapshot().getFileName()));
    int server = startOutsider(name);
    int port = Ports.free(1).get(0);
    Path home = directory.resolve("cloned-supervisor");
    String file = supervisors.get(0).cloneTo(home, port, HOST, server).toString();
    List<String> command = supervisorCommand.stream().map(w -> w.replace("{conf}", file)).toList();
    outsiders.add(ServerProcess.start(command, home, "cloned-supervisor", port));
    Await.ready(port);
  }

  private int startEmptyOutsider() throws IOException {
    return startOutsider("outsider" + outsiders.size());
  }

  private int startOutsider(String name) throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command =
        new ArrayList<>(List.of(scenario.topology().binary().path(), "--port", "" + port));
    command.addAll(List.of("--bind", HOST, "--save", "", "--repl-diskless-sync-delay", "0"));
    outsiders.add(ServerProcess.start(command, directory.resolve(name), name, port));
    Await.ready(port);
    return port;
  }

  @Override
  public void close() {
    clients.close();
    processes.close();
    outsiders.forEach(ServerProcess::close);
  }
}
