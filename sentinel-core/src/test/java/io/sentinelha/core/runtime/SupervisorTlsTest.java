package io.sentinelha.core.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.testkit.EachTlsProvider;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the TLS directives reach a running supervisor's listener and links. */
@Slow
@EachTlsProvider
final class SupervisorTlsTest {

  private static final int TIMEOUT_MILLIS = 60_000;

  @TempDir private Path directory;
  private final int port = FreePorts.next();
  private final List<Supervisor> running = new ArrayList<>();
  private TestAuthority root;
  private TestAuthority own;

  @BeforeEach
  void issueCertificates() throws Exception {
    root = TestAuthority.root(directory, "root");
    TestAuthority intermediate = root.issue("intermediate");
    own = intermediate.issue("supervisor");
    // Peers trust only the root, so every test needs the intermediate certificate to be sent.
    Files.writeString(
        directory.resolve("bundle.crt"),
        Files.readString(intermediate.certificateFile())
            + Files.readString(root.certificateFile()));
  }

  @AfterEach
  void stop() {
    running.forEach(Supervisor::close);
  }

  private void start(String lines) throws Exception {
    String config =
        """
        port 0
        bind 127.0.0.1
        dir "%s"
        tls-port %d
        tls-cert-file "%s"
        tls-key-file "%s"
        tls-ca-cert-file bundle.crt
        """
            .formatted(directory, port, own.certificateFile(), own.keyFile());
    Path file = Files.writeString(directory.resolve("sentinel.conf"), config + lines + "\n");
    ConfigFile opened =
        ConfigFile.open(ConfigSource.fromArguments(List.of(file.toString())), Supervisor::newId);
    running.add(Supervisor.start(opened, SupervisorObserver.NONE, new Embedded()));
  }

  private void monitor(ServerSocket master, String lines) throws Exception {
    start(
        """
        tls-replication yes
        sentinel monitor m 127.0.0.1 %d 2
        sentinel auth-pass m secret
        %s\
        """
            .formatted(master.getLocalPort(), lines));
  }

