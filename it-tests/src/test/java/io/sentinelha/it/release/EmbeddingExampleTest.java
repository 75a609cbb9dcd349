package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FirstTier;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs examples/embedded-supervisor with the command that its comment gives. */
@FirstTier
final class EmbeddingExampleTest {

  private static final int TIMEOUT_MILLIS = 120_000;

  @Test
  void theExamplePrintsEventsAndStopsOnShutdown(@TempDir Path directory)
      throws IOException, InterruptedException {
    int port = FreePorts.next();
    Files.write(
        directory.resolve("sentinel.conf"),
        List.of(
            "bind 127.0.0.1",
            "port " + port,
            "sentinel monitor orders 127.0.0.1 " + FreePorts.next() + " 2",
            "sentinel down-after-milliseconds orders 200"));
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            CheckedCommand.ROOT.resolve("sentinel-cli/target/sentinel.jar").toString(),
            CheckedCommand.ROOT
                .resolve("examples/embedded-supervisor/EmbeddedSupervisor.java")
                .toString(),
            "sentinel.conf");

    try (ServerProcess example = ServerProcess.start(command, directory, "example", port)) {
      Await.until(
          "the example reports that its master, which does not run, is down",
          TIMEOUT_MILLIS,
          () -> !example.isAlive() || example.output().contains("+sdown master orders"));
      assertThat(example.output()).contains("+sdown master orders");
      Await.ready(port);
      try (RespClient client = new RespClient(port, TIMEOUT_MILLIS)) {
        client.send("SHUTDOWN");
        assertThat(example.waitForEnd(TIMEOUT_MILLIS / 1_000)).isZero();
      }
      assertThat(example.output()).contains("monitoring [orders]");
    }
  }
}
