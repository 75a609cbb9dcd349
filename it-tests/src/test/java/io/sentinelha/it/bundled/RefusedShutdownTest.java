package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that cannot save its data on SIGTERM keeps running. */
final class RefusedShutdownTest {
  @Test
  void theNextSignalStopsTheServerOnceItCanSave(@TempDir Path directory) throws Exception {
    int port = Ports.free(1).get(0);
    List<String> command = List.of(Product.launcher(), "server", "--port", "" + port);
    try (ServerProcess server = ServerProcess.start(command, directory, "server", port)) {
      Await.ready(port);
      Await.until(
          "the server is ready",
          GroupWorkload.WAIT_MILLIS,
          () -> server.output().contains("Ready to accept"));
      Path dump = Files.createDirectory(directory.resolve("dump.rdb"));
      ProcessHandle.of(server.pid()).orElseThrow().destroy();
      Await.until(
          "the shutdown is refused",
          GroupWorkload.WAIT_MILLIS,
          () -> server.output().contains("Shutdown failed"));
      Files.delete(dump);
      assertThat(server.terminate(20)).isZero();
      assertThat(dump).isRegularFile();
    }
  }
}
