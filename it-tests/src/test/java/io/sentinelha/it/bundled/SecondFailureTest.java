package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The primary of a lossless group dies, and its successor hangs before the first is back. */
final class SecondFailureTest {

  @TempDir private Path folder;

  @Test
  void theFirstPrimaryIsCutOffWhenItReturnsAndTheLastReplicaTakesOver()
      throws IOException, InterruptedException {
    List<List<String>> servers =
        DataServers.BUNDLED.commands(
            "--appendonly", "yes", "--sync-replicas", "1", "--enable-debug-command", "yes");
    try (ProcessGroup group = ProcessGroup.start(Product.group(2_000, servers), folder)) {
      for (ServerProcess supervisor : group.supervisors()) {
        try (RespClient client = group.connect(supervisor)) {
          client.call("SENTINEL", "SET", ProcessGroup.NAME, "write-safety", "lossless");
        }
      }
      ServerProcess first = group.primary();
      write(group, "first");
      first.kill();
      ServerProcess second = group.server(group.awaitSwitch(Bundled.PATIENCE_MILLIS));
      write(group, "second");
      second.pause();
      Await.until(
          "nobody is promoted while the first may have the last writes",
          Bundled.PATIENCE_MILLIS,
          () -> hasSaid(group, "-failover-abort-unsafe"));

      first.restart();

      int third = group.awaitSwitch(Bundled.PATIENCE_MILLIS);
      assertThat(third).isNotIn(first.port, second.port);
      assertThat(first.output()).contains("demoted and fenced");
      write(group, "third");
      assertThat(Bundled.keys(group, third)).isEqualTo(3);
      second.resume();
      Bundled.awaitSameData(group);
    }
  }

  private static boolean hasSaid(ProcessGroup group, String event) throws IOException {
    for (ServerProcess supervisor : group.supervisors()) {
      if (supervisor.output().contains(event)) {
        return true;
      }
    }
    return false;
  }

  private static void write(ProcessGroup group, String key) {
    Await.until(
        key + " is acknowledged",
        Bundled.PATIENCE_MILLIS,
        () -> {
          try (RespClient client = group.serverAt(group.primary().port)) {
            return RespClient.text(client.call("SET", key, "written")).equals("OK");
          }
        });
  }
}
