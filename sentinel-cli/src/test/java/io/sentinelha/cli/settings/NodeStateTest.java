package io.sentinelha.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeStateTest {

  private static final int PATIENCE_MILLIS = 120_000;

  private final int port = FreePorts.next();

  @Test
  void aPlanGoesOnAfterTheNodeHasClosedItsIdleConnection(@TempDir Path directory) throws Exception {
    Path config =
        Files.write(
            directory.resolve("server.conf"),
            List.of("port " + port, "dir " + directory, "save \"\""));
    Path profile = Files.writeString(directory.resolve("profile"), "supervisors 127.0.0.1:" + port);
    SupervisorClient client = SupervisorClient.ofProfile(profile);
    DataServer server = DataServer.start(ServerConfig.of(List.of(config.toString())), status -> {});
    try (server;
        NodeConnection first = client.openAsNode()) {
      closeOtherConnections();
      try (NodeState node = new NodeState(first, client::openAsNode, NodeState.Users.REQUIRED)) {
        assertThat(node.hasUser("default")).isTrue();

        closeOtherConnections();
        assertThat(node.clients()).anyMatch(fields -> "default".equals(fields.get("user")));
      }
    }
  }

  private void closeOtherConnections() throws IOException {
    try (RespClient client = new RespClient(port, PATIENCE_MILLIS)) {
      assertThat(RespClient.text(client.call("CLIENT", "KILL", "TYPE", "normal"))).isEqualTo("1");
    }
  }
}
