package io.sentinelha.it.proxy;

import static io.sentinelha.it.proxy.RunningProxy.TIMEOUT_MILLIS;
import static io.sentinelha.it.proxy.RunningProxy.call;
import static io.sentinelha.it.proxy.RunningProxy.until;
import static io.sentinelha.resp.client.RespClient.elements;
import static io.sentinelha.resp.client.RespClient.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisClient;
import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.group.Node;
import io.sentinelha.metrics.HttpEndpoint;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The proxy with real sockets, in front of a group in this JVM. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProxyTest {
  private final JvmGroup group;

  ProxyTest() throws IOException {
    group = JvmGroup.start(GroupSettings.DEFAULT.withDownAfterMillis(60_000));
  }

  @AfterAll
  void stopGroup() {
    group.close();
  }

  private static List<RespValue> play(RespClient client, int seed) throws IOException {
    call(client, "RESET");
    call(client, "FLUSHALL");
    call(client, "HELLO", Integer.toString(2 + seed % 2));
    int count = 200;
    for (String command : RandomCommands.draw(new Random(seed), count, any -> true)) {
      client.send(command.split(" "));
    }
    List<RespValue> replies = new ArrayList<>();
    while (replies.size() < count) {
      replies.add(client.receive(TIMEOUT_MILLIS));
    }
    return replies;
  }

  @Test
  void generatedCommandsGetTheSameRepliesAsDirectly() throws Exception {
    try (RunningProxy proxy = RunningProxy.start(group);
        RespClient proxied = proxy.connect();
        RespClient direct = group.connect(group.master())) {
      for (int seed = 0; seed < Soak.count("proxy.seeds", 6, 60); seed++) {
        assertThat(play(proxied, seed)).as("seed %d", seed).isEqualTo(play(direct, seed));
      }
    }
  }

  @Test
  void clientThatWritesAWholePipelineBeforeItReadsIsNotDeadlocked() throws Exception {
    String value = "x".repeat(1 << 20);
    try (RunningProxy proxy = RunningProxy.start(group);
        RespClient client = proxy.connect()) {
      for (int i = 0; i < 24; i++) {
        client.send("ECHO", value);
      }
      for (int i = 0; i < 24; i++) {
        assertThat(text(client.receive(TIMEOUT_MILLIS)).equals(value)).isTrue();
      }
      until(() -> proxy.server().bufferedBytes() == 0);
    }
  }

  @Test
  void writesAreAcknowledgedOnlyIfEnoughReplicasExist() throws Exception {
    try (RunningProxy two =
            RunningProxy.start(group, "--wait-replicas", "2", "--wait-timeout", "60000");
        RunningProxy three =
            RunningProxy.start(group, "--wait-replicas", "3", "--wait-timeout", "20");
        RespClient confirmed = two.connect();
        RespClient unconfirmed = three.connect()) {
      assertThat(text(call(confirmed, "SET", "waited", "1"))).isEqualTo("OK");
      assertThat(text(call(unconfirmed, "SET", "waited", "2"))).startsWith("UNCONFIRMED");
      assertThat(text(call(unconfirmed, "GET", "waited"))).isEqualTo("2");
    }
  }

  @Test
  void aBlockingPopOutlastsAStallThatFailsOtherWrites() throws Exception {
    Node master = group.master();
    Node stalled =
        group.servers().stream().filter(s -> !s.equals(master)).findFirst().orElseThrow();
    String[] options = "--wait-replicas 2 --wait-timeout 20 --server-timeout 60000".split(" ");
    try (RunningProxy proxy = RunningProxy.start(group, options);
        RespClient worker = proxy.connect();
        RespClient producer = proxy.connect();
        RespClient replica = group.connect(stalled)) {
      replica.call("CLIENT", "PAUSE", "60000", "WRITE");
      try {
        assertThat(text(call(producer, "RPUSH", "jobs", "job"))).startsWith("UNCONFIRMED");
        worker.send("BRPOP", "jobs", "0");
        until(() -> text(call(producer, "EXISTS", "jobs")).equals("0"));
        assertThat(text(call(producer, "SET", "stalled", "1"))).startsWith("UNCONFIRMED");
      } finally {
        replica.call("CLIENT", "UNPAUSE");
      }
      assertThat(text(elements(worker.receive(TIMEOUT_MILLIS)).get(1))).isEqualTo("job");
    }
  }

  @Test
  void replicaPortLeadsToAReplica() throws Exception {
    int port = FreePorts.next();
    try (RunningProxy proxy = RunningProxy.start(group, "--replica-port", Integer.toString(port));
        RespClient client = new RespClient(port, TIMEOUT_MILLIS)) {
      until(() -> proxy.status().replicas() == 2);
      until(() -> text(elements(call(client, "ROLE")).get(0)).equals("slave"));
    }
  }

  @Test
  void clientBeyondMaxclientsIsToldWhy() throws Exception {
    try (RunningProxy proxy = RunningProxy.start(group, "--maxclients", "1");
        RespClient first = proxy.connect()) {
      call(first, "PING");
      try (RespClient second = proxy.connect()) {
        assertThat(text(second.receive(TIMEOUT_MILLIS))).contains("max number of clients");
      }
    }
  }

  @Test
  void errorsForAClientThatNeverReadsDoNotPileUp() throws Exception {
    int port = FreePorts.next();
    String options =
        "--master none --hold-timeout 100 --port "
            + port
            + " --sentinels "
            + group.sentinelAddresses().get(0);
    byte[] requests = "PING\r\n".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
    try (ProxyServer proxy = ProxyServer.start(ProxyConfig.of(List.of(options.split(" "))));
        Socket client = RespClient.connect("127.0.0.1", port, TIMEOUT_MILLIS)) {
      try {
        for (int i = 0; i < 30; i++) {
          client.getOutputStream().write(requests);
        }
      } catch (SocketException e) {
        // The proxy has hung up already.
      }
      until(() -> proxy.status().get(0).incidents().getOrDefault(Incident.REJECTED, 0L) == 1);
      until(() -> proxy.status().get(0).clients() == 0);
    }
  }

  private static void assertDisconnected(RespClient client) {
    assertThatThrownBy(() -> client.receive(TIMEOUT_MILLIS))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void clientKillAndTheIdleTimeoutDisconnectAClient() throws Exception {
    try (RunningProxy proxy = RunningProxy.start(group);
        RunningProxy impatient = RunningProxy.start(group, "--timeout", "1");
        RespClient subscriber = impatient.connect();
        RespClient killed = proxy.connect();
        RespClient direct = group.connect(group.master())) {
      call(subscriber, "SUBSCRIBE", "spared");
      call(direct, "CLIENT", "KILL", "ID", text(call(killed, "CLIENT", "ID")));
      assertDisconnected(killed);

      try (RespClient idle = impatient.connect()) {
        assertDisconnected(idle);
      }
      assertThat(text(call(direct, "PUBLISH", "spared", "hi"))).isEqualTo("1");
    }
  }

  @Test
  @NeedsLinux
  void firstKeepaliveProbeIsDueWithinFiveMinutes() throws Exception {
    try (RunningProxy proxy = RunningProxy.start(group);
        RespClient client = proxy.connect()) {
      call(client, "PING");
      // An established socket on the proxy's port, with the keepalive timer in 1/100 s.
      Pattern timer =
          Pattern.compile(":%04X \\S+ 01 \\S+ 02:(\\p{XDigit}+)".formatted(proxy.port()));
      until(() ->
          timer
              .matcher(Files.readString(Path.of("/proc/net/tcp")))
              .results()
              .anyMatch(socket -> Long.parseLong(socket.group(1), 16) <= 30_000));
    }
  }

  @Test
  void scanThatAlternatesBetweenReplicasAndPortsEndsWithAllKeys() throws Exception {
    int port = FreePorts.next();
    try (RunningProxy proxy = RunningProxy.start(group, "--replica-port", Integer.toString(port));
        RespClient master = proxy.connect()) {
      for (int i = 0; i < 300; i++) {
        call(master, "SADD", "scanned", "member" + i);
      }
      call(master, "WAIT", "2", "0");
      until(() -> proxy.status().replicas() == 2);
      try (RespClient one = new RespClient(port, TIMEOUT_MILLIS);
          RespClient other = new RespClient(port, TIMEOUT_MILLIS)) {
        assertThat(scan(List.of(one, other))).hasSize(300);
        assertThat(scan(List.of(one, master, other))).hasSize(300);
      }
    }
  }

  private static Set<String> scan(List<RespClient> pool) throws IOException {
    Set<String> members = new HashSet<>();
    String cursor = "0";
    for (int step = 0; step == 0 || !cursor.equals("0"); step++) {
      assertThat(step).as("the iteration ends").isLessThan(100);
      List<RespValue> reply =
          elements(call(pool.get(step % pool.size()), "SSCAN", "scanned", cursor, "COUNT", "30"));
      cursor = text(reply.get(0));
      elements(reply.get(1)).forEach(member -> members.add(text(member)));
    }
    return members;
  }

  @Test
  void scriptFromTheReplicaPortReachesEveryReplica() throws Exception {
    int port = FreePorts.next();
    try (RunningProxy proxy = RunningProxy.start(group, "--replica-port", Integer.toString(port));
        RespClient client = new RespClient(port, TIMEOUT_MILLIS)) {
      until(() -> proxy.status().replicas() == 2);
      until(() -> text(elements(call(client, "ROLE")).get(0)).equals("slave"));
      String sha = text(call(client, "SCRIPT", "LOAD", "return 'everywhere'"));
      for (var server : group.servers().stream().filter(s -> !s.equals(group.master())).toList()) {
        try (RespClient direct = group.connect(server)) {
          until(() -> text(call(direct, "EVALSHA_RO", sha, "0")).equals("everywhere"));
        }
      }
    }
  }

  @Test
  void requestsBeyondTheMemoryLimitWaitAndAreAllServed() throws Exception {
    String value = "x".repeat(60_000);
    List<RespClient> clients = new ArrayList<>();
    try (RunningProxy proxy = RunningProxy.start(group, "--maxmemory-clients", "2mb");
        RespClient direct = group.connect(group.master())) {
      call(direct, "CLIENT", "PAUSE", "60000", "WRITE");
      try {
        for (int i = 0; i < 100; i++) {
          clients.add(proxy.connect());
          clients.get(i).send("SET", "large", value);
        }
        until(() -> proxy.server().bufferedBytes() > 1 << 20);
      } finally {
        call(direct, "CLIENT", "UNPAUSE");
      }
      for (RespClient client : clients) {
        assertThat(text(client.receive(TIMEOUT_MILLIS))).isEqualTo("OK");
      }
      until(() -> proxy.server().bufferedBytes() == 0);
    } finally {
      clients.forEach(RespClient::close);
    }
  }

  @Test
  void unixSocketLeadsToTheMaster(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("proxy.sock");
    try (RunningProxy proxy = RunningProxy.start(group, "--unixsocket", file.toString());
        SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(file))) {
      socket.write(StandardCharsets.US_ASCII.encode("PING\r\n"));
      socket.shutdownOutput();

      assertThat(Channels.newInputStream(socket)).hasContent("+PONG\r\n");
      until(() -> proxy.status().clients() == 0);
    }
    assertThat(file).doesNotExist();
  }

  @Test
  void unixSocketOfARunningProxyIsNotTakenOver(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("proxy.sock");
    try (RunningProxy proxy = RunningProxy.start(group, "--unixsocket", file.toString())) {
      assertThatThrownBy(() -> RunningProxy.start(group, "--unixsocket", file.toString()).close())
          .hasMessageContaining("another process listens on it");

      assertThat(file).exists();
      assertThat(proxy.status().available()).isTrue();
    }
  }

  @Test
  void httpEndpointListsClientsForATokenAndTimesRequests(@TempDir Path directory) throws Exception {
    String token = "0123456789abcdef";
    Path file = Files.writeString(directory.resolve("token"), token);
    var address = new HttpEndpoint.Address("127.0.0.1", 0, Optional.empty());
    try (RunningProxy proxy = RunningProxy.start(group, "--metrics-token-file", file.toString());
        HttpEndpoint http = HttpEndpoint.open(address, proxy.server());
        Socket socket = RespClient.connect("127.0.0.1", proxy.port(), TIMEOUT_MILLIS);
        RespClient client = new RespClient(socket)) {
      String id = text(call(client, "CLIENT", "ID"));

      assertThat(get(http, "clients", "wrong").statusCode()).isEqualTo(401);
      assertThat(get(http, "clients", token).body())
          .startsWith("master=mymaster addr=127.0.0.1:" + socket.getLocalPort() + " ")
          .endsWith(" id=" + id + "\n");
      Pattern counted = Pattern.compile("sentinel_proxy_latency_seconds_bucket\\S+ [1-9]");
      until(() -> {
        for (int i = 0; i < 50; i++) {
          call(client, "PING");
        }
        return counted.matcher(get(http, "metrics", "none").body()).find();
      });
    }
  }

  @Test
  void metricsFollowTheMastersOfAReload() throws Exception {
    var address = new HttpEndpoint.Address("127.0.0.1", 0, Optional.empty());
    try (RunningProxy proxy = RunningProxy.start(group);
        HttpEndpoint http = HttpEndpoint.open(address, proxy.server())) {
      String other =
          "--master other --port %d --sentinels 127.0.0.1:%d"
              .formatted(FreePorts.next(), FreePorts.next());

      proxy.server().reload(ProxyConfig.of(List.of(other.split(" "))));

      assertThat(get(http, "metrics", "none").body())
          .contains("sentinel_proxy_master_up{master=\"other\"} 0")
          .doesNotContain("mymaster");
    }
  }

  private static HttpResponse<String> get(HttpEndpoint http, String route, String token)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + http.port() + "/" + route);
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build(),
            HttpResponse.BodyHandlers.ofString());
  }

  @Test
  @NeedsLinux
  void replacingAProxyLosesAndRepeatsNoWrite() throws Exception {
    int port = FreePorts.next();
    List<String> arguments = RunningProxy.arguments(group, port);
    arguments.addAll(List.of("--reuse-port", "yes", "--moving-host", "127.0.0.1"));
    ProxyServer old = ProxyServer.start(ProxyConfig.of(arguments));
    try (RedisClient lettuce = RedisClient.create("redis://127.0.0.1:" + port)) {
      RunningProxy.until(old::isReady);
      var connection = lettuce.connect();
      var redis = connection.sync();
      redis.set("replaced", "0");
      try (ProxyServer next = ProxyServer.start(ProxyConfig.of(arguments))) {
        RunningProxy.until(next::isReady);
        var stopped = CompletableFuture.runAsync(old::close);
        for (long n = 1; !stopped.isDone() || next.status().get(0).requests() < 10; n++) {
          assertThat(redis.incr("replaced")).isEqualTo(n);
        }
        connection.close();
      }
    } finally {
      old.close();
    }
  }
}
