package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.internal.tcnative.SSL;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestAuthority;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when BoringSSL is used, and the cases in which it alone would differ from the JDK. */
@NeedsLinux
final class TlsProvidersTest {

  @TempDir private Path directory;
  private final Map<String, String> directives = new HashMap<>();
  private final List<EmbeddedTlsConnection> connections = new ArrayList<>();

  @BeforeEach
  void issueCertificates() throws Exception {
    TestAuthority root = TestAuthority.root(directory, "root");
    TestAuthority own = root.issue("own");
    directives.put("tls-ca-cert-file", root.certificateFile().toString());
    directives.put("tls-cert-file", own.certificateFile().toString());
    directives.put("tls-key-file", own.keyFile().toString());
    directives.put("tls-auth-clients", "no");
  }

  @AfterEach
  void closeConnections() {
    connections.forEach(EmbeddedTlsConnection::close);
    connections.clear();
  }

  private TlsFiles files() {
    return new TlsFiles(directives);
  }

  /** The directives of a process whose key has this type, and whose CA is the usual one. */
  private TlsFiles filesWithKey(String type) throws Exception {
    String line =
        "openssl req -config /dev/null -x509 -nodes -subj /CN=other -CA root.crt -CAkey root.key"
            + " -keyout other.key -out other.crt -newkey "
            + type;
    assertThat(new ProcessBuilder(line.split(" ")).directory(directory.toFile()).start().waitFor())
        .isZero();
    Map<String, String> other = new HashMap<>(directives);
    other.put("tls-cert-file", directory.resolve("other.crt").toString());
    other.put("tls-key-file", directory.resolve("other.key").toString());
    return new TlsFiles(other);
  }

  private EmbeddedTlsConnection connect(SslContext server, SslContext client, int port) {
    var connection = new EmbeddedTlsConnection(server, client, port);
    connections.add(connection);
    return connection;
  }

  private static boolean isNative(SslHandler handler) {
    return handler.engine() instanceof ReferenceCountedOpenSslEngine;
  }

