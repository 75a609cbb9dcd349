package io.sentinelha.core.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each cause of an unreachable node has its own error message, with a remedy. */
final class UnreachableTest {

  private static final BusLimits HURRIED =
      new BusLimits(
          Duration.ofMillis(900),
          BusTestNode.QUICK.keepAlive(),
          BusTestNode.QUICK.idleIntervals(),
          BusTestNode.QUICK.firstRetry(),
          BusTestNode.QUICK.longestRetry(),
          64,
          BusTestNode.QUICK.maxQueuedBytes());

  private static String reason(BusTestNode.Plan from, NodeName to) throws IOException {
    try (BusTestNode a = from.start()) {
      a.send(to, "hello");
      return a.awaitReason();
    }
  }

  @Test
  void connectionRefused() throws IOException {
    NodeName nobody = new NodeName("b", "127.0.0.1", FreePorts.next());
    assertThat(reason(BusTestNode.named("a"), nobody))
        .isEqualTo(
            "127.0.0.1:%d refuses connections: start the supervisor there, and check that its name"
                    .formatted(nobody.port())
                + " is "
                + nobody
                + ", which determines the port");
  }

  @Test
  @Slow
  void unresolvableHostName() throws IOException {
    String host = "x".repeat(64) + ".invalid"; // Too long for a DNS to be asked.
    assertThat(reason(BusTestNode.named("a"), new NodeName("b2", host, 0)))
        .startsWith(host + ":4372: cannot resolve the host name: check the host in b2@" + host);
  }

  @Test
  void anotherSecret() throws IOException {
    try (BusTestNode b = BusTestNode.named("b").secret("open").start()) {
      assertThat(reason(BusTestNode.named("a"), b.name()))
          .isEqualTo(
              "127.0.0.1:%d rejects this node because the secrets differ: set the same cluster.secret on"
                      .formatted(b.name().port())
                  + " both nodes");
      await().atMost(BusTestNode.TIMEOUT).until(() -> b.bus.refused() > 0);
      assertThat(b.received).isEmpty();
    }
  }

  @Test
  void anotherCluster() throws IOException {
    try (BusTestNode b = BusTestNode.named("b").cluster("stock").start()) {
      assertThat(reason(BusTestNode.named("a"), b.name()))
          .contains(
              ":" + b.name().port() + " belongs to the cluster 'stock', this node to 'orders'");
      await().atMost(BusTestNode.TIMEOUT).until(() -> b.bus.refused() > 0);
    }
  }

  @Test
  void anotherName() throws IOException {
    try (BusTestNode b = BusTestNode.named("b").start()) {
      NodeName wrong = new NodeName("c", "127.0.0.1", b.name().port());
      assertThat(reason(BusTestNode.named("a"), wrong))
          .endsWith("is called " + b.name() + ", not " + wrong + ": use its actual node.name");
    }
  }

  @Test
  void anotherProtocol() throws IOException {
    try (ServerSocket redis = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread answer =
          new Thread(() -> {
            try (var client = redis.accept()) {
              client
                  .getOutputStream()
                  .write("-ERR unknown command\r\n".getBytes(StandardCharsets.US_ASCII));
              assertThat(client.getInputStream().readAllBytes()).isNotEmpty();
            } catch (IOException e) {
              assertThat(e).hasMessageContaining("reset");
            }
          });
      answer.setDaemon(true);
      answer.start();
      assertThat(
              reason(BusTestNode.named("a"), new NodeName("b", "127.0.0.1", redis.getLocalPort())))
          .contains(
              ":" + redis.getLocalPort() + " speaks another protocol: check that a supervisor");
    }
  }

  @Test
  void handshakeTimeout() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      assertThat(
              reason(
                  BusTestNode.named("a").limits(HURRIED),
                  new NodeName("b", "127.0.0.1", mute.getLocalPort())))
          .contains(
              ":" + mute.getLocalPort() + " accepts connections but does not reply within 900 ms");
    }
  }

  /** As behind a firewall: a listener whose queue is full does not answer either. */
  @Test
  void aPortThatDoesNotAnswer() throws IOException {
    List<SocketChannel> full = new ArrayList<>();
    try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < 4; i++) {
        SocketChannel channel = SocketChannel.open();
        full.add(channel);
        channel.configureBlocking(false);
        channel.connect(new InetSocketAddress(busy.getInetAddress(), busy.getLocalPort()));
      }
      assertThat(
              reason(
                  BusTestNode.named("a").limits(HURRIED),
                  new NodeName("b", "127.0.0.1", busy.getLocalPort())))
          .contains(":" + busy.getLocalPort() + " does not answer within 900 ms: check")
          .contains("firewall");
    } finally {
      for (SocketChannel channel : full) {
        channel.close();
      }
    }
  }

  @Test
  void aReasonIsReportedOnceUntilItChanges() throws IOException {
    BusTestNode.Plan plan = BusTestNode.named("b");
    try (BusTestNode a = BusTestNode.named("a").start()) {
      a.send(plan.name(), "hello");
      a.awaitReason();
      try (BusTestNode b = plan.secret("open").start()) {
        await().atMost(BusTestNode.TIMEOUT).until(() -> b.bus.refused() > 3);
        assertThat(a.unreachable).hasSize(2);
      }
      await()
          .atMost(BusTestNode.TIMEOUT)
          .until(() -> a.unreachable.lastIndexOf(a.unreachable.get(0)) > 1);
    }
  }

  @Test
  void aNumberThatIsTooHighForAPort() throws IOException {
    NodeName name = new NodeName("n65535", "127.0.0.1", 0);
    String why =
        "n65535@127.0.0.1: 4370 plus the number at the end of n65535 is above the highest port,"
            + " 65535: use a smaller number, or give a port as in n65535@127.0.0.1:4370";
    assertThat(reason(BusTestNode.named("a"), name)).isEqualTo(why);
    assertThatIOException()
        .isThrownBy(() -> computed(name.name(), BusPorts.DEFAULT).start())
        .withMessage(why);
  }

  @Test
  void twoNamesWithTheSamePort() throws IOException {
    int port = FreePorts.next();
    BusPorts ports = new BusPorts(BusPorts.Mode.COMPUTED, port - 1, 0, 0, 0);
    try (BusTestNode first = computed("sup1", ports).start()) {
      assertThat(first.bus.port()).isEqualTo(port);
      assertThatIOException()
          .isThrownBy(() -> computed("other-1", ports).start())
          .withMessage(
              "cluster bus port %d of other-1@127.0.0.1 (%d plus the number at the"
                      .formatted(port, port - 1)
                  + " end of other-1) is in use: stop the other program, or change node.name");
    }
  }

  private static BusTestNode.Plan computed(String name, BusPorts ports) {
    BusTestNode.Plan plan = BusTestNode.named(name).ports(ports);
    return new BusTestNode.Plan(
        new NodeName(name, "127.0.0.1", 0),
        plan.cluster(),
        plan.secret(),
        ports,
        plan.limits(),
        plan.tls(),
        plan.finder());
  }
}
