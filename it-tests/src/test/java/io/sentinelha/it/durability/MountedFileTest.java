package io.sentinelha.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.SharesCores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The configuration is a bind-mounted single file, as is common with Docker Compose. */
@SharesCores
final class MountedFileTest {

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
      Query.ok(port, "SENTINEL", "SET", "m", "auth-pass", "long".repeat(100));
      Query.ok(port, "SENTINEL", "SET", "m", "auth-pass", "short");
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
