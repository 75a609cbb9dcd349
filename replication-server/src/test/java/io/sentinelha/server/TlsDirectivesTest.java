package io.sentinelha.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.server.config.ServerConfig;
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
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the directives that decide who may connect, and as whom. */
@EachTlsProvider
final class TlsDirectivesTest {

  private static final int TIMEOUT_MILLIS = 60_000;

  @TempDir private Path directory;
  private final int port = FreePorts.next();
  private final List<DataServer> servers = new ArrayList<>();
  private TestAuthority root;
  private TestAuthority own;

  @BeforeEach
  void issueCertificates() throws Exception {
    root = TestAuthority.root(directory, "root");
    own = root.issue("server", "IP:127.0.0.1");
  }

  @AfterEach
  void stop() {
    servers.forEach(DataServer::close);
  }

  private void start(String lines) throws Exception {
    String config =
        """
        port 0
        bind 127.0.0.1
        save ""
        dir "%s"
        tls-port %d
        tls-cert-file "%s"
        tls-key-file "%s"
        tls-ca-cert-file "%s"
        """
            .formatted(
                directory, port, own.certificateFile(), own.keyFile(), root.certificateFile());
    Path file = Files.writeString(directory.resolve("redis.conf"), config + lines + "\n");
    servers.add(DataServer.start(ServerConfig.of(List.of(file.toString())), status -> {}));
  }

  private SSLSocket connect(SSLContext client) throws IOException {
    SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private static String call(SSLSocket connection, String commands) throws IOException {
    try (connection) {
      connection.getOutputStream().write((commands + "\r\nQUIT\r\n").getBytes(US_ASCII));
      return new String(connection.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  private String call(TestAuthority client, String commands) throws Exception {
    return call(connect(client.context(root)), commands);
  }

  @Test
  void anIntermediateCertificateInTheCaFileIsSent() throws Exception {
    TestAuthority intermediate = root.issue("intermediate");
    own = intermediate.issue("leaf");
    Path bundle = directory.resolve("bundle.crt");
    Files.writeString(
        bundle,
        Files.readString(root.certificateFile())
            + Files.readString(intermediate.certificateFile()));
    start("tls-ca-cert-file \"" + bundle + "\"");

    assertThat(call(root.issue("client"), "PING")).startsWith("+PONG");
  }

  @Test
  void theCommonNameSelectsTheUser() throws Exception {
    start("tls-auth-clients-user CN\nuser reader on >secret ~* +@read\nuser former off +@all");

    assertThat(call(root.issue("reader"), "FLUSHALL\r\nGET k"))
        .startsWith("-NOPERM")
        .contains("$-1");
    assertThat(call(root.issue("former"), "ACL WHOAMI")).contains("default");
    assertThat(call(root.issue("unknown"), "ACL LOG")).contains("tls-cert", "former", "unknown");
  }

  @Test
  void theFirstUriOfAnEnabledUserSelectsIt() throws Exception {
    start(
        "tls-auth-clients-user URI\nrequirepass secret\nuser app:b on +@all\nuser named on +@all");

    assertThat(call(root.issue("named", "URI:app:a", "URI:app:b"), "ACL WHOAMI")).contains("app:b");
    assertThat(call(root.issue("named"), "ACL WHOAMI")).startsWith("-NOAUTH");
  }

  @Test
  void byDefaultACertificateSelectsNoUser() throws Exception {
    start("requirepass secret\nuser admin on +@all");

    assertThat(call(root.issue("admin"), "PING")).startsWith("-NOAUTH");
  }

  @ParameterizedTest
  @CsvSource({"db.example, true", "other.example, false"})
  @Slow
  void aReplicaTalksOnlyToAMasterOfTheExpectedName(String name, boolean talks) throws Exception {
    SSLContext context = root.issue("master", "DNS:" + name).context(root);
    try (ServerSocket master =
        context
            .getServerSocketFactory()
            .createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      master.setSoTimeout(TIMEOUT_MILLIS);
      start(
          "tls-replication yes\ntls-expected-peer-name db.example\nreplicaof 127.0.0.1 "
              + master.getLocalPort());

      try (Socket replica = master.accept()) {
        replica.setSoTimeout(TIMEOUT_MILLIS);
        if (talks) {
          assertThat(replica.getInputStream().read()).isPositive();
        } else {
          assertThatThrownBy(((SSLSocket) replica)::startHandshake).isInstanceOf(IOException.class);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"yes, true", "no, false"})
  void sessionsAreResumedOnlyWithCaching(String caching, boolean resumes) throws Exception {
    start("tls-protocols TLSv1.2\ntls-session-caching " + caching);
    SSLContext client = root.issue("client").context(root);
    SSLSocket first = connect(client);
    SSLSession session = first.getSession();
    call(first, "PING");

    try (SSLSocket second = connect(client)) {
      assertThat(second.getSession().getCreationTime() == session.getCreationTime())
          .isEqualTo(resumes);
    }
  }

  @Test
  void groupsAreEnforced() throws Exception {
    start("tls-groups ?unknown:X25519:P-384");
    assertThat(call(offering("secp384r1"), "PING")).startsWith("+PONG");
    assertThatThrownBy(() -> call(offering("secp521r1"), "PING")).isInstanceOf(IOException.class);
  }

  private SSLSocket offering(String group) throws Exception {
    SSLSocket socket = connect(root.issue("client").context(root));
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setNamedGroups(new String[] {group});
    socket.setSSLParameters(parameters);
    return socket;
  }

  @ParameterizedTest
  @CsvSource({
    "tls-groups X25519:unknown, tls-groups names 'unknown'",
    "tls-expected-peer-name 10.0.0.1, DNS names only",
    "socket-mark-id 7, cannot mark sockets",
    "import-mode yes, cannot suspend expiry",
    "aof-disable-auto-gc yes, deletes replaced AOF files"
  })
  void aProtectionThatCannotBeGivenStopsTheStart(String line, String error) {
    assertThatThrownBy(() -> start(line)).hasMessageContaining(error);
  }

  @Test
  void dhParametersDisableDhe() {
    String lines = "tls-ciphers DHE\ntls-dh-params-file \"" + root.certificateFile() + "\"";

    assertThatThrownBy(() -> start(lines)).hasMessageContaining("DHE ciphers are disabled");
  }

  @Test
  void harmlessValuesAndNewerDirectivesAreAccepted() throws Exception {
    start(
        """
        socket-mark-id 0
        import-mode no
        aof-disable-auto-gc no
        tls-auth-clients-user off
        cluster-bus-port-protected-mode yes
        forkless-infrastructure-enabled no
        bgsave-default-method fork
        """);

    assertThat(call(root.issue("client"), "PING")).startsWith("+PONG");
  }
}
