package io.sentinelha.server.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The AOF records the replication ID and offset, which allows a partial resync after a kill. */
final class AofReplicationPositionTest {

  private static final String NOWHERE = "1";

  /** A delay per key, in microseconds, that keeps a rewrite running. */
  private static final String SLOW = "60000000";

  @TempDir private Path folder;
  private int copies;

  private ReplicationTestNode server(Path files, String... more) throws Exception {
    List<String> usual = List.of("--appendonly", "yes", "--appendfsync", "always");
    return ReplicationTestNode.bundled(
        files, Stream.concat(usual.stream(), Stream.of(more)).toArray(String[]::new));
  }

  /** Copies the files as a kill at this moment would leave them. */
  private Path remains(Path files) throws IOException {
    Path copy = folder.resolve("copy" + ++copies);
    Files.createDirectories(copy.resolve("appendonlydir"));
    for (Path file : appended(files)) {
      Files.copy(file, copy.resolve("appendonlydir").resolve(file.getFileName()));
    }
    return copy;
  }

  private static List<Path> appended(Path files) throws IOException {
    try (Stream<Path> all = Files.list(files.resolve("appendonlydir"))) {
      return all.toList();
    }
  }

  private static Path increment(Path files) throws IOException {
    return appended(files).stream()
        .filter(file -> file.toString().endsWith(".incr.aof"))
        .reduce((one, other) -> other)
        .orElseThrow();
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, ISO_8859_1);
  }

  /** Writes to several databases, with transactions and keys that expire. */
  private static void write(ReplicationTestNode master) throws IOException {
    for (int i = 0; i < 50; i++) {
      master.line("INCR n");
      master.line("SET soon" + i + " x PX 1");
      master.line("MULTI");
      master.line("LPUSH l " + i);
      master.line("SELECT 3");
      master.line("INCR n");
      master.line("SELECT 0");
      master.line("EXEC");
    }
    // A later expiry would be written after the files are copied.
    ReplicationTestNode.until(() -> master.info("db0").contains("expires=0"));
  }

  /** Each server removes expired keys at a different time. */
  private static void hasTheSame(ReplicationTestNode one, ReplicationTestNode other) {
    ReplicationTestNode.until(() -> one.digest().equals(other.digest()));
  }

  @Test
  void killedReplicaResyncsPartially() throws Exception {
    Path files = folder.resolve("replica");
    try (ReplicationTestNode master = ReplicationTestNode.bundled(folder.resolve("master"));
        ReplicationTestNode replica = server(files)) {
      replica.follow(master).linked();
      awaitRewrite(replica);
      write(master);
      replica.caughtUpWith(master);
      Path remains = remains(files);
      String id = master.info("master_replid");
      write(master);
      try (ReplicationTestNode again = server(remains, "--replicaof", "127.0.0.1 " + NOWHERE)) {
        ReplicationTestNode.until(() -> again.info("loading").equals("0"));
        assertThat(again.info("master_replid")).isEqualTo(id);
        assertThat(again.number("slave_repl_offset"))
            .isPositive()
            .isLessThanOrEqualTo(master.number("master_repl_offset"));
        again.follow(master).caughtUpWith(master);
        assertThat(master.info("sync_partial_ok")).isEqualTo("1");
        hasTheSame(again, master);
      }
    }
  }

  @Test
  void replicasResyncPartiallyWithARestartedMaster() throws Exception {
    Path files = folder.resolve("master");
    try (ReplicationTestNode replica = ReplicationTestNode.bundled(folder.resolve("replica"))) {
      Path remains;
      try (ReplicationTestNode master = server(files)) {
        replica.follow(master).linked();
        awaitRewrite(replica);
        write(master);
        replica.caughtUpWith(master);
        remains = remains(files);
      }
      try (ReplicationTestNode again = server(remains)) {
        ReplicationTestNode.until(() -> again.info("loading").equals("0"));
        replica.follow(again).linked();
        write(again);
        replica.caughtUpWith(again);
        assertThat(again.info("sync_partial_ok")).isEqualTo("1");
        hasTheSame(replica, again);
      }
    }
  }

  @Test
  void lostLastMarkForcesAFullSync() throws Exception {
    Path files = folder.resolve("replica");
    try (ReplicationTestNode master = ReplicationTestNode.bundled(folder.resolve("master"));
        ReplicationTestNode replica = server(files)) {
      replica.follow(master).linked();
      awaitRewrite(replica);
      write(master);
      replica.caughtUpWith(master);
      Path remains = remains(files);
      Path increment = increment(remains);
      String written = text(increment);
      Files.writeString(increment, written.substring(0, written.lastIndexOf('#')), ISO_8859_1);
      try (ReplicationTestNode between = server(remains, "--replicaof", "127.0.0.1 " + NOWHERE)) {
        ReplicationTestNode.until(
            () -> between.info("loading").equals("0")); // A start must not make it exact.
      }
      try (ReplicationTestNode again = server(remains, "--replicaof", "127.0.0.1 " + NOWHERE)) {
        ReplicationTestNode.until(() -> again.info("loading").equals("0"));
        assertThat(again.info("master_replid")).isEqualTo(master.info("master_replid"));
        assertThat(again.number("slave_repl_offset")).isPositive();
        again.follow(master).caughtUpWith(master);
        assertThat(master.info("sync_full")).isEqualTo("2");
        hasTheSame(again, master);
      }
    }
  }

  @Test
  void aReplicaKilledBeforeItHasWrittenAFullSyncAsksForEverything() throws Exception {
    Path files = folder.resolve("replica");
    try (ReplicationTestNode master = ReplicationTestNode.bundled(folder.resolve("master"));
        ReplicationTestNode replica = server(files, "--rdb-key-save-delay", SLOW)) {
      replica.line("SET old 1");
      write(master);
      replica.follow(master).linked();
      assertThat(replica.number("aof_rewrite_in_progress")).isOne();
      try (ReplicationTestNode again =
          server(remains(files), "--replicaof", "127.0.0.1 " + NOWHERE)) {
        ReplicationTestNode.until(() -> again.info("loading").equals("0"));
        assertThat(again.info("master_replid")).isNotEqualTo(master.info("master_replid"));
        again.follow(master).caughtUpWith(master);
        hasTheSame(again, master);
      }
    }
  }

  @Test
  void aofEnabledDuringARewriteKeepsInterimWrites() throws Exception {
    Path files = folder.resolve("master");
    try (ReplicationTestNode master =
        ReplicationTestNode.bundled(files, "--rdb-key-save-delay", SLOW)) {
      master.line("MSET a 1 b 1");
      master.line("BGREWRITEAOF");
      master.line("SET between 1");
      master.line("CONFIG SET rdb-key-save-delay 0 appendonly yes");
      ReplicationTestNode.until(() -> master.number("aof_rewrites") > 0);

      assertThat(master.number("aof_rewrites")).as("the first base has all").isOne();
      assertThat(master.number("aof_rewrite_scheduled")).isZero();
      try (ReplicationTestNode again = server(remains(files))) {
        ReplicationTestNode.until(() -> again.info("loading").equals("0"));
        hasTheSame(again, master);
      }
    }
  }

  @Test
  void synchronousReplicaAcknowledgesOnlyWhatItsAofHas() throws Exception {
    Path files = folder.resolve("replica");
    try (ReplicationTestNode master = ReplicationTestNode.bundled(folder.resolve("master"));
        ReplicationTestNode replica =
            server(files, "--sync-replicas", "1", "--rdb-key-save-delay", SLOW)) {
      master.line("MSET a 1 b 1");
      replica.follow(master).linked();
      master.line("SET during 1");
      ReplicationTestNode.until(() -> replica.line("EXISTS during").equals(":1\r\n"));
      assertThat(master.line("WAIT 1 300")).isEqualTo(":0\r\n");

      replica.line("CONFIG SET appendonly no rdb-key-save-delay 0");
      replica.line("CONFIG SET appendonly yes");
      awaitRewrite(replica);
      master.line("SET confirmed 1");
      assertThat(master.line("WAIT 1 0")).isEqualTo(":1\r\n");
      assertThat(text(increment(files))).contains("confirmed");
    }
  }

  @Test
  void messagesAreNotDeliveredAgainFromTheFile() throws Exception {
    try (ReplicationTestNode master = server(folder);
        RawClient listener = new RawClient(master.port())) {
      master.line("PUBLISH news alone");
      master.call("EVAL", "redis.call('set', 'k', 1) redis.call('publish', 'news', 'old')", "0");
      listener.call("SUBSCRIBE", "news");
      master.line("DEBUG LOADAOF");

      assertThat(text(increment(folder))).doesNotContain("alone");
      assertThat(listener.call("PING")).contains("pong");
    }
  }

  @Test
  void aFileWithoutPositionsIsReadAsBefore() throws Exception {
    Path files = folder.resolve("released");
    try (ReplicationTestNode master = server(files)) {
      write(master);
      assertThat(text(increment(files))).as("nobody counts a stream").doesNotContain("#");
      try (ReplicationTestNode again = server(remains(files))) {
        ReplicationTestNode.until(() -> again.info("loading").equals("0"));
        hasTheSame(again, master);
      }
    }
  }

  @Test
  @NeedsRedis
  void redisIgnoresThePositionMarks() throws Exception {
    Path files = folder.resolve("master");
    try (ReplicationTestNode master =
        server(
            files,
            "--sync-replicas 1 --sync-replicas-timeout 1 --on-exec-failure error".split(" "))) {
      write(master);
      assertThat(text(increment(files))).contains("#REPL:");
      try (ReplicationTestNode real =
          ReplicationTestNode.real(remains(files), "--appendonly", "yes")) {
        ReplicationTestNode.until(() -> real.info("loading").equals("0"));
        hasTheSame(real, master);
      }
    }
  }

  /** A full sync is followed by a rewrite, during which the files cannot be copied. */
  private static void awaitRewrite(ReplicationTestNode replica) {
    ReplicationTestNode.until(() ->
        replica.number("aof_rewrite_scheduled") == 0
            && replica.number("aof_rewrite_in_progress") == 0);
  }
}
