package io.sentinelha.resp.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.logging.LoggingHandler;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.testkit.RawClient;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests binding to TCP addresses and Unix sockets. */
final class ListenTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "192.0.2.77 | cannot listen on 192.0.2.77 port 0: Cannot assign requested address",
        "no-such-host.invalid | cannot listen on no-such-host.invalid port 0: unknown host",
        "-192.0.2.77 | cannot listen on -192.0.2.77 port 0: no address is available"
      })
  void unavailableAddressIsAnError(String bind, String message) {
    assertThatExceptionOfType(ListenException.class)
        .isThrownBy(() -> new SocketTestServer(Map.of("bind", bind)))
        .withMessage(message);
  }

  @Test
  void oneIterationAcceptsAllWaitingClients() throws Throwable {
    List<RawClient> waiting = new ArrayList<>();
    try (SocketTestServer server = new SocketTestServer();
        RawClient busy = server.client()) {
      busy.send("hold");
      server.whileHeld(() -> {
        for (int i = 0; i < 100; i++) {
          waiting.add(server.client());
        }
        busy.send("hold");
      });
      server.whileHeld(() -> busy.send("client", "list"));

      String list = busy.expect("+OK\r\n+OK\r\n").receive();
      assertThat(list.lines().filter(line -> line.startsWith("id="))).hasSize(101);
    } finally {
      for (RawClient client : waiting) {
        client.close();
      }
    }
  }

  @Test
  void unavailableOptionalAddressIsSkipped() throws Exception {
    try (SocketTestServer server = new SocketTestServer(Map.of("bind", "-192.0.2.77 127.0.0.1"));
        RawClient client = server.client()) {
      client.expect("+PONG\r\n", "ping");
    }
  }

  @Test
  void bothWildcardsCanBeBoundWithoutTheNativeTransport() throws Exception {
    IoEventLoopGroup nio = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      ServerBootstrap bootstrap =
          new ServerBootstrap().group(nio).childHandler(new LoggingHandler());
      assertThat(TcpListeners.open(nio, bootstrap, List.of("*", "-::*"), 0)).isNotEmpty();
    } finally {
      nio.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  @Test
  void aUnixSocketIsNotServedWithoutItsGroup(@TempDir Path folder) {
    Path socket = folder.resolve("s.sock");
    Map<String, String> settings =
        Map.of("unixsocket", socket.toString(), "unixsocketgroup", "no-such-group");

    assertThatThrownBy(() -> new SocketTestServer(settings).close())
        .hasMessageContaining("unixsocketgroup no-such-group: no such group");
    assertThat(socket).doesNotExist();
  }

  @Test
  void aUnixSocketIsServedWithItsModeAndRemovedAtTheEnd(@TempDir Path folder) throws Exception {
    Path socket = folder.resolve("s.sock");
    leaveBehind(socket);
    try (SocketTestServer server =
            new SocketTestServer(Map.of("unixsocket", socket.toString(), "unixsocketperm", "640"));
        SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      assertThat(Files.getPosixFilePermissions(socket))
          .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
      client.write(ByteBuffer.wrap("PING\r\n".getBytes(US_ASCII)));
      ByteBuffer reply = ByteBuffer.allocate(64);
      assertThat(client.read(reply)).isPositive();
      assertThat(US_ASCII.decode(reply.flip()).toString()).isEqualTo("+PONG\r\n");
      try (RawClient other = server.client()) {
        assertThat(other.call("client", "list"))
            .contains(" addr=" + socket + ":0 laddr=" + socket + ":0 ", " flags=U ");
      }
    }
    assertThat(socket).doesNotExist();
  }

  /** Leaves a stale socket file, as a killed process does. */
  private static void leaveBehind(Path socket) throws Exception {
    try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(socket));
    }
    assertThat(socket).exists();
  }

  @Test
  void unixSocketDoesNotReplaceOtherFiles(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("precious"), "data");
    assertRefused(file, "the path exists and is not a socket");
    assertThat(file).hasContent("data");
    assertRefused(folder, "the path exists and is not a socket");
    assertRefused(folder.resolve("missing/s.sock"), "missing/s.sock: No such file or directory");
    assertRefused(folder.resolve("x".repeat(108)), " bytes), must be under 108");
  }

  private static void assertRefused(Path socket, String end) {
    assertThatExceptionOfType(ListenException.class)
        .isThrownBy(() -> new SocketTestServer(Map.of("unixsocket", socket.toString())))
        .withMessageEndingWith(end);
  }

  @ParameterizedTest
  @CsvSource({
    "0:0:0:0:0:0:0:1, ::1",
    "0:0:0:0:0:0:0:0, ::",
    "fd00:0:0:0:0:0:0:2, fd00::2",
    "1:0:0:2:0:0:0:3, 1:0:0:2::3",
    "1:0:2:0:3:0:4:0, 1:0:2:0:3:0:4:0",
    "1:2:3:4:5:6:0:0, 1:2:3:4:5:6::"
  })
  void ipv6AddressesAreCompressed(String full, String compressed) {
    assertThat(SocketAddresses.of(new InetSocketAddress(full, 1), null))
        .isEqualTo("[" + compressed + "]:1");
  }
}
