package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores while one replica differs from the other nodes. */
@NeedsRedis
final class MixedGroupBackupTest {

  @TempDir private Path folder;

  @Test
  void anUpgradedReplicaDoesNotPushOutTheBackupsThatTheGroupCanLoad() throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS))) {
      group.master().run("SET key 1");
      Daemon upgraded = add(group, ServerBinary.REDIS_8, "replica-priority 0");
      Path series = Files.createDirectory(folder.resolve("series"));
      Path usable = series.resolve("m-20200101-000000.rdb");

      assertThat(group.cli("backup", "" + usable).out())
          .contains("1 key")
          .doesNotContain(upgraded.address());
      byte[] content = Files.readAllBytes(usable);

      CliResult next =
          group.cli("backup", "" + series, "--keep", "1", "--from", upgraded.address());
      assertThat(next.status()).isZero();
      assertThat(next.err()).contains("cannot be restored yet", "add --from", "kept " + usable);

      group.cli("backup", "" + usable, "--yes", "--from", upgraded.address());
      assertThat(Path.of(usable + ".previous")).hasBinaryContent(content);
    }
  }

  @Test
  void aReplicaThatWouldSkipTheFlushIsFoundFirst() throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS))) {
      group.master().run("SET key 1");
      String file = folder.resolve("backup.rdb").toString();
      group.cli("backup", file);
      Daemon hardened = add(group, ServerBinary.REDIS, "rename-command FLUSHALL \"\"");

      assertThat(group.cli("restore", file, "--replace", "--yes").err())
          .contains("nothing was changed", "needs FLUSHALL on " + hardened.address());
    }
  }

  @Test
  void aReplicaThatSyncsAStandbyIsShownAndSpared() throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS))) {
      group.master().run("SET key 1");
      Daemon busy = add(group, ServerBinary.REDIS, "replica-priority 0");
      busy.run("CONFIG SET repl-diskless-sync yes repl-diskless-sync-delay 3600");
      try (RespClient link =
          new RespClient(Endpoint.parse(busy.address()).orElseThrow().port(), 60_000)) {
        link.call("REPLCONF", "listening-port", "-1", "capa", "eof");
        link.send("PSYNC", "?", "-1");
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() ->
                group.cli("status").out().contains("receives a snapshot from " + busy.address()));

        assertThat(group.cli("backup", "" + folder.resolve("backup.rdb")).out())
            .contains("1 key")
            .doesNotContain(busy.address());
      }
    }
  }

  private static Daemon add(SupervisedGroup group, ServerBinary binary, String line)
      throws Exception {
    group.serverProgram = Daemon.stock(binary);
    Daemon server = group.newServer().with(line).start();
    group.awaitReplication();
    group.awaitDiscovery();
    return server;
  }
}
