package io.sentinelha.cli;

import static org.awaitility.Awaitility.await;

import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Servers, supervisors and proxies, each with a configuration file. All but stock servers run in
 * this JVM. A test may change the group's shape before {@link #start(int, int)}.
 */
public class SupervisedGroup implements AutoCloseable {

  private static final int PATIENCE_MILLIS = 120_000;

  public final Path directory;
  public final List<Daemon> servers = new ArrayList<>();
  public final List<Daemon> supervisors = new ArrayList<>();
  public final List<String> serverLines = new ArrayList<>();
  public final List<String> supervisorLines = new ArrayList<>();

  /**
   * The master's settings in each supervisor. A stopped server is down at once, and a slow one
   * never.
   */
  public final List<String> settings =
      new ArrayList<>(
          List.of(
              "down-after-milliseconds 600000", "connection-refused-down-after-milliseconds 100"));

  public String name = "m";
  public Daemon.Program serverProgram = Daemon.REDIS;

  /** The arguments of the AUTH with which the test connects; empty for none. */
  protected List<String> login = List.of();

  /** For SENTINEL DEBUG. After a stall of 2 s, a supervisor would refuse switchovers for 30 s. */
  protected String timers = "tilt-period 1 tilt-trigger 60000";

  /** With it, all new daemons have TLS with client certificates. */
  protected Optional<TestAuthority> authority = Optional.empty();

  private final List<Daemon> daemons = new ArrayList<>();
  private int quorum = 1;

