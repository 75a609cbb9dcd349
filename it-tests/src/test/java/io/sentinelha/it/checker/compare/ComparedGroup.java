package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.Await;
import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.Polling;
import io.sentinelha.it.checker.compare.ComparedScenario.Persistence;
import io.sentinelha.it.checker.compare.ComparedScenario.Topology;
import io.sentinelha.it.checker.compare.ComparedScenario.Workload;
import io.sentinelha.it.checker.compare.ScenarioClock.Step;
import io.sentinelha.it.checker.compare.Surroundings.Login;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The processes of one run: the data nodes, three supervisors, and any outside servers. */
final class ComparedGroup implements AutoCloseable {

  static final String HOST = "127.0.0.1";

  /** The servers' second address. Debian maps a host's own name to it. */
  static final String ALIAS = "127.0.1.1";

  /** The name of the supervisors' second group, which is a lone master. */
  static final String SECOND_NAME = "second";

  private static final Duration START = Duration.ofMinutes(2);

  /** Runs take turns, because many starting JVMs would stall the supervisors of the others. */
  private static final Semaphore JVM_STARTS =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

  private static final int SHUTDOWN_SECONDS = 30;
  private static final int KILLED_STATUS = 128 + 9;

  /** redis-sentinel blocks while it waits for DNS, which must not delay the scenario's steps. */
  private static final int BLOCKED_MILLIS = 250;

  /** A paused master holds a write, and the run must go on meanwhile. */
  private static final int PROBE_MILLIS = 500;

  /** Sets ARGV[2] keys whose lifetimes start at ARGV[3] ms and rise in steps of ARGV[4] ms. */
  private static final String SET_EXPIRING =
      "for i = 1, ARGV[2] do"
          + " redis.call('SET', ARGV[1] .. i, 1, 'PX', ARGV[3] + math.floor(i * ARGV[4])) end";

  final PortClients clients = new PortClients();
  final ComparedScenario scenario;
  final GroupNames names;
  final OutsideServers outsiders;
  final ProcessGroup processes;
  final List<ComparedServer> servers;
  final List<ComparedSupervisor> supervisors = new ArrayList<>();

  /** The groups whose monitor line has a name that no client could resolve either. */
  final Set<String> withoutRecord = new HashSet<>();

  Optional<Integer> secondMaster = Optional.empty();

  /** Whether all its servers were deleted, and another group gets their addresses. */
  boolean isReplaced;

  private final Path directory;
  private final Supervisors program;
  private final Set<Integer> failureStatuses = new TreeSet<>();
  private boolean areSupervisorsStopped;

  /**
   * Starts the servers. A ProcessGroup knows only addresses, so its supervisors are placeholders
   * until {@link #installSupervisors}.
   */
  ComparedGroup(Supervisors program, Path directory) throws IOException {
    this.scenario = program.scenario();
    this.program = program;
    this.directory = directory;
    this.names = new GroupNames(scenario.surroundings(), directory);
    this.outsiders = new OutsideServers(scenario, clients, directory);
    int patience = (int) START.toMillis();
    var setup =
        new ProcessGroup.Setup(
            ProcessGroup.alike(Supervisors.reference(scenario, patience).command()),
            IntStream.range(0, scenario.topology().servers())
                .mapToObj(this::serverCommand)
                .toList(),
            patience,
            patience,
            List.of("sentinel resolve-hostnames yes"));
    processes = ProcessGroup.start(setup, directory, this::prepare);
    servers =
        processes.servers().stream().map(p -> new ComparedServer(p, directory, scenario)).toList();
  }

