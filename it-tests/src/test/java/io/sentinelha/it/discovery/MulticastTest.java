package io.sentinelha.it.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.Resources;
import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Multicast discovery between network namespaces that share a bridge. */
@SharesCores
final class MulticastTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private final NamespaceNetwork network = new NamespaceNetwork();
  @RegisterExtension final Resources resources = new Resources();

  @BeforeEach
  void open() throws IOException {
    resources.<AutoCloseable>add(network::remove);
    network.open();
  }

  private void start(NamespaceNetwork.Host host, String name, String nodes) throws IOException {
    List<String> command =
        ChildProcess.javaCommand(
            List.of("-XX:TieredStopAtLevel=1"), MulticastNodes.class, nodes.strip().split("\\s+"));
    resources.add(network.start(host, command, directory, name, 0));
  }

  /** The last line that a node printed. */
  private String last(String node) throws IOException {
    String said = "";
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) {
        for (String line : Files.readAllLines(file)) {
          said = line.startsWith(node + " ") ? line.substring(node.length() + 1) : said;
        }
      }
    }
    return said;
  }

  private void assertFinds(String node, String... names) {
    await(node + " finds " + List.of(names))
        .atMost(MAX_WAIT)
        .untilAsserted(() -> assertThat(last(node)).isEqualTo(List.of(names).toString()));
  }

  @Test
  void ttlAndLoopbackLimitWhichNodesAreFound() throws IOException {
    // Three groups: default settings (s), loopback off (q), and TTL 0 (t).
    start(
        network.addHost(),
        "first",
        """
        s1@198.18.0.1 4369 198.18.0.1 1 true   s2@198.18.0.1 4369 198.18.0.1 1 true
        q1@198.18.0.1 4370 198.18.0.1 1 false  q2@198.18.0.1 4370 198.18.0.1 1 false
        t1@198.18.0.1 4371 198.18.0.1 0 true   t2@198.18.0.1 4371 198.18.0.1 0 true
        """);
    start(
        network.addHost(),
        "second",
        """
        s3@198.18.0.2 4369 198.18.0.2 1 true
        q3@198.18.0.2 4370 198.18.0.2 1 false
        t3@198.18.0.2 4371 198.18.0.2 0 true
        """);
    assertFinds("s1@198.18.0.1", "s1@198.18.0.1", "s2@198.18.0.1", "s3@198.18.0.2");
    assertFinds("s3@198.18.0.2", "s1@198.18.0.1", "s2@198.18.0.1", "s3@198.18.0.2");
    assertFinds("q1@198.18.0.1", "q1@198.18.0.1", "q3@198.18.0.2");
    assertFinds("q3@198.18.0.2", "q1@198.18.0.1", "q2@198.18.0.1", "q3@198.18.0.2");
    assertFinds("t1@198.18.0.1", "t1@198.18.0.1", "t2@198.18.0.1");
    assertFinds("t3@198.18.0.2", "t3@198.18.0.2");
  }

  @Test
  void aNodeThatStartsWithoutANetworkIsFoundLater() throws IOException {
    start(network.addHost(), "first", "s1@198.18.0.1 4369 198.18.0.1 1 true");
    NamespaceNetwork.Host late = network.addHost();
    network.plug(late, false);
    start(
        late, "second", "s2@198.18.0.2 4369 198.18.0.2 1 false s3@198.18.0.2 4369 0.0.0.0 1 false");
    await()
        .atMost(MAX_WAIT)
        .untilAsserted(
            () -> assertThat(last("s3@198.18.0.2")).contains("no route to the multicast group"));

    network.plug(late, true);

    assertFinds("s1@198.18.0.1", "s1@198.18.0.1", "s2@198.18.0.2", "s3@198.18.0.2");
    assertFinds("s2@198.18.0.2", "s1@198.18.0.1", "s2@198.18.0.2");
    assertFinds("s3@198.18.0.2", "s1@198.18.0.1", "s3@198.18.0.2");
  }

  @Test
  void aNodeIsFoundAgainAfterItsInterfaceIsReplaced() throws IOException {
    NamespaceNetwork.Host first = network.addHost();
    start(first, "first", "s1@198.18.0.1 4369 198.18.0.1 1 true");
    NamespaceNetwork.Host changing = network.addHost();
    start(changing, "second", "s2@198.18.0.2 4369 198.18.0.2 1 true");
    assertFinds("s1@198.18.0.1", "s1@198.18.0.1", "s2@198.18.0.2");

    network.replaceInterface(changing); // Drops its multicast memberships.

    start(first, "third", "s3@198.18.0.1 4369 198.18.0.1 1 true");
    assertFinds("s3@198.18.0.1", "s1@198.18.0.1", "s2@198.18.0.2", "s3@198.18.0.1");
  }
}
