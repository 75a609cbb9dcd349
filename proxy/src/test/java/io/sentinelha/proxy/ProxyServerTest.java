package io.sentinelha.proxy;

import static io.sentinelha.proxy.ScriptedNode.bulk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy between real sockets and scripted nodes, for faults that real servers seldom show. */
final class ProxyServerTest {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String OK = "+OK\r\n";

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final AtomicInteger masterPort = new AtomicInteger();
  private final AtomicInteger epoch = new AtomicInteger();
  private final AtomicBoolean stopped = new AtomicBoolean();
  private ServerSocketFactory sockets = ServerSocketFactory.getDefault();
  private int proxyPort;
  private volatile boolean hidesItsRule;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable resource : opened) {
      resource.close();
    }
  }

  private <T extends AutoCloseable> T open(T resource) {
    opened.push(resource);
    return resource;
  }

  private static void until(Callable<Boolean> condition) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
        .until(condition);
  }

  /** Starts a master that answers the loading of the script "odd" with these bytes. */
  private ScriptedNode startMaster(String oddReply) throws IOException {
    return open(
        new ScriptedNode(
            sockets,
            command ->
                switch (command.split(" ", -1)[0]) {
                  case "INFO" -> bulk("role:master\r\n");
                  case "COMMAND" -> "*0\r\n";
                  case "ACL" -> bulk("default");
                  case "PUBLISH", "WAIT", "INCR" -> ":1\r\n";
                  case "SCRIPT" -> command.endsWith(" odd") ? oddReply : bulk("sha");
                  default -> OK;
                }));
  }

  /**
   * Like redis-sentinel, it knows no SENTINEL PROXY, unless it refuses that in a lossless group.
   */
  private String answerAsSupervisor(String command) {
    String port = Integer.toString(masterPort.get());
    if (hidesItsRule && command.startsWith("SENTINEL PROXY")) {
      return "-NOPERM no\r\n";
    }
    return switch (command) {
      case "SENTINEL MASTER m" ->
          (hidesItsRule ? "%3\r\n+proxy-confirms-writes\r\n+1\r\n" : "%2\r\n")
              + "+config-epoch\r\n+"
              + epoch.get()
              + "\r\n+down-after-milliseconds\r\n+30000\r\n";
      case "SENTINEL GET-MASTER-ADDR-BY-NAME m" -> "*2\r\n" + bulk("127.0.0.1") + bulk(port);
      case "SENTINEL REPLICAS m", "SENTINEL SENTINELS m" -> "*0\r\n";
      default -> command.startsWith("SENTINEL PROXY") ? "-ERR unknown subcommand\r\n" : OK;
    };
  }

  private ProxyServer startProxy(ScriptedNode master, String... options) throws Exception {
    masterPort.set(master.port());
    ScriptedNode supervisor = open(new ScriptedNode(sockets, this::answerAsSupervisor));
    proxyPort = FreePorts.next();
    List<String> arguments = new ArrayList<>(List.of("--master", "m", "--port", "" + proxyPort));
    arguments.addAll(List.of("--sentinels", "127.0.0.1:" + supervisor.port()));
    arguments.addAll(List.of("--io-threads", "1", "--server-timeout", "1h"));
    arguments.addAll(List.of(options));
    ProxyServer proxy = open(ProxyServer.start(ProxyConfig.of(arguments)));
    until(() -> proxy.status().get(0).available());
    return proxy;
  }

  private String call(String... command) throws IOException {
    try (RespClient client = new RespClient(proxyPort, TIMEOUT_MILLIS)) {
      client.send(command);
      return RespClient.text(client.receive(TIMEOUT_MILLIS));
    }
  }

  private void switchTo(ScriptedNode master, ProxyServer proxy) {
    masterPort.set(master.port());
    epoch.incrementAndGet();
    until(() -> proxy.status().get(0).switches() == 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-ERR a\r\n$99999999\r\n", "-ERR a\r\nb\r\n", "-ERR a\r\n+b\r\n"})
  void scriptThatGarblesTheNewMastersReplyStopsNeitherClientsNorScripts(String reply)
      throws Exception {
    ProxyServer proxy = startProxy(startMaster(bulk("sha")));
    call("SCRIPT", "LOAD", "odd");
    call("SCRIPT", "LOAD", "plain");
    ScriptedNode next = startMaster(reply);
    switchTo(next, proxy);

    assertThat(call("INCR", "a")).isEqualTo("1");
    until(() -> next.commands.contains("SCRIPT LOAD plain"));
    assertThat(next.commands).containsOnlyOnce("SCRIPT LOAD odd", "INFO server");
  }

  @ParameterizedTest
  @CsvSource({"false, -1, 1", "true, -1, UNCONFIRMED", "true, 0, 1"})
  void proxyThatCannotLearnTheReplicaSetAcknowledgesNoWriteUnlessToldTo(
      boolean isLossless, String waitReplicas, String reply) throws Exception {
    hidesItsRule = isLossless;
    startProxy(startMaster(OK), "--wait-replicas", waitReplicas, "--wait-timeout", "50");

    assertThat(call("INCR", "a")).startsWith(reply);
  }

  @Test
  void scriptThatIsNeverAnsweredDoesNotStopClients() throws Exception {
    ProxyServer proxy = startProxy(startMaster(bulk("sha")));
    call("SCRIPT", "LOAD", "odd");
    ScriptedNode next = startMaster(ScriptedNode.NO_ANSWER);
    switchTo(next, proxy);

    assertThat(call("INCR", "a")).isEqualTo("1");
  }

  @Test
  void onFailureDisconnectReplacesMasterdown() throws Exception {
    ScriptedNode master = startMaster(OK);
    ProxyServer proxy = startProxy(master, "--hold-timeout", "100", "--on-failure", "disconnect");
    master.close();
    until(() -> !proxy.status().get(0).available());

    assertThatThrownBy(() -> call("INCR", "a"))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
  }

  /** A reset leaves no local port in TIME_WAIT. */
  @Test
  void connectionOfAClientThatHasLeftEndsWithAReset() throws Exception {
    ScriptedNode master = startMaster(OK);
    startProxy(master);

    for (int i = 0; i < 3; i++) {
      assertThat(call("INCR", "a")).isEqualTo("1");
    }

    until(() -> master.resets.get() >= 3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failedConnectionsAreCountedAndExplained(boolean keepsItsConnections) throws Exception {
    ScriptedNode master = startMaster(OK);
    ProxyServer proxy = startProxy(master, "--hold-timeout", "100");
    if (keepsItsConnections) {
      master.stopListening();
    } else {
      master.close();
      until(() -> !proxy.status().get(0).available());
    }

    until(() -> call("GET", "a").endsWith("Connecting fails: the server refuses the connection"));

    assertThat(call("GET", "a")).startsWith("MASTERDOWN The proxy found no server");
    assertThat(proxy.status().get(0).connectFailures()).containsKey(ConnectFailure.REFUSED);
  }

  @Test
  void sharedPortOpensOnlyOnceItsMasterIsKnown(@TempDir Path directory) throws Exception {
    masterPort.set(startMaster(OK).port());
    ScriptedNode supervisor = open(new ScriptedNode(sockets, this::answerAsSupervisor));
    ScriptedNode silent = open(new ScriptedNode(sockets, command -> ScriptedNode.NO_ANSWER));
    proxyPort = FreePorts.next();
    int closedPort = FreePorts.next();
    String section = "master %s\nport %d\nsentinels 127.0.0.1:%d\n";
    Path file = directory.resolve("proxy.conf");
    Files.writeString(
        file,
        "reuse-port yes\nio-threads 1\n"
            + section.formatted("m", proxyPort, supervisor.port())
            + section.formatted("unknown", closedPort, silent.port()));
    ProxyServer proxy = open(ProxyServer.start(ProxyConfig.of(List.of(file.toString()))));
    until(() -> proxy.listening().isDone());

    assertThat(proxy.isReady()).as("one unknown master does not keep it unready").isTrue();
    assertThat(call("INCR", "a")).isEqualTo("1");
    assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), closedPort).close())
        .isInstanceOf(ConnectException.class);
  }

  private static ProxyConfig configOf(Path directory, String text) throws Exception {
    Path file = Files.writeString(directory.resolve("proxy.conf"), text);
    return ProxyConfig.of(List.of(file.toString()));
  }

  private static String incr(RespClient client) throws IOException {
    client.send("INCR", "a");
    return RespClient.text(client.receive(TIMEOUT_MILLIS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "yes"})
  void reloadAddsAndRemovesMastersAndKeepsTheOthersClients(
      String reusePort, @TempDir Path directory) throws Exception {
    masterPort.set(startMaster(OK).port());
    ScriptedNode supervisor =
        open(new ScriptedNode(sockets, c -> answerAsSupervisor(c.replace(" added", " m"))));
    proxyPort = FreePorts.next();
    int addedPort = FreePorts.next();
    String one =
        "reuse-port %s\nio-threads 1\nserver-timeout 1h\nsentinels 127.0.0.1:%d\nmaster m\nport %d\n"
            .formatted(reusePort, supervisor.port(), proxyPort);
    String more =
        one
            + "master added\nport %d\nmaster unknown\nport %d\n"
                .formatted(addedPort, FreePorts.next());
    ProxyServer proxy = open(ProxyServer.start(configOf(directory, one)));
    until(proxy::isReady);
    RespClient staying = open(new RespClient(proxyPort, TIMEOUT_MILLIS));

    for (int round = 0; round < 2; round++) {
      proxy.reload(configOf(directory, more));
      assertThat(proxy.isReady()).isTrue();
      until(() -> proxy.status().get(1).available());
      RespClient leaving = open(new RespClient(addedPort, TIMEOUT_MILLIS));
      assertThat(incr(leaving)).isEqualTo("1");

      proxy.reload(configOf(directory, one));

      assertThatThrownBy(() -> leaving.receive(TIMEOUT_MILLIS))
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(SocketTimeoutException.class);
      assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), addedPort).close())
          .isInstanceOf(ConnectException.class);
      assertThat(proxy.status()).extracting(ProxyStatus::name).containsExactly("m");
      assertThat(incr(staying)).isEqualTo("1");
    }
  }

  @Test
  void masterWhosePortIsTakenIsLeftOutUntilTheNextReload(@TempDir Path directory) throws Exception {
    ScriptedNode silent = open(new ScriptedNode(sockets, command -> ScriptedNode.NO_ANSWER));
    String one =
        "io-threads 1\nsentinels 127.0.0.1:%d\nmaster m\nport %d\n"
            .formatted(silent.port(), FreePorts.next());
    String two = one + "master added\nport " + FreePorts.next() + "\n";
    ProxyServer proxy = open(ProxyServer.start(configOf(directory, one)));

    proxy.reload(configOf(directory, two + "replica-port " + silent.port()));
    assertThat(proxy.status()).extracting(ProxyStatus::name).containsExactly("m");

    proxy.reload(configOf(directory, two));
    assertThat(proxy.status()).extracting(ProxyStatus::name).containsExactly("m", "added");
    assertThat(proxy.isReady()).as("it knows no master").isFalse();
  }

  @Test
  void clientOfARemovedMasterIsClosedAfterShutdownTimeout(@TempDir Path directory)
      throws Exception {
    ScriptedNode master = startMaster(ScriptedNode.NO_ANSWER);
    ProxyServer proxy = startProxy(master);
    RespClient client = open(new RespClient(proxyPort, TIMEOUT_MILLIS));
    client.send("SCRIPT", "KILL", "odd");
    until(() -> master.commands.contains("SCRIPT KILL odd"));

    proxy.reload(
        configOf(
            directory,
            "shutdown-timeout 0\nmaster other\nsentinels 127.0.0.1:%d\nport %d\n"
                .formatted(master.port(), FreePorts.next())));

    assertThatThrownBy(() -> client.receive(TIMEOUT_MILLIS))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void supervisorsThatStopTogetherAreForgottenAfterTheirRemoval() throws Exception {
    masterPort.set(startMaster(OK).port());
    List<ScriptedNode> listed = new CopyOnWriteArrayList<>();
    List<ScriptedNode> all = new ArrayList<>();
    all.add(open(new ScriptedNode(sockets, c -> answerAsMemberOf(listed, c))));
    for (int i = 0; i < 2; i++) {
      all.add(open(new ScriptedNode(sockets, c -> unlessStopped(answerAsMemberOf(listed, c)))));
    }
    listed.addAll(all);
    String options = "--master m --io-threads 1 --port %d --sentinels 127.0.0.1:%d";
    options = options.formatted(FreePorts.next(), all.get(0).port());
    open(ProxyServer.start(ProxyConfig.of(List.of(options.split(" ")))));
    until(() -> all.stream().allMatch(node -> count(node, "SENTINEL SENTINELS m") > 1));

    stopped.set(true);
    until(() -> count(all.get(1), "HELLO 3") > 1 && count(all.get(2), "HELLO 3") > 1);
    listed.clear();
    awaitLists(all.get(0), 2);
    long logins = count(all.get(1), "HELLO 3") + count(all.get(2), "HELLO 3");
    awaitLists(all.get(0), 2);

    assertThat(count(all.get(1), "HELLO 3") + count(all.get(2), "HELLO 3")).isEqualTo(logins);
  }

  private String answerAsMemberOf(List<ScriptedNode> group, String command) {
    if (!command.equals("SENTINEL SENTINELS m")) {
      return answerAsSupervisor(command);
    }
    List<String> peers =
        group.stream()
            .map(peer -> "%2\r\n+ip\r\n+127.0.0.1\r\n+port\r\n+" + peer.port() + "\r\n")
            .toList();
    return "*" + peers.size() + "\r\n" + String.join("", peers);
  }

  private static long count(ScriptedNode node, String command) {
    return node.commands.stream().filter(command::equals).count();
  }

  private static void awaitLists(ScriptedNode supervisor, int more) {
    long expected = count(supervisor, "SENTINEL SENTINELS m") + more;
    until(() -> count(supervisor, "SENTINEL SENTINELS m") >= expected);
  }

  @Test
  void replicaOfADeadSourceIsForgottenWithItsConnection() throws Exception {
    ScriptedNode replica = open(new ScriptedNode(sockets, c -> unlessStopped(bulk("role:slave"))));
    String info = "role:master\r\nslave0:ip=127.0.0.1,port=" + replica.port() + ",state=online";
    ScriptedNode source = open(new ScriptedNode(sockets, c -> unlessStopped(bulk(info))));
    startProxy(
        startMaster(OK),
        "--source-pass p --standby-port %d --source-server 127.0.0.1:%d"
            .formatted(FreePorts.next(), source.port())
            .split(" "));
    until(() -> replica.commands.contains("INFO"));

    stopped.set(true);
    until(() -> count(source, "AUTH p") > 3);

    assertThat(count(replica, "AUTH p")).isEqualTo(1);
  }

  /** A malformed reply ends the connection, and the test still sees later attempts to log in. */
  private String unlessStopped(String reply) {
    return stopped.get() ? "?\r\n" : reply;
  }

  /** Such a server counts the arguments before it checks the permission. */
  @ParameterizedTest
  @CsvSource({
    "ERR SYNC and PSYNC are invalid with pending output, no majority",
    "NOPERM this user has no permissions, with NOPERM"
  })
  void linkChecksALoginAtAHeadBeforeRedis62(String reply, String outcome) throws Exception {
    ScriptedNode head =
        open(
            new ScriptedNode(
                sockets,
                command ->
                    command.endsWith(" FAILOVER")
                        ? "-ERR wrong number of arguments for 'psync' command\r\n"
                        : command.startsWith("PSYNC")
                            ? "-" + reply + "\r\n"
                            : bulk("role:master")));
    int linkPort = FreePorts.next();
    startProxy(
        head, "--standby-port", "" + linkPort, "--source-server", "127.0.0.1:" + head.port());
    proxyPort = linkPort;

    assertThat(call("PSYNC", "?", "-1")).contains(outcome);
  }

  @Test
  void unsetHoldTimeoutFollowsTheSupervisorsDownAfter() throws Exception {
    ProxyServer proxy = startProxy(startMaster(OK));

    until(() -> proxy.holdMillis(0) == 40_000);
  }

  @Test
  void writeWaitsForABarrierWhoseHandshakeSucceeds(@TempDir Path directory) throws Exception {
    TestAuthority authority = TestAuthority.loopback(directory, "node");
    sockets = authority.context(authority).getServerSocketFactory();
    String certificate = authority.certificateFile().toString();
    ScriptedNode master = startMaster(OK);
    startProxy(
        master,
        "--wait-replicas",
        "1",
        "--tls-replication",
        "yes",
        "--tls-cert-file",
        certificate,
        "--tls-ca-cert-file",
        certificate,
        "--tls-key-file",
        authority.keyFile().toString());
    master.connectionsToStall.set(1); // The barrier is opened ahead of the client's connection.

    assertThat(call("INCR", "a")).isEqualTo("1");
    assertThat(master.connectionsToStall).hasValue(0);
    assertThat(master.commands)
        .map(command -> command.replaceFirst("^(WAIT 1) [0-9]+$", "$1")) // The time that is left.
        .containsSubsequence("INCR a", "WAIT 1");
  }
}
