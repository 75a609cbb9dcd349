package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
      ServerProcess second = group.server(group.awaitSwitch(WAIT_MILLIS));
      write(group, "second");
      second.pause();
      until(
          "the failover is aborted because the first master may have the latest writes",
          () -> hasLogged(group, "-failover-abort-unsafe"));

      first.restart();

      int third = group.awaitSwitch(WAIT_MILLIS);
      assertThat(third).isNotIn(first.port, second.port);

      write(group, "third");
      assertThat(GroupWorkload.keys(third)).isEqualTo(3);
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
      Path files = directory.resolve(first.name()).resolve("appendonlydir");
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

      int port = group.supervisors().get(0).port;
      until(
          "status reports that the master confirms no write",
          () -> Cli.at(port, "status").toString().contains("confirms no write"));

      for (ServerProcess replica : replicas) {
        replica.restart();
      }
      int promoted = group.awaitSwitch(WAIT_MILLIS);
      write(group, "second");
      assertThat(GroupWorkload.keys(promoted)).isEqualTo(2);
    }
  }

  private ProcessGroup start() throws IOException {
    List<List<String>> servers =
        DataServers.BUNDLED.commands(
            "--appendonly", "yes", "--sync-replicas", "1", "--enable-debug-command", "yes");
    return Product.group(2_000).servers(servers).start(directory);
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
    until(
        key + " is acknowledged",
        () -> Query.text(group.primary().port, "SET", key, "written").equals("OK"));
  }
}
