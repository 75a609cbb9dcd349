package io.sentinelha.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Discovery.EtcdLogin;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Discovery against a real etcd. */
@NeedsLinux
final class EtcdFinderTest {

  /** A TTL long enough that no test needs a refresh. */
  private static final Duration LONG = Duration.ofMinutes(1);

  /** The least that etcd gives, with the shortest election that it allows. */
  private static final Duration SHORT = Duration.ofSeconds(1);

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @TempDir private Path folder;
  private final int port = FreePorts.next();
  private final List<EtcdFinder> finders = new ArrayList<>();
  private ChildProcess etcd;

  @BeforeEach
  void startServer() throws IOException {
    etcd = start("data", "http");
  }

  private ChildProcess start(String data, String scheme, String... options) throws IOException {
    String own = "http://127.0.0.1:" + FreePorts.next();
    List<String> command =
        new ArrayList<>(
            List.of(
                "etcd",
                "--data-dir=" + folder.resolve(data),
                "--listen-client-urls=" + scheme + "://127.0.0.1:" + port,
                "--advertise-client-urls=" + scheme + "://127.0.0.1:" + port,
                "--listen-peer-urls=" + own,
                "--initial-advertise-peer-urls=" + own,
                "--initial-cluster=default=" + own,
                "--heartbeat-interval=10",
                "--election-timeout=100"));
    command.addAll(List.of(options));
    return ChildProcess.listening(command, port, folder.resolve("log"));
  }

  @AfterEach
  void stop() {
    finders.forEach(EtcdFinder::close);
    etcd.close();
  }

