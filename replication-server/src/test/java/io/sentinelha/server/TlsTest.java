package io.sentinelha.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.sentinelha.resp.net.TlsSettings;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.config.ServerConfigException;
import io.sentinelha.testkit.EachTlsProvider;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Tests TLS connections, client certificates and certificate reloading. */
@Slow
@EachTlsProvider
final class TlsTest {

  /** The server checks its certificate files every ten seconds. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path folder;
  private TestAuthority trusted;
  private Path certificate;
  private Path key;
  private int port;

  @BeforeEach
  void makeCertificate() throws Exception {
    TestAuthority made = TestAuthority.loopback(folder, "test");
    trusted = made;
    certificate = made.certificateFile();
    key = made.keyFile();
    port = FreePorts.next();
  }

  private DataServer start(String... more) throws Exception {
    List<String> all =
        new ArrayList<>(
            List.of(
                "--port",
                "0",
                "--dir",
                folder.toString(),
                "--bind",
                "127.0.0.1",
                "--tls-port",
                Integer.toString(port),
                "--tls-cert-file",
                certificate.toString(),
                "--tls-key-file",
                key.toString()));
    all.addAll(List.of(more));
    return DataServer.start(ServerConfig.of(all), status -> {});
  }

  /** Without a certificate of its own, the client has one that no server asks for. */
  private SSLSocket connect(@Nullable TestAuthority own) throws Exception {
    SSLContext context =
        (own == null ? TestAuthority.root(folder, "unused") : own).context(trusted);
    return (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
  }

  private String talk(@Nullable TestAuthority own) throws Exception {
    try (Socket socket = connect(own)) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write("PING\r\nQUIT\r\n".getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  @Test
  void requestsAreServedOverTls() throws Exception {
    try (DataServer server = start("--tls-auth-clients", "no")) {
      assertThat(talk(null)).isEqualTo("+PONG\r\n+OK\r\n");
      assertThat(server.port()).isZero();
    }
  }

  @Test
  void aClientWithoutCertificateIsNotServedWhereOneIsAskedFor() throws Exception {
    try (DataServer server = start("--tls-ca-cert-file", certificate.toString())) {
      assertThatThrownBy(() -> talk(null)).isInstanceOf(IOException.class);
      assertThat(talk(trusted)).isEqualTo("+PONG\r\n+OK\r\n");
      assertThat(server.port()).isZero();
    }
  }

  @Test
  void plaintextClientIsDisconnectedAndOthersAreServed() throws Exception {
    try (DataServer server = start("--tls-auth-clients", "no");
        RawClient plain = new RawClient(port)) {
      plain.sendRaw("PING\r\n");
      await().atMost(PATIENCE).until(plain::isClosed);
      assertThat(talk(null)).isEqualTo("+PONG\r\n+OK\r\n");
      assertThat(server.port()).isZero();
    }
  }

  @Test
  void aKeyThatCannotBeUsedEndsTheStartWithASentence() throws Exception {
    Files.writeString(key, "no key");
    assertThatThrownBy(() -> start("--tls-auth-clients", "no"))
        .isInstanceOf(ServerConfigException.class)
        .hasMessageStartingWith("cannot load the TLS certificate, key or CA certificates");
  }

  @Test
  void aKeyOfAnotherCertificateEndsTheStart() throws Exception {
    Path other =
        TestAuthority.loopback(Files.createDirectory(folder.resolve("other")), "test").keyFile();
    Path mine = key;
    key = other;
    assertThatThrownBy(() -> start("--tls-auth-clients", "no"))
        .isInstanceOf(ServerConfigException.class)
        .hasMessageContaining(
            "the key in " + other + " does not belong to the certificate in " + certificate);
    key = mine;
  }

  @Test
  void aCertificateAndItsKeyAreReplacedTogetherOrNotAtAll() throws Exception {
    TestAuthority other =
        TestAuthority.loopback(Files.createDirectory(folder.resolve("other")), "test");
    try (DataServer server =
            start("--tls-auth-clients", "no", "--port", Integer.toString(FreePorts.next()));
        RawClient client = new RawClient(server.port())) {
      String name = other.certificateFile().toString();
      assertThat(client.call("CONFIG", "SET", "tls-cert-file", name))
          .startsWith("-ERR CONFIG SET failed")
          .contains("does not belong to the certificate in " + name);
      assertThat(client.call("CONFIG", "GET", "tls-cert-file")).contains(certificate.toString());
      assertThat(talk(null)).isEqualTo("+PONG\r\n+OK\r\n");

      String both = other.keyFile().toString();
      assertThat(client.call("CONFIG", "SET", "tls-cert-file", name, "tls-key-file", both))
          .isEqualTo("+OK\r\n");
      trusted = other;
      assertThat(talk(null)).isEqualTo("+PONG\r\n+OK\r\n");
    }
  }

  @Test
  void theOldPairStaysInUseWhileOnlyOneFileIsReplaced() throws Exception {
    Path other =
        TestAuthority.loopback(Files.createDirectory(folder.resolve("other")), "test").keyFile();
    Logger logger = (Logger) LoggerFactory.getLogger(TlsSettings.class);
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    logger.addAppender(logged);
    try (DataServer server = start("--tls-auth-clients", "no")) {
      assertThat(server.port()).isZero();
      Files.copy(other, key, StandardCopyOption.REPLACE_EXISTING);
      Files.setLastModifiedTime(key, FileTime.from(Instant.now().plusSeconds(5)));
      await().atMost(PATIENCE).until(() -> isRefused(new ArrayList<>(logged.list)));
      assertThat(talk(null)).isEqualTo("+PONG\r\n+OK\r\n");
    } finally {
      logger.detachAppender(logged);
    }
  }

  private static boolean isRefused(List<ILoggingEvent> logged) {
    return logged.stream()
        .anyMatch(line -> line.getMessage().contains("cannot reload the TLS certificates"));
  }

  @ParameterizedTest
  @CsvSource({
    "TLSv1.1 tlsv1.2, tls-ciphers, DEFAULT:!kECDH:!kDH:!AES, _WITH_CHACHA20_POLY1305_SHA256",
    "TLSv1.2, tls-ciphers, EECDH+AESGCM:-AES256@STRENGTH, _WITH_AES_128_GCM_SHA256",
    "TLSv1.2, tls-ciphers, ECDHE-RSA-AES128-SHA256:ECDHE-ECDSA-AES128-SHA256, _AES_128_CBC_SHA256",
    "TLSv1.3, tls-ciphersuites, TLS_CHACHA20_POLY1305_SHA256, TLS_CHACHA20_POLY1305_SHA256"
  })
  void ciphersAreChosenAsInRedis(String versions, String directive, String list, String used)
      throws Exception {
    try (DataServer server =
            start("--tls-auth-clients", "no", "--tls-protocols", versions, "--" + directive, list);
        SSLSocket socket = connect(null)) {
      assertThat(socket.getSession().getCipherSuite()).endsWith(used);
      assertThat(server.port()).isZero();
    }
  }

  @Test
  void aListWithoutASafeCipherEndsTheStart() {
    assertThatThrownBy(() -> start("--tls-auth-clients", "no", "--tls-ciphers", "RC4-MD5"))
        .hasMessageContaining("tls-ciphers names no cipher");
  }
}
