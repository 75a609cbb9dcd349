package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restarted master confirms nothing for 2.5 s, so replicas must reconnect within that time. */
final class SilentMasterTest {

  @TempDir private Path folder;

  /** A listener whose queue is full answers nothing, like a machine without power. */
  @Test
  void anAttemptToConnectIsGivenUpLongBeforeTheTimeoutOfReplication() throws Exception {
    InetAddress local = InetAddress.getLoopbackAddress();
    try (ServerSocket silent = new ServerSocket(0, 1, local);
        Socket first = new Socket(local, silent.getLocalPort());
        Socket second = new Socket(local, silent.getLocalPort());
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(folder, "--sync-replicas", "1", "--repl-timeout", "600")) {
      assertThat(List.of(first, second)).allMatch(Socket::isConnected);
      replica.follow(silent.getLocalPort());
      ReplicationTestNode.until(() -> replica.line("ROLE").contains("\r\nconnecting\r\n"));

      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> replica.line("ROLE").contains("\r\nconnect\r\n"));
    }
  }
}
