package io.sentinelha.it.failover;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's procedures for restoring a backup and for removing nodes, with redis-server. */
final class RestoreTest {

  @Test
  void aBackupIsRestoredAndNodesAreRemoved(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (ProcessGroup group = Product.group(2_000).start(directory)) {
      restore(group, directory.resolve("server0"));
      removeNodes(group);
    }
  }

  private static void restore(ProcessGroup group, Path home)
      throws IOException, InterruptedException {
    ServerProcess master = group.primary();
    Query.text(master.port, "SET", "key", "good");
    Query.text(master.port, "SAVE"); // The backup, already in its place.
    Query.text(master.port, "SET", "key", "bad");
    awaitValue(group, "bad");
    // The replicas must still have the newer data when the supervisors notice the restart.
    Files.writeString(
        home.resolve("server.conf"), "repl-diskless-sync-delay 5\n", StandardOpenOption.APPEND);

    assertThat(sentinel(group, "pause", "--for", "3600")).contains("Paused at ");
    for (ServerProcess supervisor : group.supervisors()) {
      untilLogged(supervisor, "+failover-paused");
    }
    master.terminate(WAIT_MILLIS / 1_000);
    master.restart();
    until("the backup is loaded", () -> Query.text(master.port, "GET", "key").equals("good"));
    until("the master is held back", () -> Query.text(master.port, "INFO").contains("role:slave"));
    sentinel(group, "failover", "--keep", master.host() + ":" + master.port, "--yes");
    awaitValue(group, "good");
    assertThat(sentinel(group, "resume")).contains("Resumed at ");

    awaitValue(group, "good");
    group.awaitHealthy(WAIT_MILLIS);
    assertThat(group.master()).isSameAs(master);
  }

  private static void removeNodes(ProcessGroup group) throws IOException, InterruptedException {
    ServerProcess replica = group.servers().get(2);
    ServerProcess stopped = group.supervisors().get(2);
    ServerProcess other = group.supervisors().get(1);
    stopped.kill();
    sentinel(group, "remove-replica", replica.host() + ":" + replica.port);
    Query.ok(replica.port, "REPLICAOF", "NO", "ONE");
    sentinel(group, "remove-supervisor", stopped.host() + ":" + stopped.port);
    untilLogged(other, "-slave-removed");
    untilLogged(other, "-sentinel-removed");

    assertThat(Query.master(other.port))
        .containsEntry("num-slaves", "1")
        .containsEntry("num-other-sentinels", "1");
  }

  private static void awaitValue(ProcessGroup group, String value) {
    for (ServerProcess server : group.servers()) {
      until(
          server.name() + " has " + value,
          () -> Query.text(server.port, "GET", "key").equals(value));
    }
  }

  private static String sentinel(ProcessGroup group, String command, String... more)
      throws IOException {
    String port = Integer.toString(group.supervisors().get(0).port);
    List<String> words =
        new ArrayList<>(List.of(Product.launcher(), command, "-p", port, ProcessGroup.NAME));
    words.addAll(List.of(more));
    return CheckedCommand.run(CheckedCommand.ROOT, words.toArray(String[]::new));
  }
}
