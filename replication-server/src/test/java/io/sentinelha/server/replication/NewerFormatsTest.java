package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.HashWorkload.state;
import static io.sentinelha.server.replication.ReplicationTestNode.bundled;
import static io.sentinelha.server.replication.ReplicationTestNode.real;
import static io.sentinelha.server.replication.ReplicationTestNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exchanges files, payloads and replication streams with Redis 8 and Valkey 9. */
@NeedsRedis
final class NewerFormatsTest {

  private static final String OK = "+OK\r\n";
  private static final String LIBRARY =
      "#!lua name=l\nredis.register_function('f', function() return 7 end)";

  @TempDir private Path directory;
  private final HashWorkload workload = new HashWorkload();

  @ParameterizedTest
  @CsvSource({
    "REDIS_8, redis, no, yes",
    "REDIS_8, redis, yes, yes",
    "REDIS_8, redis, yes, no",
    "VALKEY_9, valkey, no, yes",
    "VALKEY_9, valkey, yes, yes",
    "VALKEY_9, redis, yes, no"
  })
  void filesLoadInBothDirections(ServerBinary binary, String dialect, String aof, String preamble)
      throws Exception {
    String[] options = {"--appendonly", aof, "--aof-use-rdb-preamble", preamble};
    String expected;
    try (var server = real(binary, directory, options)) {
      expected = writeFiles(server);
    }
    try (var server = bundled(directory, options)) {
      assertThat(state(server)).isEqualTo(expected);
      server.call("CONFIG", "SET", "rdb-dialect", dialect);
      expected = writeFiles(server);
    }
    try (var server = real(binary, directory, options)) {
      assertThat(state(server)).isEqualTo(expected);
    }
  }

  private String writeFiles(ReplicationTestNode server) throws IOException {
    server.line("CONFIG SET appendfsync no"); // Otherwise a slow disk could postpone a write.
    workload.run(server);
    assertThat(server.line("BGREWRITEAOF")).contains("started");
    workload.run(server);
    until(() -> server.info("aof_rewrite_in_progress").equals("0"));
    assertThat(server.line("SAVE")).isEqualTo(OK);
    return state(server);
  }

  @Test
  void redis70LoadsTheDumpOnceNoFieldExpires() throws Exception {
    String digest;
    try (var server = bundled(directory, "--rdb-dialect", "valkey")) {
      server.line("HSETEX h EX 9000 FIELDS 1 f v");
      server.line("HPERSIST h FIELDS 1 f");
      server.line("SETRANGE compressed-in-pieces 1048576 x");
      server.call("RPUSH", "list", "x".repeat(300_000));
      server.line("SAVE");
      digest = server.digest();
    }
    try (var server = real(directory)) {
      assertThat(server.digest()).isEqualTo(digest);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"REDIS_8", "VALKEY_9"})
  void aBundledReplicaFollowsExpiringFields(ServerBinary binary) throws Exception {
    try (var master = real(binary, directory.resolve("master"));
        var replica = bundled(directory)) {
      workload.run(master);
      assertReplicated(master, replica.follow(master));
      assertStreamIsApplied(master, replica);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void redisAndValkeyReplicateFromOneBundledMaster(String diskless) throws Exception {
    try (var master =
            bundled(directory, "--repl-diskless-sync", diskless, "--rdb-key-save-delay", "30000");
        var redis = real(ServerBinary.REDIS_8, directory.resolve("redis"));
        var valkey = real(ServerBinary.VALKEY_9, directory.resolve("valkey"))) {
      workload.run(master);
      if (diskless.equals("yes")) {
        master.line("BGSAVE"); // Both replicas then wait for the same snapshot.
      }
      assertReplicated(master, redis.follow(master), valkey.follow(master));
      assertStreamIsApplied(master, redis, valkey);

      master.line("CONFIG SET sync-replicas 2 sync-replicas-timeout 600000");
      master.call("FUNCTION", "LOAD", LIBRARY);
      String expected = state(master);
      for (var source : List.of(redis, valkey)) {
        for (String key : List.of("small", "large")) {
          assertThat(master.call("RESTORE", key, "0", payload(source, "DUMP " + key), "REPLACE"))
              .isEqualTo(OK);
        }
        assertThat(master.call("FUNCTION", "RESTORE", payload(source, "FUNCTION DUMP"), "FLUSH"))
            .isEqualTo(OK);
      }
      assertThat(state(master)).isEqualTo(expected);
      assertReplicated(master, redis, valkey);
    }
  }

  private void assertStreamIsApplied(ReplicationTestNode master, ReplicationTestNode... replicas)
      throws IOException {
    for (int round = 0; round < 3; round++) {
      workload.run(master);
      master.line("HSETEX brief PX 1 FIELDS 1 f v");
      until(() -> master.line("EXISTS brief").equals(":0\r\n"));
      assertReplicated(master, replicas);
    }
    assertThat(master.number("sync_full")).isEqualTo(replicas.length);
  }

  private static void assertReplicated(ReplicationTestNode master, ReplicationTestNode... replicas)
      throws IOException {
    for (var replica : replicas) {
      replica.caughtUpWith(master);
      assertThat(state(replica)).isEqualTo(state(master));
      assertThat(replica.number("unexpected_error_replies")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"REDIS_8, redis", "VALKEY_9, valkey"})
  void migrateKeepsExpiryTimes(ServerBinary binary, String dialect) throws Exception {
    try (var source = bundled(directory, "--rdb-dialect", dialect);
        var target = real(binary, directory.resolve("target"))) {
      source.line("HSETEX h0 EX 9000 FIELDS 1 a v");
      assertThat(source.line("MIGRATE 127.0.0.1 " + target.port() + " h0 0 20000 COPY"))
          .isEqualTo(OK);
      assertThat(state(target)).isEqualTo(state(source));
    }
  }

  @Test
  void aStreamKeepsItsIdempotentAndReleasedEntries() throws Exception {
    try (var redis = real(ServerBinary.REDIS_8, directory.resolve("redis"));
        var server = bundled(directory)) {
      for (String command :
          List.of(
              "XADD x 1-1 a 1",
              "XADD x IDMP p i * a 2",
              "XGROUP CREATE x g 0",
              "XREADGROUP GROUP g c STREAMS x >",
              "XNACK x g FAIL IDS 1 1-1")) {
        assertThat(redis.line(command)).doesNotStartWith("-");
      }
      assertThat(server.call("RESTORE", "x", "0", payload(redis, "DUMP x"))).isEqualTo(OK);
      for (String command : List.of("XRANGE x - +", "XAUTOCLAIM x g d 9000000 0", "XPENDING x g")) {
        assertThat(server.line(command)).contains("1-1").isEqualTo(redis.line(command));
      }
    }
  }

  private static String payload(ReplicationTestNode server, String command) throws IOException {
    String reply = server.line(command);
    return reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
  }
}