  /** Starts the run's supervisors from new files, and waits until they know the group. */
  void installSupervisors() throws IOException, InterruptedException {
    ComparedServer master = servers.get(0);
    List<String> groups = new ArrayList<>(program.groupLines(NAME, hostOf(master), master.port));
    if (scenario.surroundings().hasSecondGroup()) {
      secondMaster = Optional.of(outsiders.startMaster());
      groups.addAll(program.groupLines(SECOND_NAME, names.hostOfOtherGroup(), secondMaster.get()));
    }
    for (int i = 0; i < LocalGroup.NODES; i++) {
      supervisor(i).install(Stream.concat(program.ownLines(i).stream(), groups.stream()).toList());
    }
    if (scenario.surroundings().usesNames()) {
      for (ComparedServer replica : servers.subList(1, servers.size())) {
        clients.require(replica.port, "REPLICAOF", hostOf(master), "" + master.port);
        clients.require(replica.port, "CONFIG", "REWRITE");
        replica.operatorCommands++;
        Await.until(
            replica + " is linked", 30_000, () -> ProcessGroup.isLinked(replica.port, master.port));
      }
    }
    if (scenario.workload() == Workload.EXPIRING_KEYS) {
      // These keep expiring for a minute, also on a master that refuses writes.
      clients.require(master.port, "EVAL", SET_EXPIRING, "0", "session", "240", "1000", "250");
      refreshCounters(master.port);
    }
    start(() -> {
      for (int i = 0; i < LocalGroup.NODES; i++) {
        processes.replaceSupervisor(i, names.onMachine(i, program.command()));
        supervisors.add(supervisor(i));
      }
    });
    if (!failureStatuses().isEmpty() || !Polling.until(START, () -> isKnownToSupervisors(master))) {
      throw new IllegalStateException("the supervisors do not find the group; see " + directory);
    }
  }

  private ComparedSupervisor supervisor(int index) {
    return new ComparedSupervisor(
        processes.supervisors().get(index), directory, scenario.deployment());
  }

  String hostOf(ComparedServer server) {
    return names.hostOf(servers.indexOf(server));
  }

