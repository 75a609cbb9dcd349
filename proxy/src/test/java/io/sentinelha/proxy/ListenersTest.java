package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.NetUtil;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.resp.server.ListenException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the proxy's {@code bind} directive. */
final class ListenersTest {

  @ParameterizedTest
  @ValueSource(strings = {"* -::*", "-::*", "-::0"})
  void wildcardsServeBothAddressFamilies(String bind) throws Exception {
    int port;
    try (ServerSocket free = listener()) {
      port = free.getLocalPort();
    }
    try (ServerSocket supervisor = listener();
        ProxyServer proxy = start(bind, port, supervisor)) {
      assertThat(proxy.isAlive()).isTrue();
      for (InetAddress loopback :
          NetUtil.LOOPBACK_IF.inetAddresses().filter(InetAddress::isLoopbackAddress).toList()) {
        try (Socket client = new Socket(loopback, port)) {
          assertThat(client.isConnected()).isTrue();
        }
      }
    }
  }

  @Test
  void anOptionalAddressThatIsInUseStopsTheStart() throws Exception {
    try (ServerSocket supervisor = listener();
        ServerSocket taken = listener()) {
      assertThatThrownBy(() -> start("-127.0.0.1", taken.getLocalPort(), supervisor).close())
          .isInstanceOf(ListenException.class)
          .hasMessageContaining("in use");
    }
  }

  private static ServerSocket listener() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static ProxyServer start(String bind, int port, ServerSocket supervisor)
      throws Exception {
    String options =
        "--master m --shutdown-timeout 0 --port %d --sentinels 127.0.0.1:%d --bind %s"
            .formatted(port, supervisor.getLocalPort(), bind);
    return ProxyServer.start(ProxyConfig.of(List.of(options.split(" "))));
  }
}
