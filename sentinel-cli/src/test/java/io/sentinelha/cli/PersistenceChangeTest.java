package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No node may save appendonly before it has the file: it would restart empty. */
@NeedsRedis
final class PersistenceChangeTest {

  private static final String ON = "appendonly yes";

  private SupervisedGroup group;
  private Daemon master;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS));
    master = group.master();
    master.run("SET key value");
    group.awaitReplication();
  }

  @AfterEach
  void stop() {
    group.close();
  }

  @Test
  void oneReplicaWritesItsFileWhileTheOthersWaitAndLoseTheirIdleConnections() throws Exception {
    List<Daemon> replicas = group.servers.subList(1, 3);
    for (Daemon replica : replicas) { // Only the cron notices that a rewrite has ended.
      assertThat(replica.run("DEBUG PAUSE-CRON 1")).isEqualTo("OK");
    }

    CompletableFuture<CliResult> running =
        CompletableFuture.supplyAsync(
            () -> group.cli("set-server", "appendonly", "yes"), task -> new Thread(task).start());
    until(() -> group.onAll("CONFIG GET appendonly").contains(ON));

    assertThat(group.onAll("CONFIG GET appendonly"))
        .containsOnlyOnce(ON)
        .startsWith("appendonly no");
    for (Daemon server : group.servers) {
      assertThat(server.file).content().doesNotContain(ON);
    }
    master.run("CLIENT KILL TYPE normal");
    group.onAll("DEBUG PAUSE-CRON 0");
    CliResult result = running.join();
    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.err()).contains("included file", "sentinel check-config");

    group.close();
    for (Daemon server : List.of(replicas.get(0), replicas.get(1), master)) {
      assertThat(server.file).content().contains(ON);
      server.start();
      until(() -> server.run("PING").equals("PONG"));
      assertThat(server.run("GET key")).isEqualTo("value");
    }
  }

  @Test
  void aRestrictedOperatorTurnsTheFileOnAndOffAndOnlyTheChangeTakesASnapshot() throws Exception {
    for (Daemon server : group.servers) {
      server.run("ACL SETUSER default -acl");
    }
    assertThat(group.cli("set-server", "save", "3600", "1").status()).isZero();

    CliResult on = group.cli("set-server", "appendonly", "yes");
    assertThat(on.status()).as(on.toString()).isZero();
    assertThat(on.err()).contains("not checked, because " + master.address());

    long before = snapshots();
    for (int run = 0; run < 2; run++) {
      CliResult off = group.cli("set-server", "appendonly", "no", "--yes");
      assertThat(off.status()).as(off.toString()).isZero();
      assertThat(snapshots()).isEqualTo(before + 1);
    }
  }

  private long snapshots() throws IOException {
    return Long.parseLong(
        master.run("INFO persistence").replaceAll("(?s).*rdb_saves:(\\d+).*", "$1"));
  }

  @Test
  void aRewriteThatFailsIsTakenBackAndIsNeverSaved() throws Exception {
    Files.createDirectories(
        master.file.resolveSibling("appendonlydir/appendonly.aof.1.base.rdb/blocker"));

    CliResult result = group.cli("set-server", "appendonly", "yes");

    assertThat(result.err())
        .contains("nothing was changed: " + master.address(), "cannot write its append-only file");
    assertThat(group.onAll("CONFIG GET appendonly")).containsOnly("appendonly no");

    master.run("CONFIG SET " + ON); // As an interrupted run leaves it.
    until(() -> group.cli("status").out().contains("cannot write its first append-only file"));
    CliResult other = group.cli("set-server", "slowlog-max-len", "5");

    assertThat(other.status()).isEqualTo(6);
    assertThat(other.out()).contains("unsaved");
    for (Daemon server : group.servers) {
      assertThat(server.file).content().doesNotContain(ON);
    }
  }
}
