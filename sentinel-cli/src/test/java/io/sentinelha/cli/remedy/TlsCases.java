package io.sentinelha.cli.remedy;

import static io.sentinelha.core.status.FindingCode.AUTHORITY_EXPIRING;
import static io.sentinelha.core.status.FindingCode.CERTIFICATE_EXPIRED;
import static io.sentinelha.core.status.FindingCode.CERTIFICATE_EXPIRING;
import static io.sentinelha.core.status.FindingCode.MASTER_REJECTS;
import static io.sentinelha.core.status.FindingCode.REPLICATION_TLS;
import static io.sentinelha.core.status.FindingCode.TLS_HANDSHAKE;
import static io.sentinelha.core.status.FindingCode.TLS_NAMES_UNCHECKED;
import static io.sentinelha.core.status.FindingCode.TLS_RECONNECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.Daemon;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.group.Ports;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.TestAuthority;
import io.sentinelha.testkit.TestExtension;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Certificates and TLS settings, most of which harm only the next connection. */
final class TlsCases {

  private TlsCases() {}

  private static final String LOOPBACK = "IP:127.0.0.1";

  private static void load(RespClient open, TestAuthority own) throws IOException {
    assertThat(
            RespClient.text(
                open.call(
                    "CONFIG",
                    "SET",
                    "tls-cert-file",
                    "" + own.certificateFile(),
                    "tls-key-file",
                    "" + own.keyFile())))
        .isEqualTo("OK");
  }

  private static TestAuthority.Request endingIn(int days) {
    Instant now = Instant.now();
    return TestAuthority.Request.of("days" + days, LOOPBACK)
        .validBetween(now.minus(Duration.ofDays(3_000)), now.plus(Duration.ofDays(days)));
  }

  private static void requireNewLink(Daemon replica) throws Exception {
    replica.send("CLIENT KILL TYPE master");
    replica.awaitInfo("master_link_status:up");
  }

  @Ends({CERTIFICATE_EXPIRED, CERTIFICATE_EXPIRING, TLS_RECONNECT, TLS_HANDSHAKE})
  static void certificatesOfANode(RemedyGroup group) throws Exception {
    TestAuthority root = group.useTls();
    group.start(2, 1);
    try (RespClient open = group.server(1).connect()) {
      load(open, root.issue(endingIn(-1)));
      group.see(CERTIFICATE_EXPIRED).follow("CONFIG SET tls-cert-file", () -> load(open, root));
      load(open, root.issue(endingIn(2)));
      group.see(CERTIFICATE_EXPIRING).follow("CONFIG SET tls-cert-file", () -> load(open, root));
      load(
          open,
          root.issue(
              TestAuthority.Request.of("server", LOOPBACK).with(TestExtension.SERVERS_ONLY)));
      group
          .see(TLS_RECONNECT, "not valid for clients")
          .follow("give it a tls-cert-file", () -> load(open, root));
      trust(open, TestAuthority.root(group.directory, "other"));
      group.see(TLS_HANDSHAKE).follow("each side trusts", () -> trust(open, root));
    }
    requireNewLink(group.server(1));
  }

  private static void trust(RespClient open, TestAuthority root) throws IOException {
    open.call("CONFIG", "SET", "tls-ca-cert-file", "" + root.certificateFile());
  }

  @Ends({TLS_RECONNECT, REPLICATION_TLS})
  static void plainReplication(RemedyGroup group) throws Exception {
    group.useTls();
    group.start();
    for (FindingCode code : List.of(TLS_RECONNECT, REPLICATION_TLS)) {
      group.server(1).send("CONFIG SET tls-replication no");
      group.see(code).paste();
    }
    requireNewLink(group.server(1));
  }

  @Ends({TLS_RECONNECT, TLS_NAMES_UNCHECKED})
  static void peerNames(RemedyGroup group) throws Exception {
    group.useTls();
    group.serverProgram = Daemon.BUNDLED;
    group.start(2, 1);
    group.server(1).send("CONFIG SET tls-expected-peer-name bd.test");
    group.see(TLS_RECONNECT, "DNS:db.test").fillIn("NAME", "db.test");
    requireNewLink(group.server(1));
    group
        .see(TLS_NAMES_UNCHECKED)
        .follow(
            "sentinel tls-verify-hostnames yes",
            () -> group.supervisor(0).restartWith("sentinel tls-verify-hostnames", "yes"));
  }

  @Ends(value = MASTER_REJECTS, slow = true)
  static void untrustedMaster(RemedyGroup group) throws Exception {
    TestAuthority root = group.useTls();
    group.start(2, 1);
    try (RespClient open = group.server(0).connect()) {
      load(open, TestAuthority.loopback(group.directory, "other"));
      open.call("CLIENT", "KILL", "TYPE", "normal");
      group.see(MASTER_REJECTS).follow("each side trusts", () -> load(open, root));
    }
    group.awaitHealthy();
  }

  @Ends(value = AUTHORITY_EXPIRING, slow = true)
  static void endingAuthority(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group.supervisor(0).stop();
    group.supervisor(0).with("tls-port " + Ports.free(1).get(0));
    serve(group.supervisor(0), TestAuthority.root(group.directory, endingIn(100)));
    group
        .see(AUTHORITY_EXPIRING)
        .follow(
            "replace the authority",
            () -> serve(group.supervisor(0), TestAuthority.root(group.directory, "next")));
  }

  private static void serve(Daemon supervisor, TestAuthority root) throws Exception {
    TestAuthority own = root.issue("own", LOOPBACK);
    supervisor.stop();
    supervisor
        .without("tls-c")
        .without("tls-key")
        .with(
            "tls-ca-cert-file " + root.certificateFile(),
            "tls-cert-file " + own.certificateFile(),
            "tls-key-file " + own.keyFile())
        .start();
  }
}
