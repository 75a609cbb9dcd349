package io.sentinelha.it.bundled;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.CountingClient;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Restarts the servers of a group as the manual says, with {@code sentinel wait} as the only pause
 * between the steps. Each returns by a full sync and a slow rewrite of its append-only file, and a
 * client of the proxy must notice nothing.
 */
final class RollingRestartTest {

  /** Longer than any restart, so a change of master can only be a handover. */
  private static final int DOWN_AFTER_MILLIS = 120_000;

  private static final int END_SECONDS = 60;
  private static final int KEYS = 100;

  /** In the long form, a rewrite outlasts the guard's lag and the wait for a confirmation. */
  private static final int SAVE_MILLIS = Soak.choose(1_000, 8_000);

  private static final int MAX_LAG_SECONDS = Soak.choose(10, 5);
  private static final int BACKLOG_BYTES = 256 << 10;

  @ParameterizedTest
  @CsvSource({"BUNDLED, lossless", "REDIS, guarded"})
  void aClientOfTheProxyGetsNoError(
      DataServers servers, String level, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws IOException, InterruptedException {
    try (ProcessGroup group = start(servers, level, directory)) {
      if (servers == DataServers.BUNDLED) {
        GroupWorkload.makeLossless(group);
      }
      sentinel(group, "wait " + NAME);
      for (int key = 0; key < KEYS; key++) {
        Query.ok(group.master().port, "SET", "key:" + key, "value");
      }
      try (CountingClient client = CountingClient.at(group.startProxy().port())) {
        for (ServerProcess server : order(group)) {
          restart(group, servers, server, client);
        }
        client.awaitBatches(1);
      }
    }
  }

  private static void restart(
      ProcessGroup group, DataServers servers, ServerProcess server, CountingClient client)
      throws IOException, InterruptedException {
    ServerProcess master = group.master();
    if (servers == DataServers.REDIS && server.equals(master)) {
      sentinel(group, "prestop --timeout 60s --node 127.0.0.1:" + server.port);
    }
    assertThat(server.terminate(END_SECONDS)).as(server.output()).isZero();
    client.awaitBatches(1);
    overwriteBacklog(group);
    long fullSyncs = fullSyncs(group);
    server.restart();

    sentinel(group, "wait " + NAME);

    assertThat(Query.info(server.port))
        .containsEntry("master_link_status", "up")
        .containsEntry("aof_rewrite_in_progress", "0");
    assertThat(fullSyncs(group)).isGreaterThan(fullSyncs);
    assertThat(group.master().equals(master)).isEqualTo(!server.equals(master));
  }

  private static ProcessGroup start(DataServers servers, String level, Path directory)
      throws IOException {
    String directives =
        "--appendonly yes --shutdown-timeout %d --repl-backlog-size %d --rdb-key-save-delay %d"
            .formatted(END_SECONDS, BACKLOG_BYTES, 1_000 * SAVE_MILLIS / KEYS);
    return Product.group(DOWN_AFTER_MILLIS)
        .failoverTimeout(WAIT_MILLIS)
        .servers(servers.commands(directives.split(" ")))
        .lines(
            "sentinel write-safety %s %s".formatted(NAME, level),
            "sentinel min-replicas-to-write %s 1".formatted(NAME),
            "sentinel min-replicas-max-lag %s %d".formatted(NAME, MAX_LAG_SECONDS))
        .start(directory);
  }

  /** Replicas first, then the master. The short form leaves one replica out. */
  private static List<ServerProcess> order(ProcessGroup group) {
    return Soak.choose(Stream.of(1, 0), Stream.of(1, 2, 0)).map(group.servers()::get).toList();
  }

  private static void overwriteBacklog(ProcessGroup group) throws IOException {
    int master = group.master().port;
    for (int i = 0; i < 16; i++) {
      Query.ok(master, "SET", "filler", "x".repeat(BACKLOG_BYTES / 8));
    }
  }

  private static long fullSyncs(ProcessGroup group) throws IOException {
    Map<String, String> info = Query.info(group.master().port);
    return Long.parseLong(info.getOrDefault("sync_full", ""));
  }

  private static void sentinel(ProcessGroup group, String command) throws IOException {
    Cli.Outcome outcome = Cli.at(group.supervisors().get(0).port, command);
    assertThat(outcome.status()).as("%s: %s", command, outcome.err()).isZero();
  }
}
