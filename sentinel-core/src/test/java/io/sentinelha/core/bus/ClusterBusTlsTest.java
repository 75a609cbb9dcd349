package io.sentinelha.core.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.testkit.EachTlsProvider;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bus over TLS, by the same directives as the other connections of a supervisor. */
@NeedsLinux
@EachTlsProvider
final class ClusterBusTlsTest {

  @TempDir private Path folder;

  @BeforeEach
  void makeCertificates() throws IOException, InterruptedException {
    make("ours");
    make("theirs");
  }

  private void make(String name) throws IOException, InterruptedException {
    Path home = Files.createDirectory(folder.resolve(name));
    Process openssl =
        new ProcessBuilder(
                ("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
                        + " -keyout key.pem -out cert.pem -days 2 -subj /CN=test")
                    .split(" "))
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("log").toFile())
            .start();
    assertThat(openssl.waitFor()).as(() -> home + "/log").isZero();
  }

  private TlsFiles files(String name) {
    Path home = folder.resolve(name);
    return new TlsFiles(
        Map.of(
            "tls-cert-file", home.resolve("cert.pem").toString(),
            "tls-key-file", home.resolve("key.pem").toString(),
            "tls-ca-cert-file", home.resolve("cert.pem").toString()));
  }

  @Test
  void overTls() throws IOException {
    try (BusTestNode a = BusTestNode.named("a").tls(files("ours")).start();
        BusTestNode b = BusTestNode.named("b").tls(files("ours")).start()) {
      a.send(b, "hello");
      b.awaitReceived("a: hello");
      b.send(a, "x".repeat(1 << 20));
      a.awaitReceived("b: " + "x".repeat(1 << 20));
      assertThat(a.unreachable).isEmpty();
    }
  }

  @Test
  void theOtherCertificateIsNotTrusted() throws IOException {
    try (BusTestNode a = BusTestNode.named("a").tls(files("ours")).start();
        BusTestNode b = BusTestNode.named("b").tls(files("theirs")).start()) {
      a.send(b, "hello");
      assertThat(a.awaitReason())
          .startsWith("127.0.0.1:" + b.name().port() + ": TLS failed (")
          .endsWith(
              "check that both use TLS, and that each trusts the other's certificate authority");
      assertThat(b.received).isEmpty();
    }
  }

  @Test
  void theExpectedNameIsRequiredInBothDirections() throws Exception {
    TestAuthority root = TestAuthority.root(folder, "root");
    TestAuthority member = root.issue("member", "DNS:bus.example");
    TestAuthority other = root.issue("other", "DNS:other.example");
    try (BusTestNode a = BusTestNode.named("a").tls(expecting(root, member)).start();
        BusTestNode b = BusTestNode.named("b").tls(expecting(root, member)).start();
        BusTestNode c = BusTestNode.named("c").tls(expecting(root, other)).start()) {
      b.send(a, "hello");
      a.awaitReceived("b: hello");
      c.send(b, "hello");
      assertThat(c.awaitReason()).contains("TLS");
      a.send(c, "hello");
      assertThat(a.awaitReason()).contains("identity mismatch", "DNS:other.example");
      assertThat(b.received).isEmpty();
    }
  }

  private static TlsFiles expecting(TestAuthority root, TestAuthority own) {
    return new TlsFiles(
        Map.of(
            "tls-cert-file", own.certificateFile().toString(),
            "tls-key-file", own.keyFile().toString(),
            "tls-ca-cert-file", root.certificateFile().toString(),
            "tls-auth-clients", "no",
            "tls-expected-peer-name", "bus.example"));
  }

  @Test
  void onlyOneOfBothUsesTls() throws IOException {
    try (BusTestNode a = BusTestNode.named("a").tls(files("ours")).start();
        BusTestNode b = BusTestNode.named("b").start()) {
      a.send(b, "hello");
      assertThat(a.awaitReason()).contains("that both use TLS");
      b.send(a, "hello");
      assertThat(b.awaitReason()).contains("that both use TLS or neither does");
    }
  }
}