  protected SupervisedGroup(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  /** Starts three servers and one supervisor. Without a binary, the servers are bundled. */
  static SupervisedGroup start(Path directory, Optional<ServerBinary> binary, String... lines)
      throws Exception {
    return start(directory, binary, List.of(lines), 1, List.of(), List.of());
  }

  static SupervisedGroup start(
      Path directory,
      Optional<ServerBinary> binary,
      List<String> serverLines,
      int supervisorCount,
      List<String> supervisorLines,
      List<String> login)
      throws Exception {
    SupervisedGroup group = new SupervisedGroup(directory);
    group.serverProgram = binary.map(Daemon::stock).orElse(Daemon.BUNDLED);
    group.serverLines.add("repl-backlog-size 8mb");
    group.serverLines.addAll(serverLines);
    group.supervisorLines.addAll(supervisorLines);
    group.login = login;
    try {
      group.start(3, supervisorCount);
      return group;
    } catch (Exception e) {
      group.close();
      throw e;
    }
  }

  public void start(int serverCount, int supervisorCount) throws Exception {
    while (servers.size() < serverCount) {
      newServer().start();
    }
    awaitReplication();
    quorum = supervisorCount / 2 + 1;
    for (int i = 0; i < supervisorCount; i++) {
      newSupervisor().start();
    }
    awaitDiscovery();
  }

  /** Writes the file of a daemon that is no member yet, and does not start it. */
  public Daemon newDaemon(Daemon.Program program) throws IOException {
    Daemon daemon = new Daemon(this, program).with("bind 127.0.0.1");
    daemons.add(daemon);
    if (authority.isEmpty()) {
      return daemon.with("port " + daemon.port);
    }
    Path certificate = authority.get().certificateFile();
    return daemon.with(
        "port 0",
        "tls-port " + daemon.port,
        "tls-replication yes",
        "tls-ca-cert-file " + certificate,
        "tls-cert-file " + certificate,
        "tls-key-file " + authority.get().keyFile());
  }

  public Daemon newLoneServer() throws IOException {
    return newDaemon(serverProgram)
        .with("dir {dir}", "save \"\"", "repl-diskless-sync-delay 0", "enable-debug-command yes")
        .with(serverLines.toArray(String[]::new));
  }

  public Daemon newServer() throws IOException {
    Daemon server = newLoneServer();
    servers.add(server);
    return servers.size() == 1 ? server : server.with("replicaof 127.0.0.1 " + server(0).port);
  }

  public Daemon newSupervisor() throws IOException {
    Daemon supervisor =
        newDaemon(Daemon.SUPERVISOR)
            .with(
                "sentinel monitor %s 127.0.0.1 %d %d"
                    .formatted(quotedName(), server(0).port, quorum));
    for (String setting : settings) {
      String[] parts = setting.split(" ", 2);
      supervisor.with("sentinel %s %s %s".formatted(parts[0], quotedName(), parts[1]));
    }
    supervisors.add(supervisor);
    return supervisor.with(supervisorLines.toArray(String[]::new));
  }

  protected String quotedName() {
    return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  static void until(Callable<Boolean> condition) {
    await()
        .dontCatchUncaughtExceptions()
        .atMost(Duration.ofMillis(PATIENCE_MILLIS))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptions()
        .until(condition);
  }

  /** A change of role closes the server's connections, and may take the reply with it. */
  static void unpauseDuringFailover(Daemon replica) {
    until(() -> replica.run("CLIENT UNPAUSE").equals("OK"));
  }

  /** Waits until every running replica has the writes of the master. */
  void awaitReplication() {
    until(() -> {
      Daemon master = master();
      Map<String, String> wanted = master.info();
      for (Daemon server : running().stream().filter(s -> !s.equals(master)).toList()) {
        Map<String, String> info = server.info();
        if (!"up".equals(info.get("master_link_status"))
            || !wanted.getOrDefault("master_replid", "").equals(info.get("master_replid"))
            || offset(info) < offset(wanted)) {
          return false;
        }
      }
      return master.run("INFO").split("state=online", -1).length == running().size();
    });
  }

  private static long offset(Map<String, String> info) {
    return Long.parseLong(info.get("master_repl_offset"));
  }

  /** Waits until every supervisor is connected to all servers and peers. */
  public void awaitDiscovery() {
    for (Daemon supervisor : supervisors) {
      until(() -> {
        try (RespClient client = supervisor.connect()) {
          // STATUS makes the supervisor ask for INFO now.
          client.call("SENTINEL", "STATUS", name);
          Map<String, String> master = RespClient.toMap(client.call("SENTINEL", "MASTER", name));
          return "master".equals(master.get("flags"))
              && connected(client, "REPLICAS") == servers.size() - 1
              && connected(client, "SENTINELS") == supervisors.size() - 1;
        }
      });
    }
  }

  private long connected(RespClient supervisor, String kind) throws IOException {
    return RespClient.elements(supervisor.call("SENTINEL", kind, name)).stream()
        .map(RespClient::toMap)
        .filter(one ->
            one.getOrDefault("flags", "").matches("slave|sentinel")
                && one.getOrDefault("master-link-status", "ok").equals("ok"))
        .count();
  }

  /** Server 0 is the first master. */
  public Daemon server(int index) {
    return servers.get(index);
  }

  public Daemon supervisor(int index) {
    return supervisors.get(index);
  }

  List<Daemon> running() {
    return servers.stream().filter(Daemon::isRunning).toList();
  }

  Daemon master() throws IOException {
    if (supervisors.isEmpty()) {
      return server(0);
    }
    String address = supervisor(0).run("SENTINEL GET-MASTER-ADDR-BY-NAME " + name);
    return servers.stream().filter(s -> address.endsWith(" " + s.port)).findFirst().orElseThrow();
  }

  Daemon replica() throws IOException {
    Daemon master = master();
    return running().stream().filter(server -> !server.equals(master)).findFirst().orElseThrow();
  }

  /** The replies of all running servers to a command. */
  List<String> onAll(String... commands) throws IOException {
    List<String> replies = new ArrayList<>();
    for (Daemon server : running()) {
      replies.add(server.run(commands));
    }
    return replies;
  }

  /** Logs in where that is needed; other daemons refuse AUTH, and serve the client regardless. */
  public RespClient connect(int port) throws IOException {
    Socket socket = RespClient.connect("127.0.0.1", port, PATIENCE_MILLIS);
    RespClient client = new RespClient(secured(socket, port), PATIENCE_MILLIS);
    if (!login.isEmpty()) {
      client.call(Stream.concat(Stream.of("AUTH"), login.stream()).toArray(String[]::new));
    }
    return client;
  }

  private Socket secured(Socket socket, int port) throws IOException {
    if (authority.isEmpty()) {
      return socket;
    }
    try {
      return authority
          .get()
          .context(authority.get())
          .getSocketFactory()
          .createSocket(socket, "127.0.0.1", port, true);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs {@code sentinel COMMAND NAME ARGUMENTS} against the first supervisor. */
  CliResult cli(String command, String... arguments) {
    return CliResult.of(
        Stream.concat(Stream.of(command, name, "-p", "" + supervisor(0).port), Stream.of(arguments))
            .toArray(String[]::new));
  }

  @Override
  public void close() {
    supervisors.forEach(Daemon::stop);
    daemons.forEach(Daemon::stop);
  }
}
