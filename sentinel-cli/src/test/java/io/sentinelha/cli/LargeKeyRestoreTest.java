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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores keys that are larger than the replicas' buffers, which makes them count as large. */
final class LargeKeyRestoreTest {

  private static final String TEMPORARY = "list:sentinel-restore";

  private static final String COLLECTIONS =
      """
      for i = 1, 6000 do
        local text = redis.sha1hex(i)
        redis.call('RPUSH', 'list', text, i)
        redis.call('SADD', 'set', text)
        redis.call('ZADD', 'scores', i / 3, text)
        redis.call('HSET', 'hash', text, i)
        redis.call('APPEND', 'noise', text .. redis.sha1hex(text))
        redis.call('APPEND', 'text', string.rep('repeated ' .. i % 7, 9))
        redis.call('XADD', 'stream', i .. '-1', 'f', text, i % 3, i)
      end
      for i = 1, 21000 do redis.call('XADD', 'unacknowledged', i .. '-1', 'f', i) end
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(ServerBinary.class)
  @NeedsRedis
  void stockServersGetEveryTypeInParts(ServerBinary binary) throws Exception {
    restoreEveryType(Optional.of(binary));
  }

  @Test
  @Slow
  void bundledServersGetEveryTypeInParts() throws Exception {
    restoreEveryType(Optional.empty());
  }

  private void restoreEveryType(Optional<ServerBinary> binary) throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(folder, binary)) {
      Daemon master = group.master();
      fill(master);
      // Only some servers have these commands.
      master.run(
          "HPEXPIREAT hash 9999999999999 FIELDS 1 356a192b7913b04c54574d18c28d46e6395428ab",
          "XNACK unacknowledged workers FAIL IDS 2 9-1 7-1",
          "XNACK stream workers FAIL IDS 1 3-1");
      List<String> before = contents(master);
      String file = backUp(group);
      String fullSyncs = master.info().get("sync_full");

      CliResult result = group.cli("restore", file, "--replace", "--yes");

      assertThat(result.status()).as(result.err()).isZero();
      assertThat(master.run("INFO commandstats")).contains("cmdstat_rename:calls=8,");
      assertThat(master.info()).containsEntry("sync_full", fullSyncs);
      for (Daemon server : group.servers) {
        assertThat(contents(server)).as(server.address()).containsExactlyElementsOf(before);
      }
    }
  }

  @Test
  @NeedsRedis
  void clientsSeeTheWholeKeyOrNoneOfIt() throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS))) {
      Daemon master = group.master();
      Daemon held = group.replica();
      fill(master);
      String whole = master.run("LRANGE list 0 -1");
      String file = backUp(group);
      master.run("DEL list", "RPUSH list newer");

      assertThat(group.cli("restore", file, "--match", "list").out()).contains("kept 1 key");

      CompletableFuture<CliResult> disturbed = restoreUntilHeld(group, held, file);
      assertThat(master.run("LRANGE list 0 -1")).isEqualTo("newer");
      assertThat(Long.parseLong(master.run("TTL " + TEMPORARY))).isPositive();
      master.run("DEL " + TEMPORARY);
      held.run("CLIENT UNPAUSE");
      assertThat(disturbed.get().err()).contains("temporary copy of \"list\" was evicted");
      assertThat(master.run("KEYS list*")).isEqualTo("list");
      assertThat(master.run("LRANGE list 0 -1")).isEqualTo("newer");

      CompletableFuture<CliResult> failedOver = restoreUntilHeld(group, held, file);
      master.stop();
      unpauseDuringFailover(held);
      assertThat(failedOver.get().out()).contains("restored 1 key");
      group.awaitReplication();
      assertThat(group.onAll("KEYS list*")).containsOnly("list");
      assertThat(group.onAll("LRANGE list 0 -1")).containsOnly(whole);
    }
  }

  /** A replica that applies nothing holds the restore at each part. */
  private static CompletableFuture<CliResult> restoreUntilHeld(
      SupervisedGroup group, Daemon held, String file) throws IOException {
    Daemon master = group.master();
    held.run("CLIENT PAUSE 100000 WRITE");
    CompletableFuture<CliResult> result =
        CompletableFuture.supplyAsync(
            () -> group.cli("restore", file, "--match", "list", "--replace", "--yes"));
    until(() -> master.run("EXISTS " + TEMPORARY).equals("1"));
    return result;
  }

  @Test
  @NeedsRedis
  void aUserWhoMayNotBuildKeysStillRestoresModestKeysWhole() throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(folder, Optional.of(ServerBinary.REDIS))) {
      Daemon master = group.master();
      fill(master);
      String file = backUp(group);
      master.run("DEL list", "ACL SETUSER default -rpush");

      CliResult result = group.cli("restore", file, "--match", "list");

      assertThat(result.status()).as(result.err()).isZero();
      assertThat(group.onAll("LLEN list")).containsOnly("12000");
    }
  }

  private String backUp(SupervisedGroup group) throws IOException {
    String file = folder.resolve("backup.rdb").toString();
    // A replica of Redis 7.0 does not know how many entries a consumer group has read.
    assertThat(group.cli("backup", file, "--from", group.master().address()).status()).isZero();
    group.awaitReplication();
    for (Daemon server : group.servers) {
      try (RespClient client = server.connect()) {
        client.call(
            "CONFIG", "SET", "repl-backlog-size", "16384"); // It raises the limit otherwise.
        client.call("CONFIG", "SET", "client-output-buffer-limit", "replica 1mb 0 0");
      }
    }
    return file;
  }

  private static void fill(Daemon master) throws IOException {
    try (RespClient client = master.connect()) {
      assertThat(RespClient.text(client.call("EVAL", COLLECTIONS, "0"))).isEmpty();
    }
    master.run(
        "ZADD scores -inf lowest inf highest 1e300 huge",
        "PEXPIREAT set 99999999999999",
        "SET small 1",
        "XGROUP CREATE stream workers 0",
        "XGROUP CREATECONSUMER stream workers idle",
        "XREADGROUP GROUP workers alice COUNT 5 STREAMS stream >",
        "XDEL stream 1-1 40-1 6000-1",
        "XGROUP CREATE unacknowledged workers 0",
        "XREADGROUP GROUP workers alice COUNT 15000 STREAMS unacknowledged >",
        "XREADGROUP GROUP workers bob STREAMS unacknowledged >",
        "XCLAIM unacknowledged workers bob 0 5-1 RETRYCOUNT 4");
  }

  /** The digest, and what it omits. */
  private static List<String> contents(Daemon server) throws IOException {
    List<String> contents = new ArrayList<>();
    contents.add(server.run("DEBUG DIGEST"));
    contents.add(server.run("PEXPIRETIME set"));
    contents.add(server.run("HPEXPIRETIME hash FIELDS 1 356a192b7913b04c54574d18c28d46e6395428ab"));
    for (String stream : List.of("stream", "unacknowledged")) {
      contents.add(server.run("XPENDING " + stream + " workers"));
      contents.add(
          server
              .run("XINFO STREAM " + stream + " FULL COUNT 10")
              .replaceAll("(radix-tree-\\w+|seen-time|active-time) -?\\d+", ""));
    }
    return contents;
  }
}
