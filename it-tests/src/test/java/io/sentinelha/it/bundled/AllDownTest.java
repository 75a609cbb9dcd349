package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All data servers were down, and the one with the newest data comes back last. */
final class AllDownTest {

  @TempDir private Path directory;

  /** In CI, SyncFaultsTest kills all bundled servers. */
  static List<DataServers> kinds() {
    return Soak.choose(List.of(DataServers.REDIS), List.of(DataServers.BUNDLED, DataServers.REDIS));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void olderDataDoNotReplaceTheNewest(DataServers kind) throws IOException, InterruptedException {
    List<List<String>> servers =
        kind.commands(
            "--appendonly", "yes", "--appendfsync", "always", "--enable-debug-command", "yes");
    try (ProcessGroup group = Product.group(2_000).servers(servers).start(directory)) {
      ServerProcess oldest = group.primary();
      write(group, "first");
      GroupWorkload.awaitSameData(group); // Replication is asynchronous.
      oldest.kill();
      ServerProcess newest = group.server(group.awaitSwitch(WAIT_MILLIS));
      ServerProcess other =
          group.servers().stream()
              .filter(s -> s != oldest && s != newest)
              .findFirst()
              .orElseThrow();
      until("the other replica follows", () -> group.follows(other.port, newest.port));
      write(group, "second");
      other.kill();
      write(group, "last");
      until("the AOF rewrite has finished", () -> isWritten(group));
      // The wait for the master ends at failover-timeout, and must outlast three JVM starts.
      GroupWorkload.setOnAll(group, "failover-timeout", "60000");
      newest.kill();

      oldest.restart();
      other.restart();
      until("a supervisor waits for the server with the newest data", () -> isMasterAwaited(group));
      newest.restart();

      group.awaitHealthy(WAIT_MILLIS);
      assertThat(group.primary()).isSameAs(newest);
      GroupWorkload.awaitSameData(group);
      assertThat(GroupWorkload.keys(newest.port)).isEqualTo(3);
    }
  }

  private static void write(ProcessGroup group, String key) throws IOException {
    Query.ok(group.primary().port, "SET", key, "written");
  }

  /** Whether the AOF rewrite that follows a full sync has finished. */
  private static boolean isWritten(ProcessGroup group) throws IOException {
    String info = Query.text(group.primary().port, "INFO", "persistence");
    return info.contains("aof_rewrite_in_progress:0") && info.contains("aof_rewrite_scheduled:0");
  }

  /** Asks all supervisors, because some may still be busy with the previous failover. */
  private static boolean isMasterAwaited(ProcessGroup group) throws IOException {
    for (var supervisor : group.supervisors()) {
      String reason = Query.master(supervisor.port).getOrDefault("failover-paused-reason", "");
      if (reason.startsWith("the master may return with data that no replica has")) {
        return true;
      }
    }
    return false;
  }
}
