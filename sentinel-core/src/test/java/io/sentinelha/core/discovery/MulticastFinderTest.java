package io.sentinelha.core.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Multicast discovery among several nodes on the loopback interface. */
@NeedsLinux
final class MulticastFinderTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final String GROUP = "239.192.0.1";
  private static final String LOOPBACK = "127.0.0.1";
  private static final MulticastFinder.Timing SHORT =
      new MulticastFinder.Timing(Duration.ofMillis(300), Duration.ofMillis(100));

  private final int port = FreePorts.next();
  private final int next = FreePorts.next();
  private final List<MulticastFinder> finders = new ArrayList<>();

  @AfterEach
  void close() {
    finders.forEach(MulticastFinder::close);
  }

  private Discovery.Multicast group() {
    return new Discovery.Multicast(GROUP, List.of(port, next), LOOPBACK, 0, true);
  }

  private MulticastFinder start(ClusterSettings node) {
    MulticastFinder finder =
        new MulticastFinder(node, (Discovery.Multicast) node.discovery(), SHORT);
    finders.add(finder);
    return finder;
  }

  private MulticastFinder start(String self) {
    return start(ClusterSettingsFixture.node(self, group()));
  }

  private static void assertFinds(MulticastFinder finder, String... names) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(finder.find())
                .containsExactly(
                    List.of(names).stream().map(NodeName::parse).toArray(NodeName[]::new)));
  }

  @Test
  void nodesFindEachOtherAlsoAtOnePort() {
    MulticastFinder first = start("s1@10.0.0.1");
    MulticastFinder second = start("s2@10.0.0.2");
    start("s3@10.0.0.3:5000");
    assertFinds(first, "s1@10.0.0.1", "s2@10.0.0.2", "s3@10.0.0.3:5000");
    assertFinds(second, "s1@10.0.0.1", "s2@10.0.0.2", "s3@10.0.0.3:5000");
  }

  @Test
  void othersInTheGroupAreIgnoredAndLoggedOnce() throws IOException {
    try (LogLines log = new LogLines()) {
      MulticastFinder ours = start("s1@10.0.0.1");
      start("s2@10.0.0.2");
      MulticastFinder otherName =
          start(ClusterSettingsFixture.node("x@10.0.0.8", "b", "word", group()));
      MulticastFinder otherSecret =
          start(ClusterSettingsFixture.node("y@10.0.0.9", "a", "guess", group()));
      for (int i = 0; i < 3; i++) {
        assertThat(otherName.find()).hasToString("[x@10.0.0.8]");
        assertThat(otherSecret.find()).hasToString("[y@10.0.0.9]");
      }
      assertFinds(ours, "s1@10.0.0.1", "s2@10.0.0.2");
      // Four nodes hear others from one address: once each, whatever is said how often.
      assertThat(log.all()).filteredOn(line -> line.contains("another secret")).hasSize(3);
      assertThat(log.all()).filteredOn(line -> line.contains("another name")).hasSize(4);
    }
  }

  @Test
  void garbageAndReplayedRepliesAreIgnored() throws IOException {
    MulticastFinder first = start("s1@10.0.0.1");
    MulticastFinder second = start("s2@10.0.0.2");
    assertFinds(first, "s1@10.0.0.1", "s2@10.0.0.2");
    try (MulticastSocket peer = joinGroup()) {
      first.find();
      DatagramPacket question = receive(peer);
      DatagramPacket answer = receive(peer);
      second.close();
      for (int length = 0; length <= answer.getLength(); length++) {
        peer.send(new DatagramPacket(answer.getData(), length, to()));
      }
      peer.send(new DatagramPacket(new byte[5_000], 5_000, to()));
      peer.send(new DatagramPacket(question.getData(), question.getLength(), to()));

      assertThat(first.find()).hasToString("[s1@10.0.0.1]");
      start("s3@10.0.0.3");
      assertFinds(first, "s1@10.0.0.1", "s3@10.0.0.3");
    }
  }

  private MulticastSocket joinGroup() throws IOException {
    MulticastSocket socket = new MulticastSocket(port);
    NetworkInterface loopback = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    socket.setOption(StandardSocketOptions.IP_MULTICAST_IF, loopback);
    socket.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 0);
    socket.joinGroup(to(), loopback);
    socket.setSoTimeout(10_000);
    return socket;
  }

  private InetSocketAddress to() {
    return new InetSocketAddress(GROUP, port);
  }

  private static DatagramPacket receive(MulticastSocket socket) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[2_048], 2_048);
    socket.receive(packet);
    return packet;
  }

  @Test
  void thePortOfAnotherProgramIsPassedOver() throws IOException {
    MulticastFinder first;
    try (DatagramChannel taken = DatagramChannel.open()) {
      taken.bind(new InetSocketAddress(port));
      first = start("s1@10.0.0.1");
      assertFinds(first, "s1@10.0.0.1");
    }
    MulticastFinder second = start("s2@10.0.0.2");
    assertFinds(second, "s1@10.0.0.1", "s2@10.0.0.2");
    assertFinds(first, "s1@10.0.0.1", "s2@10.0.0.2");
  }

  @Test
  void repliesAreRateLimited() throws IOException {
    MulticastFinder finder = start("s1@10.0.0.1");
    assertFinds(finder, "s1@10.0.0.1");
    DiscoveryDatagram.Codec codec = new DiscoveryDatagram.Codec("a", "word".getBytes(UTF_8));
    byte[] question =
        codec.write(
            new DiscoveryDatagram(
                DiscoveryDatagram.Kind.QUERY,
                new DiscoveryDatagram.Nonce(1, 2),
                NodeName.parse("s2@10.0.0.2")));
    try (MulticastSocket peer = joinGroup()) {
      queryRepeatedly(peer, codec, question, 100);

      peer.setSoTimeout(500);
      assertThatThrownBy(() -> queryRepeatedly(peer, codec, question, 5_000))
          .isInstanceOf(SocketTimeoutException.class);
    }
  }

  /** Awaits each reply: the socket also receives its own queries, which would fill its buffer. */
  private void queryRepeatedly(
      MulticastSocket socket, DiscoveryDatagram.Codec codec, byte[] query, int times)
      throws IOException {
    for (int i = 0; i < times; i++) {
      socket.send(new DatagramPacket(query, query.length, to()));
      DiscoveryDatagram received;
      do {
        DatagramPacket packet = receive(socket);
        received = codec.read(Arrays.copyOf(packet.getData(), packet.getLength()));
      } while (received.kind() != DiscoveryDatagram.Kind.REPLY);
    }
  }

  @Test
  void aFailedQueryReportsItsCause() {
    Discovery.Multicast elsewhere =
        new Discovery.Multicast(GROUP, List.of(port), "192.0.2.77", 0, true);
    assertThatThrownBy(start(ClusterSettingsFixture.node("s1@10.0.0.1", elsewhere))::find)
        .isInstanceOf(IOException.class)
        .hasMessage(
            "cannot send a multicast query: no local interface has the address" + " 192.0.2.77");
  }
}
