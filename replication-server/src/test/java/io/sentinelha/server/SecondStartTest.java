package io.sentinelha.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.resp.net.UnixListener;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.config.ServerConfigException;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.RawClient;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server leaves its files alone until it has its port, because another may still use them. */
final class SecondStartTest {

  private static final String FENCED = "epoch 7\nfenced yes\n";

  @TempDir Path directory;
  private final int port = FreePorts.next();

  private ServerConfig config(String... directives) {
    List<String> all = new ArrayList<>(List.of("--port " + port, "--bind 127.0.0.1"));
    all.addAll(List.of("--save", "", "--dir", directory.toString()));
    all.addAll(List.of(directives));
    return ServerConfig.of(all);
  }

  private DataServer start(String... directives) throws Exception {
    return DataServer.start(config(directives), status -> {});
  }

  private void assertRefused(String... directives) {
    assertThatThrownBy(() -> start(directives))
        .isInstanceOf(ListenException.class)
        .hasMessageContaining("in use");
  }

  /** Fences a server whose configuration names no master. */
  private Path fence() throws Exception {
    try (RawClient client = new RawClient(port)) {
      client.expect("+OK\r\n", "REPLICAOF", "127.0.0.1", Integer.toString(FreePorts.next()));
      client.call("REPLICATION", "FENCE", "7");
    }
    Path file = directory.resolve("replication.fence");
    assertThat(file).hasContent(FENCED);
    return file;
  }

  @Test
  void aRefusedStartKeepsTheFenceOfTheRunningServer() throws Exception {
    try (DataServer _ = start()) {
      Path file = fence();

      assertRefused();

      assertThat(file).hasContent(FENCED);
    }
  }

  @Test
  void aRefusedStartCreatesNoEmptyAppendOnlyFile() throws Exception {
    try (DataServer _ = start()) {
      assertRefused("--appendonly yes");

      assertThat(directory).isEmptyDirectory();
    }
  }

  /** A promise that is read too early may be outdated by the time that the port is free. */
  @Test
  void thePromiseIsNotReadWhileThePortIsInUse() throws Exception {
    try (DataServer _ = start()) {
      Files.writeString(directory.resolve("replication.view"), "unreadable");

      assertRefused();
    }
  }

  @Test
  void aRefusedStartKeepsTheUnixSocketOfTheRunningServer() throws Exception {
    Path socket = directory.resolve("s");
    try (DataServer _ = start("--unixsocket", socket.toString())) {
      assertRefused("--unixsocket", socket.toString());

      assertThat(UnixListener.isListening(socket)).isTrue();
    }
  }

  @Test
  void withoutAPortTheUnixSocketRefusesASecondStart() throws Exception {
    Path socket = directory.resolve("s");
    String[] onlySocket = {"--port 0", "--unixsocket", socket.toString()};
    try (DataServer _ = start(onlySocket)) {
      assertThatThrownBy(() -> start(onlySocket))
          .isInstanceOf(ListenException.class)
          .hasMessageContaining("another process listens on it");

      assertThat(UnixListener.isListening(socket)).isTrue();
    }
  }

  @Test
  void withoutAPortTheSocketOfAKilledServerIsReplaced() throws Exception {
    Path socket = directory.resolve("s");
    try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      killed.bind(UnixDomainSocketAddress.of(socket));
    }
    assertThat(socket).exists();

    try (DataServer _ = start("--port 0", "--unixsocket", socket.toString())) {
      assertThat(UnixListener.isListening(socket)).isTrue();
    }
  }

  @Test
  void aStartThatFailsOnItsFilesReleasesItsSockets() throws Exception {
    Path socket = directory.resolve("s");
    Path view = Files.writeString(directory.resolve("replication.view"), "unreadable");

    assertThatThrownBy(() -> start("--unixsocket", socket.toString()))
        .isInstanceOf(ServerConfigException.class)
        .hasMessageContaining("replication.view");

    assertThat(socket).doesNotExist();
    Files.delete(view);
    try (DataServer _ = start();
        RawClient client = new RawClient(port)) {
      assertThat(client.call("PING")).isEqualTo("+PONG\r\n");
    }
  }

  @Test
  void aConfigurationCheckKeepsTheFenceOfTheRunningServer() throws Exception {
    try (DataServer _ = start()) {
      Path file = fence();

      DataServer.check(config(), /* withFiles= */ true);

      assertThat(file).hasContent(FENCED);
    }
  }
}
