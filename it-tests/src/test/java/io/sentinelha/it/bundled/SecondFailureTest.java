package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The master of a lossless group dies, and a second failure follows before the group recovers. */
final class SecondFailureTest {

  @TempDir private Path directory;

  @Test
  void theFirstMasterCompletesTheQuorumWhenItReturnsAndTheLastReplicaTakesOver()
      throws IOException, InterruptedException {
    try (ProcessGroup group = start()) {
      GroupWorkload.makeLossless(group);
      ServerProcess first = group.primary();
      write(group, "first");
      first.kill();
      ServerProcess second = group.server(group.awaitSwitch(GroupWorkload.WAIT_MILLIS));
      write(group, "second");
      second.pause();
      Await.until(
          "the failover is aborted because the first master may have the latest writes",
          GroupWorkload.WAIT_MILLIS,
          () -> hasLogged(group, "-failover-abort-unsafe"));

      first.restart();

      int third = group.awaitSwitch(GroupWorkload.WAIT_MILLIS);
      assertThat(third).isNotIn(first.port, second.port);

      write(group, "third");
      assertThat(GroupWorkload.keys(group, third)).isEqualTo(3);
      second.resume();
      GroupWorkload.awaitSameData(group);
    }
  }

  @Test
  void statusReportsThatAnEmptyMasterConfirmsNoWriteUntilTheReplicasReturn() throws Exception {
    try (ProcessGroup group = start()) {
      GroupWorkload.makeLossless(group);
      write(group, "first");
      ServerProcess first = group.primary();
      Path files = folderOf(group, first).resolve("appendonlydir");
      List<ServerProcess> replicas = group.servers().stream().filter(s -> s != first).toList();
      GroupWorkload.awaitSameData(group);
      for (ServerProcess supervisor : group.supervisors()) {
        supervisor.pause(); // Prevents a failover until all servers are killed.
      }
      for (ServerProcess server : group.servers()) {
        server.kill();
      }
      Files.move(files, directory.resolve("lost"));
      first.restart();
      for (ServerProcess supervisor : group.supervisors()) {
        supervisor.kill();
        supervisor.restart();
      }

      String port = Integer.toString(group.supervisors().get(0).port);
      await()
          .atMost(Duration.ofMillis(GroupWorkload.WAIT_MILLIS))
          .untilAsserted(
              () ->
                  assertThat(Cli.run(directory, "status", "-p", port).toString())
                      .contains("confirms no write"));

      for (ServerProcess replica : replicas) {
        replica.restart();
      }
      int promoted = group.awaitSwitch(GroupWorkload.WAIT_MILLIS);
      write(group, "second");
      assertThat(GroupWorkload.keys(group, promoted)).isEqualTo(2);
    }
  }

  private ProcessGroup start() throws IOException {
    List<List<String>> servers =
        DataServers.BUNDLED.commands(
            "--appendonly", "yes", "--sync-replicas", "1", "--enable-debug-command", "yes");
    return ProcessGroup.start(Product.group(2_000, servers), directory);
  }

  private static Path folderOf(ProcessGroup group, ServerProcess server) throws IOException {
    try (RespClient client = group.serverAt(server.port)) {
      return Path.of(RespClient.toMap(client.call("CONFIG", "GET", "dir")).get("dir"));
    }
  }

  private static boolean hasLogged(ProcessGroup group, String event) throws IOException {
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
        GroupWorkload.WAIT_MILLIS,
        () -> {
          try (RespClient client = group.serverAt(group.primary().port)) {
            return RespClient.text(client.call("SET", key, "written")).equals("OK");
          }
        });
  }
}
