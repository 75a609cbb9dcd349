package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.unpauseDuringFailover;
import static io.sentinelha.cli.SupervisedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backs up and restores every kind of data on each kind of server, also through a failover. */
final class BackupRestoreTest {

  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('answer', function() return 42 end)";

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(ServerBinary.class)
  @NeedsRedis
  void stockServersGetEverythingBack(ServerBinary binary) throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(folder, Optional.of(binary))) {
      if (binary == ServerBinary.REDIS_8) {
        group
            .master()
            .run("ARSET array 5 short 7 1.5 a-text-that-is-not-inlined", "ARINSERT log 1");
        group.master().run("VADD vectors VALUES 2 1 2 e", "XADD once IDMP producer 1 * f v");
        assertThat(group.master().run("EXISTS array log vectors once")).isEqualTo("4");
      }
      backUpAndRestore(group, binary != ServerBinary.REDIS);
    }
  }

  @Test
  @Slow
  void aLosslessGroupGetsEverythingBack() throws Exception {
    List<String> level = List.of("sentinel write-safety m lossless");
    List<String> lines = List.of("appendonly yes", "hand-over-on-shutdown no");
    try (SupervisedGroup group =
        SupervisedGroup.start(folder, Optional.empty(), lines, 1, level, List.of())) {
      until(() -> "1".equals(group.master().info().get("replication_leading")));
      group.awaitReplication();
      until(() -> group.master().run("SET ready 1").equals("OK"));
      backUpAndRestore(group, true);
    }
  }

  private void backUpAndRestore(SupervisedGroup group, boolean hasFieldExpiry) throws Exception {
    Daemon master = group.master();
    fill(master, hasFieldExpiry);
    List<String> before = contents(master);
    String file = folder.resolve("backup.rdb").toString();

    CliResult backup = group.cli("backup", file);
    assertThat(backup.status()).as(backup.err()).isZero();
    assertThat(backup.out()).contains(" keys").doesNotContain(master.address());

    master.run("SET text changed", "SET newer 1", "DEL stream", "FUNCTION FLUSH");
    CliResult restore = group.cli("restore", file, "--replace", "--yes");
    assertThat(restore.status()).as(restore.err()).isZero();
    for (Daemon server : group.servers) {
      assertThat(contents(server)).isEqualTo(before);
    }

    // A replica that applies nothing holds the restore at its first batch.
    master.run("FLUSHALL", "FUNCTION FLUSH");
    group.awaitReplication();
    Daemon held = group.replica();
    held.run("CLIENT PAUSE 100000 WRITE");
    var interrupted = CompletableFuture.supplyAsync(() -> group.cli("restore", file));
    until(() -> !master.run("DBSIZE").equals("0"));
    master.stop();
    unpauseDuringFailover(held);

    CliResult resumed = interrupted.get();
    assertThat(resumed.status()).as(resumed.err()).isEqualTo(6);
    assertThat(resumed.out()).isEqualTo(restore.out());
    assertThat(resumed.err())
        .contains("waiting for a master", master.address() + " could not be reached");
    group.awaitReplication();
    for (Daemon server : group.running()) {
      assertThat(contents(server)).isEqualTo(before);
    }
  }

  private static void fill(Daemon master, boolean hasFieldExpiry) throws IOException {
    master.run(
        "SET text " + "compressible".repeat(20),
        "SET number 12345",
        "SET expiring 1 PXAT 99999999999999",
        "SETBIT bits 100 1",
        "PFADD counter a b c",
        "GEOADD places 13.4 52.5 berlin",
        "RPUSH list a 1 b",
        "SADD integers 1 2 3",
        "SADD set a b",
        "ZADD scores 1.5 a -inf b",
        "HSET hash f 1 g 2",
        "XADD stream 1-1 f v",
        "XADD stream 2-1 f w",
        "XGROUP CREATE stream workers 0",
        "XREADGROUP GROUP workers alice COUNT 1 STREAMS stream >",
        "XGROUP CREATE idle workers $ MKSTREAM",
        "SELECT 3",
        "SET text other",
        "SELECT 15",
        "RPUSH last x");
    try (RespClient client = master.connect()) {
      client.call("FUNCTION", "LOAD", LIBRARY);
      client.call(
          "EVAL",
          """
          for i = 1, 600 do
            redis.call('RPUSH', 'long-list', i .. string.rep('x', 40))
            redis.call('SADD', 'large-set', 'm' .. i)
            redis.call('ZADD', 'large-scores', i / 3, 'm' .. i)
            redis.call('HSET', 'large-hash', 'f' .. i, i)
          end
          redis.call('SET', '\\255\\0\\r\\n', 'binary key')
          """,
          "0");
    }
    if (hasFieldExpiry) {
      assertThat(master.run("HPEXPIREAT hash 9999999999999 FIELDS 1 f")).isEqualTo("1");
      assertThat(master.run("HPEXPIREAT large-hash 9999999999999 FIELDS 1 f7")).isEqualTo("1");
    }
  }

  /** The digest, and what it omits. */
  private static List<String> contents(Daemon server) throws IOException {
    String digest = server.run("DEBUG DIGEST");
    assertThat(digest).matches("\\p{XDigit}{40}");
    return List.of(
        digest,
        server.run("PEXPIRETIME expiring"),
        server.run("HPEXPIRETIME hash FIELDS 2 f g"),
        server.run("HPEXPIRETIME large-hash FIELDS 2 f7 f8"),
        server.run("XPENDING stream workers"),
        server.run("FUNCTION LIST WITHCODE"));
  }
}