  @ParameterizedTest
  @CsvSource({
    "tls-protocols, TLSv1.2, true",
    "tls-session-caching, no, true",
    "tls-session-cache-size, 0, true",
    "tls-session-cache-timeout, 0, true",
    "tls-ciphers, EECDH+AESGCM, true",
    "tls-ciphers, ECDHE-ECDSA-AES256-SHA384, false",
    "tls-ciphersuites, TLS_AES_256_GCM_SHA384, false",
    "tls-auth-clients, optional, false"
  })
  void boringSslIsUsedUnlessItLacksAFeature(String directive, String value, boolean isUsed) {
    directives.put(directive, value);

    EmbeddedTlsConnection connection = connect(files().server(), files().client(), -1);

    assertThat(connection.isEstablished()).isTrue();
    assertThat(isNative(connection.incoming)).isEqualTo(isUsed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ed25519", "ec -pkeyopt ec_paramgen_curve:P-521"})
  void aClientMayHaveAKeyThatBoringSslCannotVerify(String type) throws Exception {
    directives.put("tls-auth-clients", "yes");

    assertThat(connect(files().server(), filesWithKey(type).client(), -1).isEstablished()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ed25519", "ec -pkeyopt ec_paramgen_curve:P-521"})
  void aServerWithSuchAKeyIsReachedAtTheSecondAttempt(String type) throws Exception {
    SslContext server = filesWithKey(type).server();
    SslContext client = files().client();
    connect(server, client, -1);

    assertThat(connect(server, client, -1).isEstablished()).isTrue();
  }

  @Test
  void aReloadDoesNotForgetThatAServerNeedsTheJdk() throws Exception {
    SslContext server = filesWithKey("ed25519").server();
    Settings settings = new Settings();
    TlsSettings tls = TlsSettings.declare(settings);
    settings.change(directives);
    SslContext before = tls.clientContext();
    connect(server, before, -1);

    Files.writeString(directory.resolve("own.crt"), "\n", StandardOpenOption.APPEND);

    assertThat(tls.clientContext()).isNotSameAs(before);
    assertThat(connect(server, tls.clientContext(), -1).isEstablished()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256"})
  void bothProvidersServeTheSameCipherSuites(String type) throws Exception {
    TlsFiles files = filesWithKey(type);
    SslContext boringSsl = files.server();
    SslContext jdk = files.jdkContext(files.serverPolicy());
    Map<SslContext, List<String>> served =
        Map.of(boringSsl, new ArrayList<>(), jdk, new ArrayList<>());

    for (String suite : SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites()) {
      SslContextBuilder builder = SslContextBuilder.forClient();
      files.toClient(builder);
      builder.ciphers(List.of(suite)).protocols(suite.contains("_WITH_") ? "TLSv1.2" : "TLSv1.3");
      SslContext client = builder.build();
      served.forEach((server, suites) -> {
        if (connect(server, client, -1).isEstablished()) {
          suites.add(suite);
        }
      });
    }

    assertThat(served.get(jdk)).isNotEmpty().isEqualTo(served.get(boringSsl));
  }

  @ParameterizedTest
  @CsvSource({
    "TLSv1.2, yes, 6379, true",
    "TLSv1.3, yes, 6379, true",
    "TLSv1.2, no, 6379, false",
    "TLSv1.3, no, 6379, false",
    "TLSv1.2, yes, -1, false",
    "TLSv1.3, yes, -1, false"
  })
  void aSessionIsResumedOnlyWithCachingAndAPort(
      String protocol, String caching, int port, boolean resumes) {
    directives.put("tls-protocols", protocol);
    directives.put("tls-session-caching", caching);
    SslContext server = files().server();
    SslContext client = files().client();
    connect(server, client, port);

    EmbeddedTlsConnection second = connect(server, client, port);

    assertThat(second.isEstablished()).isTrue();
    long ssl = ((ReferenceCountedOpenSslEngine) second.incoming.engine()).sslPointer();
    assertThat(SSL.isSessionReused(ssl)).isEqualTo(resumes);
  }

  @Test
  void connectionsBeyondTheNativeMemoryUseTheHeapUntilOthersClose() throws Exception {
    TlsPolicy policy = files().serverPolicy();
    SslContext server = new NativeContext("tests", policy, files().jdkContext(policy), 256 << 10);
    SslContext client = files().client();
    EmbeddedTlsConnection first = connect(server, client, -1);
    for (int i = 0; i < 8; i++) {
      connect(server, client, -1);
    }

    EmbeddedTlsConnection last = connect(server, client, -1);
    assertThat(last.isEstablished()).isTrue();
    assertThat(isNative(last.incoming)).isFalse();

    closeConnections();
    assertThat(((ReferenceCountedOpenSslEngine) first.incoming.engine()).refCnt()).isZero();
    assertThat(isNative(connect(server, client, -1).incoming)).isTrue();
  }

  @Test
  void aReplacedContextIsFreedAfterItsLastConnection() {
    IntSupplier references = connectToUnreferencedContext();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          System.gc();
          return references.getAsInt() == 1;
        });

    closeConnections();

    assertThat(references.getAsInt()).isZero();
  }

  private IntSupplier connectToUnreferencedContext() {
    NativeContext server = (NativeContext) files().server();
    connect(server, files().client(), -1);
    return server.references();
  }

  @Test
  void aPortWithoutTlsIsRecognized() {
    EmbeddedChannel channel = new EmbeddedChannel();
    SslHandler handler = TlsFiles.clientHandler(files().client(), channel, "127.0.0.1");
    channel.pipeline().addLast(handler);

    channel
        .pipeline()
        .fireChannelRead(Unpooled.copiedBuffer("-ERR unknown\r\n", StandardCharsets.US_ASCII));

    assertThat(HandshakeFailure.describe(handler.handshakeFuture().cause()))
        .endsWith("is that port without TLS?");
    channel.releaseOutbound();
  }
}
