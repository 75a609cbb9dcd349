package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sentinelha.testkit.NeedsLinux;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

@NeedsLinux // Elsewhere, only one address of 127/8 is local.
final class AddressesTest {

  private static final int MILLIS = 30_000;

  @Test
  void theFirstAddressThatAcceptsIsUsed() throws IOException {
    InetAddress refusing = InetAddress.getByName("127.0.0.2");
    try (ServerSocket server = new ServerSocket(0, 5, Addresses.LOOPBACK)) {
      int port = server.getLocalPort();
      for (var order :
          List.of(List.of(refusing, Addresses.LOOPBACK), List.of(Addresses.LOOPBACK, refusing))) {
        try (Socket socket = Addresses.connect(order, port, MILLIS)) {
          assertThat(socket.getInetAddress()).isEqualTo(Addresses.LOOPBACK);
          assertThat(socket.isClosed()).isFalse();
        }
      }
      assertThatExceptionOfType(ConnectException.class)
          .isThrownBy(() -> Addresses.connect(List.of(refusing, refusing), port, MILLIS));
    }
  }

  @Test
  void loopbackAddressesComeLast() throws IOException {
    InetAddress ownSix = InetAddress.ofLiteral("::1");
    InetAddress six = InetAddress.getByName("2001:db8::1");
    InetAddress four = InetAddress.getByName("192.0.2.1");
    List<InetAddress> all = List.of(ownSix, Addresses.LOOPBACK, six, four);

    assertThat(Addresses.inOrder(all, List.of()))
        .containsExactly(six, four, ownSix, Addresses.LOOPBACK);
    assertThat(Addresses.inOrder(all, List.of("0.0.0.0")))
        .containsExactly(four, six, Addresses.LOOPBACK, ownSix);
  }

  @Test
  void aSourceAddressRulesOutTheOtherFamily() throws IOException {
    InetAddress six = InetAddress.getByName("2001:db8::1");
    InetAddress four = InetAddress.getByName("192.0.2.1");

    assertThat(Addresses.reachableFrom(Addresses.LOOPBACK, List.of(six, four)))
        .containsExactly(four);
    assertThat(Addresses.reachableFrom(Addresses.LOOPBACK, List.of(six))).containsExactly(six);
  }
}
