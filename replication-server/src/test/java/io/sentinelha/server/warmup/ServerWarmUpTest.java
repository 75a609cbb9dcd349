package io.sentinelha.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.DataServer;
import io.sentinelha.server.RawClient;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warm-up workload must run without errors and exercise both replication roles. */
@Slow
final class ServerWarmUpTest {

  /** Unix sockets need short paths. */
  @TempDir Path folder;

  @Test
  void warmUpRunsWithoutErrors() throws Exception {
    Path socket = folder.resolve("s");
    try (DataServer server =
        DataServer.start(
            ServerConfig.of(
                List.of(
                    Files.writeString(folder.resolve("s.conf"), "port 0\n").toString(),
                    "--unixsocket",
                    socket.toString(),
                    "--dir",
                    folder.toString())),
            status -> {})) {
      ServerWarmUp.main(new String[] {socket.toString()});
      try (RawClient client = new RawClient(server.listen())) {
        List<String> stats =
            client
                .call("INFO", "everything")
                .lines()
                .filter(l -> l.startsWith("cmdstat_"))
                .toList();
        assertThat(stats).anyMatch(line -> line.startsWith("cmdstat_zadd:"));
        assertThat(stats).allMatch(line -> line.contains("rejected_calls=0"));
        List<String> syncs =
            client.call("INFO", "stats").lines().filter(l -> l.startsWith("sync_")).toList();
        assertThat(syncs).hasSize(3).doesNotContain("sync_full:0", "sync_partial_ok:0");
        assertThat(client.call("ROLE")).contains("master");
        // A BGSAVE may still be running when the next one is requested.
        assertThat(stats)
            .filteredOn(line -> !line.startsWith("cmdstat_bgsave:"))
            .allMatch(line -> line.contains("failed_calls=0"));
      }
    }
    assertThat(folder.resolve("dump.rdb")).isNotEmptyFile();
  }
}
