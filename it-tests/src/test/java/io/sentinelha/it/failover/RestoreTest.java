package io.sentinelha.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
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

  private static final int WAIT_MILLIS = 60_000;

  @Test
  void aBackupIsRestoredAndNodesAreRemoved(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (ProcessGroup group = ProcessGroup.start(Product.group(2_000), directory)) {
      restore(group, directory.resolve("server0"));
      removeNodes(group);
    }
  }

  private static void restore(ProcessGroup group, Path home)
      throws IOException, InterruptedException {
    ServerProcess master = group.primary();
    call(group, master, "SET", "key", "good");
    call(group, master, "SAVE"); // The backup, already in its place.
    call(group, master, "SET", "key", "bad");
    awaitValue(group, "bad");
    // The replicas must still have the newer data when the pause ends.
    Files.writeString(
        home.resolve("server.conf"), "repl-diskless-sync-delay 3\n", StandardOpenOption.APPEND);

    assertThat(sentinel(group, "pause", "--for", "3600")).contains("Paused at ");
    for (ServerProcess supervisor : group.supervisors()) {
      awaitEvent(supervisor, "+failover-paused");
    }
    master.terminate(WAIT_MILLIS / 1_000);
    master.restart();
    Await.until(
        "the backup is loaded",
        WAIT_MILLIS,
        () -> call(group, master, "GET", "key").equals("good"));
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
    call(group, replica, "REPLICAOF", "NO", "ONE");
    sentinel(group, "remove-supervisor", stopped.host() + ":" + stopped.port);
    awaitEvent(other, "-slave-removed");
    awaitEvent(other, "-sentinel-removed");

    try (RespClient client = group.supervisorAt(other.port)) {
      assertThat(RespClient.toMap(client.call("SENTINEL", "MASTER", ProcessGroup.NAME)))
          .containsEntry("num-slaves", "1")
          .containsEntry("num-other-sentinels", "1");
    }
  }

  private static void awaitEvent(ServerProcess supervisor, String event) {
    Await.until(event, WAIT_MILLIS, () -> supervisor.output().contains(event));
  }

  private static void awaitValue(ProcessGroup group, String value) {
    for (ServerProcess server : group.servers()) {
      Await.until(
          server.name() + " has " + value,
          WAIT_MILLIS,
          () -> call(group, server, "GET", "key").equals(value));
    }
  }

  private static String call(ProcessGroup group, ServerProcess server, String... words)
      throws IOException {
    try (RespClient client = group.serverAt(server.port)) {
      client.send(words);
      return RespClient.text(client.receive(WAIT_MILLIS)); // SAVE waits for the disk.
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
