package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manual's steps for moving a group to bundled servers and back, under writes. */
@SharesCores
final class ServerMigrationTest {

  @TempDir private Path directory;

  /** The steps are the same for both; NewerFormatsTest checks the formats of each. */
  static List<ServerBinary> originals() {
    return Soak.choose(
        List.of(ServerBinary.REDIS_8), List.of(ServerBinary.REDIS_8, ServerBinary.VALKEY_9));
  }

  @ParameterizedTest
  @MethodSource("originals")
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
            Product.group(20_000).servers(ProcessGroup.alike(command)).start(directory);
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
        replace(node, toBundled);
      }
    }
    group.awaitHealthy(master);
    workload.awaitMoreWrites();
    switchOver(group, master);
    replace(master, toBundled);
    workload.awaitMoreWrites();
    workload.assertNothingIsLost();
  }

  private void switchOver(ProcessGroup group, ServerProcess master) throws Exception {
    int port = group.supervisors().get(0).port;
    Cli.Outcome outcome = Cli.at(port, "switchover mymaster --yes --timeout 25s");
    assertThat(outcome.status()).as(outcome.toString()).isZero();
    group.awaitFailover(master);
  }

  private void replace(ServerProcess replica, boolean toBundled) throws Exception {
    awaitInfo(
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
    awaitInfo(replica, Map.of("master_link_status", "up"));
    assertThat("java".equals(Query.info(replica.port).get("atomicvar_api"))).isEqualTo(toBundled);
  }

  private static void awaitInfo(ServerProcess node, Map<String, String> fields) {
    until(
        node.name() + " reports " + fields,
        () -> {
          assertThat(node.isAlive()).as(node.output()).isTrue();
          return Query.info(node.port).entrySet().containsAll(fields.entrySet());
        });
  }
}