  private ServerSocket master(String name) throws Exception {
    SSLServerSocket socket =
        (SSLServerSocket)
            root.issue("master", name)
                .context(root)
                .getServerSocketFactory()
                .createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    socket.setNeedClientAuth(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private SSLSocket connect(String client) throws Exception {
    Socket socket =
        root.issue(client).context(root).getSocketFactory().createSocket("127.0.0.1", port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return (SSLSocket) socket;
  }

  private String call(String client, String commands) throws Exception {
    try (Socket socket = connect(client)) {
      socket.getOutputStream().write((commands + "\r\nQUIT\r\n").getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  /** What the supervisor sends first on its next connection; empty if the handshake fails. */
  private static String firstRequest(ServerSocket master) throws IOException {
    try (Socket link = master.accept()) {
      link.setSoTimeout(TIMEOUT_MILLIS);
      try {
        return new String(link.getInputStream().readNBytes(26), US_ASCII);
      } catch (IOException e) {
        return "";
      }
    }
  }

  @Test
  void theCertificateSelectsTheUser() throws Exception {
    start("tls-auth-clients-user CN\nuser reader on +ping");

    assertThat(call("reader", "PING\r\nSENTINEL MYID")).startsWith("+PONG\r\n-NOPERM");
  }

  @Test
  void infoHasTheTlsPortIfThereIsNoPlainOne() throws Exception {
    start("");

    assertThat(call("client", "INFO server")).contains("tcp_port:" + port + "\r\n");
  }

  @Test
  void theCipherListsApply() throws Exception {
    start("tls-ciphersuites TLS_CHACHA20_POLY1305_SHA256");

    try (SSLSocket socket = connect("client")) {
      assertThat(socket.getSession().getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DNS:other.example, ''",
    "IP:127.0.0.1, sentinel tls-verify-hostnames yes",
    "DNS:db.example, tls-expected-peer-name db.example"
  })
  void anAcceptedMasterGetsThePassword(String name, String line) throws Exception {
    try (ServerSocket master = master(name)) {
      monitor(master, line);

      awaitPassword(master);
      assertThat(call("client", "SENTINEL STATUS").contains("tls-names-unchecked"))
          .isEqualTo(line.isEmpty());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DNS:other.example, sentinel tls-verify-hostnames yes",
    "IP:127.0.0.1, tls-expected-peer-name db.example"
  })
  void aMasterOfAnotherNameGetsNothingAndIsReported(String name, String line) throws Exception {
    try (ServerSocket master = master(name)) {
      monitor(master, line);

      await()
          .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
          .pollInSameThread()
          .until(() -> {
            assertThat(firstRequest(master)).isEmpty();
            return call("client", "SENTINEL STATUS").contains("identity mismatch");
          });
    }
  }

  @Test
  void reconnectingDoesNotLoadTheFilesAgain() throws Exception {
    try (ServerSocket master = master("IP:127.0.0.1")) {
      monitor(master, "");
      awaitPassword(master);
      Files.delete(own.keyFile());

      // The command and the subscription connection may both have been opened before.
      for (int i = 0; i < 3; i++) {
        awaitPassword(master);
      }
    }
  }

  @Test
  void newHandshakesShowWhatTheOpenLinksHide() throws Exception {
    Instant now = Instant.now();
    Instant lastYear = now.minus(Duration.ofDays(365));
    own = root.issue("own", lastYear, now.plus(Duration.ofDays(2)));
    AtomicReference<SSLContext> served = new AtomicReference<>(own.context(root));
    try (ServerSocket master = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      inBackground(() -> acceptForever(master, served));
      monitor(master, "sentinel down-after-milliseconds m 600000");
      awaitStatus("uses tls-cert-file");
      awaitStatus(master.getLocalPort() + ": the certificate of CN=own expires at");

      served.set(root.issue("master", lastYear, now.minusSeconds(60)).context(root));

      awaitStatus("accepts no new TLS connection: TLS: its certificate has expired");
      assertThat(call("client", "SENTINEL STATUS")).contains("certificate-expired");
    }
  }

  private void awaitStatus(String text) {
    await()
        .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
        .until(() -> running.get(0).overview().status(Optional.empty()).join().contains(text));
  }

  /** Completes handshakes with the current context, and keeps the connections open. */
  private static Void acceptForever(ServerSocket master, AtomicReference<SSLContext> context)
      throws IOException {
    while (true) {
      Socket plain = master.accept();
      Socket link =
          requireNonNull(context.get()).getSocketFactory().createSocket(plain, null, true);
      inBackground(() -> {
        try (link) {
          return link.getInputStream().readAllBytes();
        }
      });
    }
  }

  private static void inBackground(Callable<?> work) {
    Thread thread = new Thread(new FutureTask<>(work));
    thread.setDaemon(true);
    thread.start();
  }

  private static void awaitPassword(ServerSocket master) {
    await()
        .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
        .pollInSameThread()
        .until(() -> firstRequest(master).contains("secret"));
  }

  @ParameterizedTest
  @CsvSource({
    "socket-mark-id 7, cannot mark sockets",
    "tls-expected-peer-name 10.0.0.1, DNS names only",
    "tls-groups unknown, tls-groups names 'unknown'",
    "'tls-cluster yes\nnode.name a@127.0.0.1\ncluster.secret 0123456789abcdef', set tls-replication yes"
  })
  void aProtectionThatCannotBeGivenStopsTheStart(String lines, String error) {
    assertThatThrownBy(() -> start(lines)).hasMessageContaining(error);
  }

  static final class Embedded implements Supervisor.Owner {
    @Override
    public String version() {
      return "test";
    }

    @Override
    public void shutDown() {}

    @Override
    public IntConsumer exit() {
      return status -> {};
    }

    @Override
    public Consumer<ServerSettings.LogLevel> logLevel() {
      return level -> {};
    }
  }
}
