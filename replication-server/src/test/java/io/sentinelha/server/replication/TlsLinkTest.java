package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.EachTlsProvider;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With tls-replication, a replica connects over TLS and verifies the master's certificate. */
@Slow
@EachTlsProvider
final class TlsLinkTest {

  @TempDir private Path folder;

  private static String[] directives(TestAuthority own, int tlsPort, String... more) {
    java.util.List<String> all =
        new java.util.ArrayList<>(
            java.util.List.of(
                "--tls-port",
                Integer.toString(tlsPort),
                "--tls-cert-file",
                own.certificateFile().toString(),
                "--tls-key-file",
                own.keyFile().toString(),
                "--tls-ca-cert-file",
                own.certificateFile().toString()));
    all.addAll(java.util.List.of(more));
    return all.toArray(String[]::new);
  }

  @Test
  void theStreamComesOverTls() throws Exception {
    TestAuthority own = TestAuthority.loopback(folder, "test");
    int tlsPort = FreePorts.next();
    int otherPort = FreePorts.next();
    try (ReplicationTestNode master =
            ReplicationTestNode.bundled(folder.resolve("master"), directives(own, tlsPort));
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(
                folder.resolve("replica"),
                directives(own, otherPort, "--tls-replication", "yes"))) {
      master.line("SET k v");
      replica.follow(tlsPort).linked();
      master.line("SET n 1");
      RealMasterTest.assertSame(master, replica);
      assertThat(master.info("slave0")).contains("port=" + otherPort + ",");
    }
  }

  @Test
  void untrustedMasterCertificateIsRejected() throws Exception {
    TestAuthority own = TestAuthority.loopback(folder, "test");
    Path elsewhere = java.nio.file.Files.createDirectory(folder.resolve("other"));
    TestAuthority other = TestAuthority.loopback(elsewhere, "test");
    int tlsPort = FreePorts.next();
    try (ReplicationTestNode master =
            ReplicationTestNode.bundled(folder.resolve("master"), directives(own, tlsPort));
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(
                folder.resolve("replica"),
                directives(other, FreePorts.next(), "--tls-replication", "yes"))) {
      replica.line("SET mine 1");
      long before = master.number("total_connections_received");
      replica.follow(tlsPort);
      ReplicationTestNode.until(() -> master.number("total_connections_received") >= before + 2);
      assertThat(replica.info("master_link_status")).isEqualTo("down");
      assertThat(replica.line("GET mine")).isEqualTo("$1\r\n1\r\n");
    }
  }
}
