package io.sentinelha.it.hostile;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.management.UnixOperatingSystemMXBean;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Connections use little memory, and their number is limited. */
@SharesCores
final class ManyConnectionsTest {

  private static final int MANY = 10_000;
  private static final int OWN_FILES = 500;
  private static final int SOURCES = 4;

  /** The memory limit for a connection that is idle or has sent a partial request. */
  private static final double KIB_PER_CONNECTION = 16;

  private static final byte[] HALF =
      "*3\r\n$8\r\nSENTINEL\r\n$6\r\nMAS".getBytes(StandardCharsets.US_ASCII);

  @Test
  void tenThousandIdleConnectionsDoNotDelayOtherClients(
      @TempDir Path directory, TestReporter reporter) throws Exception {
    assumeThat(openFiles()).as("ulimit -n").isGreaterThan(MANY + OWN_FILES);
    List<Socket> sockets = new ArrayList<>();
    try (StandaloneSupervisor daemon =
            StandaloneSupervisor.start(directory, "maxclients " + (MANY + 100));
        LatencyProbeClient bystander = new LatencyProbeClient(daemon.port())) {
      long before = daemon.process.residentKib();
      for (int i = 0; i < MANY; i++) {
        // Several source addresses, because parallel test runs could exhaust the ports of one.
        sockets.add(connect("127.0.0." + (1 + i % SOURCES), daemon.port()));
        if (i % 2 == 0) {
          sockets.get(i).getOutputStream().write(HALF);
        }
      }
      until("all are connected", () -> daemon.connectedClients() > MANY);

      long after = daemon.process.residentKib();
      double each = (after - before) / (double) MANY;
      reporter.publishEntry("resident KiB", before + " -> " + after + ", each " + each);
      reporter.publishEntry("bystander", bystander.assertServed());
      assertThat(each).as("KiB per connection").isLessThan(KIB_PER_CONNECTION);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private static Socket connect(String source, int port) throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(InetAddress.getByName(source), 0));
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    return socket;
  }

  private static long openFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : 0;
  }

  @Test
  void aClientBeyondMaxclientsGetsAnError(@TempDir Path directory) throws IOException {
    try (StandaloneSupervisor daemon = StandaloneSupervisor.start(directory, "maxclients 5")) {
      until("no other client is connected", () -> daemon.connectedClients() == 1);
      List<RawClient> wires = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        wires.add(daemon.wire());
        assertThat(wires.get(i).callInline("ping")).isEqualTo("+PONG\r\n");
      }
      try (RawClient sixth = daemon.wire()) {
        assertThat(sixth.takeAll()).isEqualTo("-ERR max number of clients reached\r\n");
      }
      for (RawClient wire : wires) {
        assertThat(wire.callInline("ping")).isEqualTo("+PONG\r\n");
        wire.close();
      }
      until("the connections are closed", () -> daemon.connectedClients() == 1);
    }
  }

  /** Without reserved file descriptors, leaked connections would prevent saving votes. */
  @Test
  void clientsLeaveFileDescriptorsForSavingState(@TempDir Path directory) throws IOException {
    List<String> limited =
        List.of("sh", "-c", "ulimit -n 256; exec \"$0\" \"$1\"", Product.launcher(), "{conf}");
    List<RawClient> crowd = new ArrayList<>();
    try (StandaloneSupervisor daemon = StandaloneSupervisor.startBy(limited, directory);
        RawClient early = daemon.wire()) {
      early.callInline("ping");
      for (int i = 0; i < 300; i++) {
        crowd.add(daemon.wire());
      }
      assertThat(crowd.get(299).takeAll()).isEqualTo("-ERR max number of clients reached\r\n");

      assertThat(early.callInline("sentinel monitor other 127.0.0.1 0 1")).isEqualTo("+OK\r\n");
    } finally {
      for (RawClient wire : crowd) {
        wire.close();
      }
    }
  }
}
