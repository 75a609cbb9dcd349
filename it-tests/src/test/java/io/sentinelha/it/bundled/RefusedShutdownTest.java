package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Standalone;
import io.sentinelha.testkit.SharesCores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that cannot save its data on SIGTERM keeps running. */
@SharesCores
final class RefusedShutdownTest {
  @Test
  void theNextSignalStopsTheServerOnceItCanSave(@TempDir Path directory) throws Exception {
    try (ServerProcess server =
        Standalone.server(directory, List.of(Product.launcher(), "server"))) {
      untilLogged(server, "Ready to accept");
      Path dump = Files.createDirectory(directory.resolve("dump.rdb"));
      ProcessHandle.of(server.pid()).orElseThrow().destroy();
      untilLogged(server, "Shutdown failed");
      Files.delete(dump);
      assertThat(server.terminate(20)).isZero();
      assertThat(dump).isRegularFile();
    }
  }
}
