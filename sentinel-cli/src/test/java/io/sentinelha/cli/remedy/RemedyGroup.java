package io.sentinelha.cli.remedy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.cli.CliResult;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The group of one case. A case may change its shape before {@link #start}. Its name, its password
 * and the path of its profile all need quotes in a shell.
 */
final class RemedyGroup implements AutoCloseable {

  static final String PASSWORD = "pa$$;w*rd";

  private static final Duration PATIENCE =
      Duration.ofSeconds(Integer.getInteger("remedies.seconds", 120));

  final Path directory;
  final List<Daemon> servers = new ArrayList<>();
  final List<Daemon> supervisors = new ArrayList<>();
  final List<String> serverLines =
      new ArrayList<>(List.of("requirepass " + PASSWORD, "masterauth " + PASSWORD));
  final List<String> supervisorLines = new ArrayList<>();

  /**
   * The master's settings in each supervisor. A stopped server is down at once, and a slow one
   * never.
   */
  final List<String> settings =
      new ArrayList<>(
          List.of(
              "auth-pass " + PASSWORD,
              "down-after-milliseconds 600000",
              "connection-refused-down-after-milliseconds 100"));

  final Set<FindingCode> ended = EnumSet.noneOf(FindingCode.class);

  String name = "-it's;$HOME&(é)";
  Daemon.Program serverProgram = Daemon.REDIS;
  boolean hasPaused;

  private final List<Daemon> daemons = new ArrayList<>();
  private final Path profile;
  private Optional<TestAuthority> authority = Optional.empty();
  private int quorum = 1;

  RemedyGroup(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.profile = Files.createTempFile(directory, "Jo's $saved ", " login");
    Files.write(profile, List.of("server-password " + PASSWORD));
  }

  static void eventually(Shown.Action check) {
    await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(400))
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(check::run);
  }

  /** Gives all daemons TLS with client certificates, and returns their authority. */
  TestAuthority useTls() throws Exception {
    TestAuthority root = TestAuthority.root(directory, "root", "IP:127.0.0.1", "DNS:db.test");
    authority = Optional.of(root);
    addToProfile(
        "cacert " + root.certificateFile(),
        "cert " + root.certificateFile(),
        "key " + root.keyFile());
    return root;
  }

  void addToProfile(String... lines) throws IOException {
    Files.writeString(profile, Files.readString(profile) + String.join("\n", lines) + "\n");
  }

  /** Lets the supervisors log in to the servers as the standard user. */
  void useSupervisorUser() {
    serverLines.add(
        "user supervisor on >%s %s"
            .formatted(PASSWORD, StandardUser.SUPERVISOR.rulesOnDataNodes(false)));
    settings.add("auth-user supervisor");
  }

  /** Starts three servers and one supervisor. */
  void start() throws Exception {
    start(3, 1);
  }

  void start(int serverCount, int supervisorCount) throws Exception {
    while (servers.size() < serverCount) {
      newServer().start();
    }
    servers.stream().skip(1).forEach(replica -> replica.awaitInfo("master_link_status:up"));
    quorum = supervisorCount / 2 + 1;
    for (int i = 0; i < supervisorCount; i++) {
      newSupervisor().start();
    }
    awaitDiscovery();
  }

  void awaitDiscovery() {
    for (Daemon supervisor : supervisors) {
      eventually(
          () -> {
            assertThat(connected(supervisor, "REPLICAS")).isEqualTo(servers.size() - 1);
            assertThat(connected(supervisor, "SENTINELS")).isEqualTo(supervisors.size() - 1);
          });
    }
  }

  private long connected(Daemon supervisor, String kind) throws Exception {
    try (RespClient client = supervisor.connect()) {
      return RespClient.elements(client.call("SENTINEL", kind, name)).stream()
          .map(RespClient::toMap)
          .filter(
              one ->
                  one.getOrDefault("flags", "").matches("slave|sentinel")
                      && one.getOrDefault("master-link-status", "ok").equals("ok"))
          .count();
    }
  }

  /** Writes the file of a daemon that is no member yet, and does not start it. */
  Daemon newDaemon(Daemon.Program program) throws IOException {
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

  Daemon newLoneServer() throws IOException {
    Daemon server = newDaemon(serverProgram);
    return server
        .with(
            "dir " + server.home,
            "save \"\"",
            "repl-diskless-sync-delay 0",
            "repl-ping-replica-period 1",
            "enable-debug-command yes")
        .with(serverLines.toArray(String[]::new));
  }

  Daemon newServer() throws IOException {
    Daemon server = newLoneServer();
    servers.add(server);
    return servers.size() == 1 ? server : server.with("replicaof 127.0.0.1 " + server(0).port);
  }

  Daemon newSupervisor() throws IOException {
    Daemon supervisor =
        newDaemon(Daemon.SUPERVISOR).with("sentinel monitor " + monitored(server(0)));
    for (String setting : settings) {
      String[] parts = setting.split(" ", 2);
      supervisor.with("sentinel %s %s %s".formatted(parts[0], quotedName(), parts[1]));
    }
    supervisors.add(supervisor);
    return supervisor.with(supervisorLines.toArray(String[]::new));
  }

  private String monitored(Daemon master) {
    return "%s 127.0.0.1 %d %d".formatted(quotedName(), master.port, quorum);
  }

  Daemon newProxy() throws IOException {
    return newDaemon(Daemon.PROXY)
        .with(
            "master " + quotedName(),
            "sentinels " + supervisor(0).address(),
            "masterauth " + PASSWORD,
            "io-threads 1",
            "server-timeout 60000");
  }

  private String quotedName() {
    return '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Server 0 is the first master. */
  Daemon server(int index) {
    return servers.get(index);
  }

  Daemon supervisor(int index) {
    return supervisors.get(index);
  }

  void onServers(String... commands) throws Exception {
    for (Daemon server : servers) {
      server.send(commands);
    }
  }

  /** Sends SENTINEL SET to every supervisor. */
  void set(String settingsAndValues) throws Exception {
    for (Daemon supervisor : supervisors) {
      supervisor.send("SENTINEL SET " + name + " " + settingsAndValues);
    }
  }

  /** Logs in where that is needed; other daemons refuse AUTH, and serve the client regardless. */
  RespClient connect(int port) throws Exception {
    int millis = (int) PATIENCE.toMillis();
    Socket socket = RespClient.connect("127.0.0.1", port, millis);
    if (authority.isPresent()) {
      socket =
          authority
              .get()
              .context(authority.get())
              .getSocketFactory()
              .createSocket(socket, "127.0.0.1", port, true);
    }
    RespClient client = new RespClient(socket, millis);
    client.call("AUTH", PASSWORD);
    return client;
  }

  private CliResult cli(Stream<String> words) {
    return CliResult.of(
        Stream.concat(
                words, Stream.of("-h", supervisor(0).address(), "--profile", profile.toString()))
            .toArray(String[]::new));
  }

  CliResult doctor(String... options) {
    return cli(Stream.concat(Stream.of("doctor"), Stream.of(options)));
  }

  /** Runs a command for this master, whose words are separated by spaces. */
  CliResult attempt(String line) {
    return cli(Stream.of((line + " --master=" + name).split(" ")));
  }

  void run(String line) {
    CliResult result = attempt(line);
    assertThat(result.status()).as("%s: %s", line, result).isZero();
  }

  void awaitHealthy() {
    eventually(() -> run("status"));
  }

  /** For a finding that begins or ends only after minutes. */
  void awaitSlowly(FindingCode code, boolean isShown) {
    await()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofSeconds(10))
        .atMost(Duration.ofMinutes(15))
        .until(() -> doctor("--json").out().contains(code.wireName()) == isShown);
  }

  void pause() {
    hasPaused = true;
    run("pause --for 1h");
  }

  Shown see(FindingCode code) {
    return see(code, "");
  }

  Shown see(FindingCode code, String text) {
    return new Shown(this, code, text);
  }

  @Override
  public void close() {
    supervisors.forEach(Daemon::stop);
    daemons.forEach(Daemon::stop);
  }
}
