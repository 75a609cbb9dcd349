package io.sentinelha.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The configuration is a bind-mounted single file, as is common with Docker Compose. */
final class MountedFileTest {

  private static final int WAIT_MILLIS = 30_000;

  @Test
  void theFileIsOverwrittenInPlaceAndReadAfterARestart(@TempDir Path directory) throws Exception {
    int port = Ports.free(1).get(0);
    Path outside =
        Files.writeString(
            directory.resolve("host.conf"),
            "bind 127.0.0.1\nport " + port + "\nsentinel monitor m 127.0.0.1 1 2\n");
    Files.createFile(directory.resolve("sentinel.conf"));
    String start = "mount --bind host.conf sentinel.conf && exec \"$0\" sentinel.conf";
    List<String> command = List.of("unshare", "--mount", "sh", "-c", start, Product.launcher());

    try (ServerProcess supervisor = ServerProcess.start(command, directory, "supervisor", port)) {
      Await.ready(port);
      try (RespClient client = new RespClient(port, WAIT_MILLIS)) {
        for (String password : List.of("long".repeat(100), "short")) {
          assertThat(RespClient.text(client.call("SENTINEL", "SET", "m", "auth-pass", password)))
              .isEqualTo("OK");
        }
      }
      supervisor.kill();
      assertThat(outside).content().contains("auth-pass m short").doesNotContain("long");

      supervisor.restart();
      Await.ready(port);
      assertThat(supervisor.output())
          .contains("overwritten in place")
          .doesNotContain("save-failed");
    }
  }
}
