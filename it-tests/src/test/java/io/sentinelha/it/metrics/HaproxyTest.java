package io.sentinelha.it.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped HAProxy configuration routes clients to the current master. */
@SharesCores
final class HaproxyTest {

  @TempDir private Path directory;

  @Test
  void oneAddressFollowsTheMasterThoughASupervisorIsGone() throws Exception {
    try (HttpGroup http = HttpGroup.start(directory);
        ServerProcess proxy = proxy(http.example("haproxy.cfg"))) {
      ProcessGroup group = http.group();
      awaitWrite(proxy, group.master());
      ServerProcess second = group.switchover();
      awaitWrite(proxy, second);
      group.awaitHealthy(second);

      group.supervisors().get(0).kill();
      ServerProcess third = group.awaitFailover(group.killMaster());
      awaitWrite(proxy, third);

      assertThat(Query.text(third.port, "GET", "through")).isEqualTo(third.name());
    }
  }

  /** The supervisors accept connections and never reply, so no check ever succeeds. */
  @Test
  void noClientReachesANodeThatNoSupervisorHasConfirmed() throws Exception {
    try (ServerSocket supervisors = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ServerProcess node = Standalone.redis(directory)) {
      String text =
          Files.readString(CheckedCommand.ROOT.resolve("deploy/haproxy.cfg"))
              .replaceAll("10\\.0\\.0\\.1\\d:9121", "127.0.0.1:" + supervisors.getLocalPort())
              .replaceAll("10\\.0\\.0\\.\\d:6379", "127.0.0.1:" + node.port)
              // Keep the first checks pending for the whole test.
              .replace("timeout check 1s", "timeout check 1h");
      try (ServerProcess proxy = proxy(text)) {
        assertThat(firstReplyByte(proxy.port)).isEqualTo(-1);
      }
    }
  }

  /** Returns -1 if the proxy closes the connection without a reply. */
  private static int firstReplyByte(int port) {
    AtomicInteger first = new AtomicInteger();
    Await.until(
        "HAProxy accepts a connection",
        HttpGroup.WAIT_MILLIS,
        () -> {
          try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setSoTimeout(HttpGroup.WAIT_MILLIS);
            client.getOutputStream().write("PING\r\n".getBytes(UTF_8));
            try {
              first.set(client.getInputStream().read());
            } catch (SocketException reset) {
              first.set(-1);
            }
            return true;
          }
        });
    return first.get();
  }

  private ServerProcess proxy(String configuration) throws IOException {
    int port = Ports.free(1).get(0);
    Files.writeString(
        directory.resolve("haproxy.cfg"),
        configuration.replace("bind :6379", "bind 127.0.0.1:" + port));
    return ServerProcess.start(
        List.of("haproxy", "-db", "-n", "100", "-f", "haproxy.cfg"), directory, "haproxy", port);
  }

  private static void awaitWrite(ServerProcess proxy, ServerProcess master) {
    Await.until(
        "a write reaches " + master.name(),
        HttpGroup.WAIT_MILLIS,
        () -> {
          try (RespClient client = new RespClient(proxy.port, 1_000)) {
            return RespClient.text(client.call("INFO", "server"))
                    .contains("tcp_port:" + master.port)
                && RespClient.text(client.call("SET", "through", master.name())).equals("OK");
          }
        });
  }
}
