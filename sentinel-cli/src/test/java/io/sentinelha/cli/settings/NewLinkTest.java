package io.sentinelha.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.TestAuthority;
import io.sentinelha.testkit.TestExtension;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renews the certificate of a master and a replica, which present it to each other. */
@NeedsRedis
final class NewLinkTest {

  @TempDir private Path directory;

  @Test
  void aCertificateForServersOnlyIsTakenBackAndAGoodOneIsKept() throws Exception {
    TestAuthority root = TestAuthority.root(directory, "root");
    TestAuthority old = root.issue("old", "127.0.0.1");
    int port = FreePorts.next();
    try (RealServer first = start(root, old, "--tls-port " + port);
        RealServer second = start(root, old, "--replicaof 127.0.0.1 " + port);
        NodeState master = survey(first);
        NodeState replica = survey(second)) {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> replica.liveConnection().info().upstream().link().isUp());
      TestAuthority bad =
          root.issue(TestAuthority.Request.of("bad", "127.0.0.1").with(TestExtension.SERVERS_ONLY));

      assertThatThrownBy(() -> renew(old, bad, master, replica))
          .hasMessageContainingAll("nothing was changed", "could not connect to its master again");
      assertThat(replica.liveConnection().info().upstream().link().up()).contains(true);
      assertThat(renew(old, root.issue("good", "127.0.0.1"), master, replica)).isTrue();
    }
  }

  private RealServer start(TestAuthority root, TestAuthority own, String more) throws IOException {
    String options =
        "--repl-diskless-sync-delay 0 --tls-replication yes --tls-ca-cert-file %s --tls-cert-file %s --tls-key-file %s %s"
            .formatted(root.certificateFile(), own.certificateFile(), own.keyFile(), more);
    return RealServer.start(Files.createTempDirectory(directory, "server"), options.split(" "));
  }

  private NodeState survey(RealServer server) throws IOException {
    Endpoint address = new Endpoint("127.0.0.1", server.port());
    SupervisorClient client =
        SupervisorClient.ofProfile(
            Files.writeString(directory.resolve("profile"), "supervisors " + address));
    return new NodeState(
        client.openDataNode(address), () -> client.openDataNode(address), NodeState.Users.OMITTED);
  }

  private static boolean renew(TestAuthority old, TestAuthority next, NodeState... nodes) {
    NodeChange.Edit edit = new NodeChange.Edit(load(next), load(old));
    ChangeReport report = new ChangeReport();
    Stream.of(nodes)
        .forEach(node -> report.record(node.address(), ChangeReport.Result.UNCHANGED, ""));
    return new Rollout(report, new Progress(new PrintWriter(new StringWriter())), false)
        .withNewLinks()
        .run(Stream.of(nodes).map(node -> new NodeChange(node, edit)).toList());
  }

  private static List<String> load(TestAuthority own) {
    return List.of(
        "CONFIG",
        "SET",
        "tls-cert-file",
        "" + own.certificateFile(),
        "tls-key-file",
        "" + own.keyFile());
  }
}
