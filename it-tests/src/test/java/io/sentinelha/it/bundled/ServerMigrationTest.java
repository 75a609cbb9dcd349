package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The manual's steps for moving a group to bundled servers and back, under writes. */
final class ServerMigrationTest {

  private static final int WAIT_MILLIS = 60_000;

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource(names = {"REDIS_8", "VALKEY_9"})
  void aGroupMovesToBundledServersAndBackWithoutLoss(ServerBinary original) throws Exception {
    install("'" + original.path() + "'");
    List<String> command =
        List.of(
            "sh",
            startScript().toString(),
            "{conf}",
            "--appendonly",
            "yes",
            "--repl-diskless-sync-delay",
            "0");
    try (ProcessGroup group =
            ProcessGroup.start(Product.group(20_000, ProcessGroup.alike(command)), directory);
        MigrationWorkload workload = new MigrationWorkload(group)) {
      workload.awaitMoreWrites();
      install("'" + Product.launcher() + "' server");
      move(group, workload, true);
      install("'" + original.path() + "'");
      move(group, workload, false);
      workload.finish();
    }
  }

  private Path startScript() {
    return directory.resolve("start-server");
  }

  /** Sets the program that nodes run from their next start on. */
  private void install(String program) throws IOException {
    Files.writeString(startScript(), "exec " + program + " \"$@\"\n");
  }

  private void move(ProcessGroup group, MigrationWorkload workload, boolean toBundled)
      throws Exception {
    ServerProcess master = group.master();
    for (ServerProcess node : group.servers()) {
      if (!node.equals(master)) {
        replace(group, node, toBundled);
      }
    }
    group.awaitHealthy(master);
    workload.awaitMoreWrites();
    switchOver(group, master);
    replace(group, master, toBundled);
    workload.awaitMoreWrites();
    workload.assertNothingIsLost();
  }

  private void switchOver(ProcessGroup group, ServerProcess master) throws Exception {
    String port = Integer.toString(group.supervisors().get(0).port);
    Cli.Outcome outcome =
        Cli.run(
            directory, "switchover", ProcessGroup.NAME, "--yes", "--timeout", "25s", "-p", port);
    assertThat(outcome.status()).as(outcome.toString()).isZero();
    group.awaitFailover(master);
  }

  private void replace(ProcessGroup group, ServerProcess replica, boolean toBundled)
      throws Exception {
    awaitInfo(
        group,
        replica,
        Map.of(
            "master_link_status",
            "up",
            "aof_rewrite_in_progress",
            "0",
            "aof_rewrite_scheduled",
            "0"));
    replica.terminate(WAIT_MILLIS / 1_000);
    if (!toBundled) {
      Path home = directory.resolve(replica.name());
      Files.move(home.resolve("appendonlydir"), home.resolve("appendonlydir.bundled"));
      Files.deleteIfExists(home.resolve("dump.rdb"));
    }
    replica.restart();
    awaitInfo(group, replica, Map.of("master_link_status", "up"));
    assertThat("java".equals(info(group, replica).get("atomicvar_api"))).isEqualTo(toBundled);
  }

  private static void awaitInfo(
      ProcessGroup group, ServerProcess node, Map<String, String> fields) {
    Await.until(
        node.name() + " reports " + fields,
        WAIT_MILLIS,
        () -> {
          assertThat(node.isAlive()).as(node.output()).isTrue();
          return info(group, node).entrySet().containsAll(fields.entrySet());
        });
  }

  private static Map<String, String> info(ProcessGroup group, ServerProcess node)
      throws IOException {
    try (RespClient client = group.connect(node)) {
      client.send("INFO"); // A JVM that has just started can need seconds on a busy machine.
      return RespClient.info(client.receive(WAIT_MILLIS));
    }
  }
}
