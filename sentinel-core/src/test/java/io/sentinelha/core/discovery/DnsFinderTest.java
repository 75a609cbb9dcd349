package io.sentinelha.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Discovery.RecordType;
import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DNS discovery against a real dnsmasq. */
@NeedsLinux
final class DnsFinderTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final String HOSTS =
      """
      10.0.0.3 nodes.test
      10.0.0.1 nodes.test
      10.0.0.2 nodes.test
      fd00:0:0:0:0:0:0:1 nodes.test
      fd00:0:0:1:0:0:0:2 nodes.test
      """;

  @TempDir private static Path folder;
  private static int port;
  private static ChildProcess dnsmasq;

  @BeforeAll
  static void startServer() throws IOException {
    port = FreePorts.next();
    dnsmasq = start(port, "first");
  }

  private static ChildProcess start(int port, String name) throws IOException {
    Path hosts = Files.writeString(folder.resolve(name + ".hosts"), HOSTS);
    return ChildProcess.listening(
        List.of(
            "dnsmasq",
            "--keep-in-foreground",
            "--conf-file=/dev/null",
            "--pid-file=",
            "--user=" + System.getProperty("user.name"),
            "--port=" + port,
            "--listen-address=127.0.0.1",
            "--bind-interfaces",
            "--no-resolv",
            "--no-hosts",
            "--local=/test/",
            "--addn-hosts=" + hosts,
            "--srv-host=_sup._tcp.test,s2.test,4372",
            "--srv-host=_sup._tcp.test,s1.test,4371",
            "--srv-host=_sup._tcp.test,s1.test,4371,5",
            "--srv-host=_sup._tcp.test,s1.test,5000",
            "--srv-host=_nobody._tcp.test"),
        port,
        folder.resolve(name + ".log"));
  }

  @AfterAll
  static void stopServer() {
    dnsmasq.close();
  }

  private static DnsFinder finder(String name, RecordType type, int port) {
    return new DnsFinder(new Discovery.Dns(name, "sup", type), "dns://127.0.0.1:" + port);
  }

  private static List<String> find(String name, RecordType type) throws IOException {
    return finder(name, type, port).find().stream().map(Object::toString).toList();
  }

  @Test
  void eachAddressMakesAName() throws IOException {
    assertThat(find("nodes.test", RecordType.A))
        .containsExactly("sup@10.0.0.1", "sup@10.0.0.2", "sup@10.0.0.3");
  }

  @Test
  void srvRecordsIncludeThePort() throws IOException {
    assertThat(find("_sup._tcp.test", RecordType.SRV))
        .containsExactly("sup@s1.test:4371", "sup@s1.test:5000", "sup@s2.test:4372");
  }

  @Test
  void ipv6AddressesMakeNames() throws IOException {
    assertThat(find("nodes.test", RecordType.AAAA))
        .containsExactly("sup@fd00:0:0:1::2", "sup@fd00::1");
  }

  @Test
  void whatChangesIsSeenByTheNextSearch() throws IOException, InterruptedException {
    int other = FreePorts.next();
    try (ChildProcess server = start(other, "changing")) {
      DnsFinder finder = finder("later.test", RecordType.A, other);
      assertThat(finder.find()).isEmpty();

      Files.writeString(folder.resolve("changing.hosts"), "10.0.0.7 later.test\n");
      server.signal("HUP");

      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(finder.find()).hasToString("[sup@10.0.0.7]"));
    }
  }

  @Test
  void anUnreachableServerIsAnError() {
    assertThatThrownBy(finder("nodes.test", RecordType.A, FreePorts.next())::find)
        .isInstanceOf(IOException.class)
        .hasMessage("DNS has no answer for A records of nodes.test: no name server answers");
  }

  @Test
  void aServerFailureIsAnError() throws Exception {
    Thread failing;
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      failing = new Thread(() -> answerServerFailure(socket));
      failing.start();
      assertThatThrownBy(finder("nodes.test", RecordType.A, socket.getLocalPort())::find)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("SERVFAIL");
    }
    failing.join();
  }

  private static void answerServerFailure(DatagramSocket socket) {
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        packet.getData()[2] |= (byte) 0x80; // An answer,
        packet.getData()[3] = 2; // whose code is SERVFAIL.
        socket.send(packet);
      }
    } catch (IOException e) {
      assertThat(socket.isClosed()).isTrue();
    }
  }

  @Test
  void aRefusalIsAnError() {
    assertThatThrownBy(() -> find("nodes.example.org", RecordType.A))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("refused");
  }

  @Test
  void anInvalidNameIsNotQueried() {
    assertThatThrownBy(() -> find("ldap://127.0.0.1/x", RecordType.A))
        .isInstanceOf(IOException.class)
        .hasMessage("'ldap://127.0.0.1/x' is not a valid DNS name");
  }

  @Test
  void noRecordsIsAnEmptyResult() throws IOException {
    assertThat(find("unknown.test", RecordType.A)).isEmpty();
    assertThat(find("nodes.test", RecordType.SRV)).isEmpty();
    assertThat(find("_nobody._tcp.test", RecordType.SRV)).isEmpty();
  }

  @Test
  void anAnswerThatDoesNotFitIntoADatagramIsReadInFull() throws IOException, InterruptedException {
    int other = FreePorts.next();
    String many =
        IntStream.rangeClosed(1, 200)
            .mapToObj(i -> "10.1.0." + i + " many.test")
            .collect(Collectors.joining("\n", "", "\n"));
    try (ChildProcess server = start(other, "large")) {
      Files.writeString(folder.resolve("large.hosts"), many);
      server.signal("HUP");
      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertThat(finder("many.test", RecordType.A, other).find()).hasSize(200));
    }
  }
}