  private Discovery.Etcd at(Duration ttl, String... endpoints) {
    return new Discovery.Etcd(
        List.of(endpoints).stream().map(URI::create).toList(),
        "sentinel",
        ttl,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private String address() {
    return "http://127.0.0.1:" + port;
  }

  private EtcdFinder node(String self, String cluster, Discovery.Etcd settings) {
    EtcdFinder finder =
        new EtcdFinder(
            ClusterSettingsFixture.node(self, cluster, "word", settings), settings, PATIENCE);
    finders.add(finder);
    return finder;
  }

  private EtcdFinder node(String self, Duration ttl) {
    return node(self, "a", at(ttl, address()));
  }

  private EtcdClient client(Optional<EtcdLogin> login) {
    HttpTlsFiles plain =
        new HttpTlsFiles(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
    return new EtcdClient(
        List.of(URI.create(address())), new JsonHttpClient(plain, PATIENCE), login);
  }

  private static Optional<EtcdLogin> login(String user, String password) {
    return Optional.of(new EtcdLogin(user, new Secret(password)));
  }

  private EtcdFinder loggingIn(String user, String password) {
    return node(
        "s1@10.0.0.1",
        "a",
        new Discovery.Etcd(
            List.of(URI.create(address())),
            "sentinel",
            LONG,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            login(user, password)));
  }

  private static ObjectNode json(String... namesAndValues) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return object;
  }

  @Test
  void itLogsInAgainWhenItsTokenIsLostAndExplainsRefusals() throws IOException {
    EtcdFinder finder = loggingIn("root", "secret");
    assertFinds(finder, "[]"); // Authentication is still disabled.
    EtcdClient admin = client(Optional.empty());
    admin.post("auth/user/add", json("name", "root", "password", "secret"));
    admin.post("auth/user/add", json("name", "guest", "password", "guest"));
    admin.post("auth/role/add", json("name", "root"));
    admin.post("auth/user/grant", json("user", "root", "role", "root"));
    admin.post("auth/enable", json());

    finder.register();
    assertThat(finder.find()).hasToString("[s1@10.0.0.1]");
    assertThatThrownBy(node("s2@10.0.0.2", LONG)::find)
        .hasMessageContainingAll("etcd refuses", "user name is empty", "set cluster.etcd.username");
    assertThatThrownBy(loggingIn("root", "mistyped")::find)
        .hasMessageContaining("authentication failed")
        .hasMessageNotContaining("mistyped");
    assertThatThrownBy(loggingIn("guest", "guest")::find)
        .hasMessageContainingAll("permission denied", "readwrite");

    // Setting a password invalidates the user's tokens.
    client(login("root", "secret"))
        .post("auth/user/changepw", json("name", "root", "password", "secret"));
    assertThat(finder.find()).hasToString("[s1@10.0.0.1]");
  }

  private static void assertFinds(NodeFinder finder, String names) {
    await()
        .atMost(PATIENCE.multipliedBy(3))
        .ignoreException(IOException.class)
        .untilAsserted(() -> assertThat(finder.find()).hasToString(names));
  }

  @Test
  void allWhoHaveRegisteredAreFound() throws IOException {
    EtcdFinder first = node("s1@10.0.0.1", LONG);
    assertThat(first.find()).isEmpty();
    first.register();
    node("s2@10.0.0.2", LONG).register();
    node("s3@10.0.0.3:5000", LONG).register();
    assertThat(first.find()).hasToString("[s1@10.0.0.1, s2@10.0.0.2, s3@10.0.0.3:5000]");
  }

  @Test
  void closingUnregistersAtOnceAndADeadNodeExpires() throws IOException {
    EtcdFinder first = node("s1@10.0.0.1", LONG);
    EtcdFinder second = node("s2@10.0.0.2", LONG);
    first.register();
    second.register();
    second.close();
    assertThat(first.find()).hasToString("[s1@10.0.0.1]");

    EtcdClient direct = client(Optional.empty());
    // "sentinel/a/nodes/s3@10.0.0.3" and "s3@10.0.0.3".
    new EtcdLease(
            direct,
            "c2VudGluZWwvYS9ub2Rlcy9zM0AxMC4wLjAuMw==",
            "czNAMTAuMC4wLjM=",
            Duration.ofSeconds(3))
        .refresh();
    assertThat(first.find()).hasToString("[s1@10.0.0.1, s3@10.0.0.3]");
    assertFinds(first, "[s1@10.0.0.1]");
  }

  @Test
  void registrationsComeBackWithEtcdAndWithoutItsData() throws IOException {
    EtcdFinder first = node("s1@10.0.0.1", SHORT);
    EtcdFinder second = node("s2@10.0.0.2", SHORT);
    first.register();
    second.register();
    for (String data : List.of("data", "empty")) {
      etcd.close();
      assertThatThrownBy(first::find)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("etcd does not answer: " + address() + ": ");
      etcd = start(data, "http");
      assertFinds(first, "[s1@10.0.0.1, s2@10.0.0.2]");
    }
  }

  @Test
  void clustersWhoseNamesBeginAlikeDoNotMix() throws IOException {
    EtcdFinder a = node("s1@10.0.0.1", "a", at(LONG, address()));
    EtcdFinder ab = node("s2@10.0.0.2", "ab", at(LONG, address()));
    EtcdFinder inside = node("s3@10.0.0.3", "a/nodes/b", at(LONG, address()));
    a.register();
    ab.register();
    inside.register();
    assertThat(a.find()).hasToString("[s1@10.0.0.1]");
    assertThat(ab.find()).hasToString("[s2@10.0.0.2]");
  }

  @Test
  void aNodeThatStartsBeforeEtcdRegistersLater() throws IOException {
    etcd.close();
    EtcdFinder early = node("s1@10.0.0.1", SHORT);
    assertThatThrownBy(early::register).isInstanceOf(IOException.class);
    etcd = start("later", "http");
    assertFinds(early, "[s1@10.0.0.1]");
  }

  @Test
  void theNextEndpointIsAskedWhenOneIsDead() throws IOException {
    String dead = "http://127.0.0.1:" + FreePorts.next();
    EtcdFinder finder = node("s1@10.0.0.1", "a", at(LONG, dead, address()));
    finder.register();
    assertThat(finder.find()).hasToString("[s1@10.0.0.1]");
  }

  @Test
  void mutualTlsWorks() throws Exception {
    etcd.close();
    TestAuthority server = TestAuthority.loopback(folder, "server");
    TestAuthority client = TestAuthority.loopback(folder, "client");
    Path traditional = folder.resolve("traditional.key");
    Process openssl =
        new ProcessBuilder(
                "openssl", "ec", "-in", client.keyFile().toString(), "-out", traditional.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(openssl.waitFor()).isZero();
    Files.copy(traditional, client.keyFile(), StandardCopyOption.REPLACE_EXISTING);
    assertThat(client.keyFile()).content().contains("BEGIN EC PRIVATE KEY");
    Path both = folder.resolve("both.crt"); // The server is a client of its own, too.
    Files.writeString(
        both,
        Files.readString(server.certificateFile()) + Files.readString(client.certificateFile()));
    etcd =
        start(
            "secure",
            "https",
            "--cert-file=" + server.certificateFile(),
            "--key-file=" + server.keyFile(),
            "--client-cert-auth",
            "--trusted-ca-file=" + both);

    EtcdFinder finder = node("s1@10.0.0.1", "a", secure(server, Optional.of(client)));
    await()
        .atMost(PATIENCE.multipliedBy(3))
        .ignoreException(IOException.class)
        .until(() -> finder.find().isEmpty());
    finder.register();
    assertThat(finder.find()).hasToString("[s1@10.0.0.1]");

    assertThatThrownBy(node("s2@10.0.0.2", "a", secure(client, Optional.of(client)))::find)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no TLS connection");
    assertThatThrownBy(node("s3@10.0.0.3", "a", secure(server, Optional.empty()))::find)
        .isInstanceOf(IOException.class);
  }

  private Discovery.Etcd secure(TestAuthority authority, Optional<TestAuthority> own) {
    return new Discovery.Etcd(
        List.of(URI.create("https://127.0.0.1:" + port)),
        "sentinel",
        LONG,
        Optional.of(authority.certificateFile()),
        own.map(TestAuthority::certificateFile),
        own.map(TestAuthority::keyFile),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void aServerWithoutTheV3ApiIsReported() throws IOException {
    HttpServer old =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    old.createContext(
        "/",
        exchange -> {
          byte[] text = "404 page not found\n".getBytes(StandardCharsets.US_ASCII);
          exchange.sendResponseHeaders(404, text.length);
          exchange.getResponseBody().write(text);
          exchange.close();
        });
    old.start();
    try {
      String address = "http://127.0.0.1:" + old.getAddress().getPort();
      assertThatThrownBy(node("s1@10.0.0.1", "a", at(LONG, address))::find)
          .isInstanceOf(IOException.class)
          .hasMessageContainingAll("404 page not found", "etcd 3.4 or later is needed");
    } finally {
      old.stop(0);
    }
  }
}
