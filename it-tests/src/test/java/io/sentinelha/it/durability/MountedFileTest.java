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

  private static List<String> inContainer(String arguments) {
    String start = "mount --bind host.conf sentinel.conf && exec \"$0\" sentinel.conf " + arguments;
    return List.of("unshare", "--mount", "sh", "-c", start, Product.launcher());
  }

  @Test
  void aFileWithStateIsOverwrittenInPlaceByOneSupervisor(@TempDir Path directory) throws Exception {
    List<Integer> ports = Ports.free(2);
    int port = ports.get(0);
    Path outside =
        Files.writeString(
            directory.resolve("host.conf"),
            "bind 127.0.0.1\nport "
                + port
                + "\nsentinel monitor m 127.0.0.1 1 2\nsentinel myid "
                + "a".repeat(40)
                + "\n");
    Files.createFile(directory.resolve("sentinel.conf"));

    try (ServerProcess supervisor =
        ServerProcess.start(inContainer(""), directory, "supervisor", port)) {
      Await.ready(port);
      Query.ok(port, "SENTINEL", "SET", "m", "auth-pass", "long".repeat(100));
      Query.ok(port, "SENTINEL", "SET", "m", "auth-pass", "short");
      int other = ports.get(1);
      try (ServerProcess second =
          ServerProcess.start(inContainer("--port " + other), directory, "second", other)) {
        Await.until(
            "the second supervisor exits, although the first one saves while it waits",
            60_000,
            () -> {
              for (int i = 0; i < 20; i++) {
                Query.ok(port, "SENTINEL", "FLUSHCONFIG");
              }
              return !second.isAlive();
            });
        assertThat(second.output()).contains("is in use by another supervisor");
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