  private List<String> serverCommand(int machine) {
    Topology topology = scenario.topology();
    List<String> command = new ArrayList<>(List.of(topology.binary().path(), "{conf}"));
    // By default a master that is told to stop waits 10 s for a lagging replica.
    command.addAll(List.of("--shutdown-timeout", "1", "--repl-backlog-size", "16kb"));
    command.addAll(List.of("--bind", HOST, ALIAS));
    if (scenario.surroundings().usesNames()) {
      command.addAll(List.of("--replica-announce-ip", names.hostOf(machine)));
    }
    if (topology.persistence() != Persistence.NO_PERSISTENCE) {
      // After a restart, the rewritten file has the same point, and two would count as drift.
      command.addAll(List.of("--save", "", "--save", "3600", "1"));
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
      configure(node.port, node.equals(nodes.getLast()));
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
      clients.require(port, "CONFIG", "SET", "min-replicas-max-lag", Supervisors.GUARD_LAG_SECONDS);
    }
    if (topology.hasPreferredReplica() && isLast) {
      clients.require(port, "CONFIG", "SET", "replica-priority", "10");
    }
    Login login = scenario.surroundings().login();
    if (login != Login.DEFAULT_USER) {
      String user = "ACL SETUSER %s on >%s %s".formatted(Login.USER, Login.PASSWORD, login.rights);
      clients.require(port, user.split(" "));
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
    return portNamedBy(supervisor, NAME);
  }

  private int portNamedBy(int supervisor, String group) {
    String[] command = {"SENTINEL", "GET-MASTER-ADDR-BY-NAME", group};
    List<RespValue> address =
        RespClient.elements(
            names.isSilent()
                ? clients.call(supervisor, BLOCKED_MILLIS, command)
                : clients.call(supervisor, command));
    return address.size() == 2 ? Integer.parseInt(RespClient.text(address.get(1))) : 0;
  }

  /** Whether most supervisors give a new client no address for a group, although they should. */
  boolean isAnyGroupUnnamed() {
    return !areSupervisorsStopped
        && (isUnnamed(NAME) || (secondMaster.isPresent() && isUnnamed(SECOND_NAME)));
  }

  private boolean isUnnamed(String group) {
    return !withoutRecord.contains(group)
        && processes.supervisors().stream()
                .filter(supervisor -> portNamedBy(supervisor.port, group) != 0)
                .limit(2)
                .count()
            < 2;
  }

  /** Whether it had left the group when the supervisors lost their files, so that none knows it. */
  boolean isUndiscoverable(ComparedServer server) {
    boolean hasLeft =
        scenario.has(incident -> incident.kind() == Incident.Kind.MOVE_MASTER)
            || scenario.has(incident -> incident.kind() == Incident.Kind.PROMOTE)
            || (scenario.has(incident -> incident.kind() == Incident.Kind.REDEPLOY)
                && (server.operatorCommands > 0
                    || scenario.has(
                        incident -> incident.kind() == Incident.Kind.RETURN_AS_MASTER)));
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
        .allMatch(supervisor -> {
          var seen = RespClient.toMap(clients.call(supervisor.port, "SENTINEL", "MASTER", NAME));
          return String.valueOf(master.port).equals(seen.get("port"))
              && "master".equals(seen.get("flags"))
              && healthyPorts(supervisor, "REPLICAS", "slave").containsAll(replicas)
              && healthyPorts(supervisor, "SENTINELS", "sentinel").size() >= supervisors.size() - 1;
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
   * Whether it is a master that a changed monitor line names, and all supervisors leave the choice
   * to the operator. They may if it has booted as a master, because they cannot tell that from a
   * promotion by hand, or if the saved master is alive with a replica.
   */
  boolean isLeftToOperator(ComparedServer server) throws IOException {
    if (!server.isContested && (!server.isInChangedLine || server.startNanos() == 0)) {
      return false;
    }
    Pattern event = Pattern.compile("\\+slave-left-alone slave \\S+:" + server.port + "\\b");
    for (ServerProcess supervisor : processes.supervisors()) {
      if (!event.matcher(supervisor.output()).find()) {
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
    areSupervisorsStopped = true;
    processes.supervisors().forEach(ServerProcess::close);
  }

  void stopSupervisors(List<ServerProcess> chosen) throws InterruptedException {
    areSupervisorsStopped = true;
    for (ServerProcess supervisor : chosen) {
      supervisor.terminate(SHUTDOWN_SECONDS);
    }
  }

  void startSupervisors() throws IOException, InterruptedException {
    noteFailures();
    start(() -> {
      for (ServerProcess supervisor : processes.supervisors()) {
        if (!supervisor.isAlive()) {
          supervisor.restart();
        }
      }
    });
    areSupervisorsStopped = false;
  }

  /** Returns when each supervisor answers, or has ended. */
  private void start(Step launch) throws IOException, InterruptedException {
    Semaphore turn = program.launcher().isPresent() ? JVM_STARTS : new Semaphore(1);
    turn.acquire();
    try {
      launch.run();
      for (ServerProcess supervisor : processes.supervisors()) {
        Await.until(
            supervisor.name() + " answers PING",
            (int) START.toMillis(),
            () -> !supervisor.isAlive() || clients.text(supervisor.port, "PING").equals("PONG"));
      }
    } finally {
      turn.release();
    }
  }

  /** The exit statuses of its supervisors so far, except those of a success and of SIGKILL. */
  Set<Integer> failureStatuses() throws InterruptedException {
    noteFailures();
    return Set.copyOf(failureStatuses);
  }

  private void noteFailures() throws InterruptedException {
    for (ServerProcess supervisor : processes.supervisors()) {
      int status = supervisor.isAlive() ? 0 : supervisor.waitForEnd();
      if (status != 0 && status != KILLED_STATUS) {
        failureStatuses.add(status);
      }
    }
  }

  /** Starts a server from the master's snapshot, and a copy of a supervisor that monitors it. */
  void startClone(ComparedServer master) throws IOException {
    String name = "cloned-server";
    clients.require(master.port, "SAVE");
    Path data = Files.createDirectories(directory.resolve(name));
    Files.copy(master.snapshot(), data.resolve(master.snapshot().getFileName()));
    int server = FreePorts.next();
    outsiders.startServer(name, server);
    int port = FreePorts.next();
    Path home = directory.resolve("cloned-supervisor");
    String file = supervisors.get(0).cloneTo(home, port, HOST, server).toString();
    List<String> command = program.command().stream().map(w -> w.replace("{conf}", file)).toList();
    outsiders.start(names.onMachine(0, command), "cloned-supervisor", port);
  }

  @Override
  public void close() {
    clients.close();
    processes.close();
    outsiders.close();
    names.close();
  }
}
