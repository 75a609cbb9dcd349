package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The announced address is checked by connecting to it. */
final class AddressCheckTest {

  private static final String LOOPBACK = "127.0.0.1";

  @TempDir private Path folder;

  private AddressCheck check(ServerSettings.Tls tls) throws Exception {
    Path file = Files.writeString(folder.resolve("s.conf"), "port 0\nunixsocket s.sock\n");
    ServerSettings s =
        SentinelConfig.read(ConfigSource.of(file.toString()), Supervisor::newId).server();
    ServerSettings settings =
        new ServerSettings(
            s.listen(),
            s.clients(),
            s.logging(),
            s.daemon(),
            s.metrics(),
            s.requirePass(),
            s.users(),
            tls,
            Optional.empty(),
            Optional.empty());
    return new AddressCheck(settings, () -> true);
  }

  private static DurableState.Identity announced(int port) {
    return new DurableState.Identity(LOOPBACK, port, Credentials.NONE);
  }

  private static ServerSocket listen(int patienceMillis) throws IOException {
    ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    socket.setSoTimeout(patienceMillis);
    return socket;
  }

  @Test
  void theTlsPortIsAnnounced() throws Exception {
    try (ServerSocket socket = listen(20_000)) {
      check(new ServerSettings.Tls(socket.getLocalPort(), true, Map.of()))
          .tryAnnounced(announced(0));
      socket.accept().close();
    }
  }

  @Test
  void eachAddressIsTriedOnce() throws Exception {
    AddressCheck check = check(new ServerSettings.Tls(0, false, Map.of()));
    try (ServerSocket first = listen(20_000);
        ServerSocket second = listen(20_000)) {
      check.tryAnnounced(announced(first.getLocalPort()));
      first.accept().close();
      check.tryAnnounced(announced(first.getLocalPort()));
      check.tryAnnounced(announced(second.getLocalPort()));
      second.accept().close();
      first.setSoTimeout(200);
      assertThatThrownBy(first::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void theWarningEndsWhenTheAddressAcceptsConnections() throws Exception {
    AddressCheck check = check(new ServerSettings.Tls(0, false, Map.of()));
    int port = FreePorts.next();
    check.tryAnnounced(announced(port));
    await().atMost(Duration.ofSeconds(20)).until(() -> check.finding().isPresent());

    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      socket.setSoTimeout(20_000);
      socket.accept().close();
      await().atMost(Duration.ofSeconds(20)).until(() -> check.finding().isEmpty());
    }
  }
}
