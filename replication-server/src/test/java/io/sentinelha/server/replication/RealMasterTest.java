package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bundled replica keeps the same data as its redis-server master. */
@NeedsRedis
final class RealMasterTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "yes, disabled",
    "yes, swapdb",
    "yes, on-empty-db",
    "no, disabled",
    "no, swapdb",
  })
  void theDataAreTheSameUnderLoad(String diskless, String how) throws Exception {
    try (ReplicationTestNode master =
            ReplicationTestNode.real(folder.resolve("real"), "--repl-diskless-sync", diskless);
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--repl-diskless-load", how)) {
      try (MixedWrites load = new MixedWrites(master.port())) {
        load.more(3000);
        replica.follow(master).linked();
        load.more(3000);
      }
      assertSame(master, replica);
      assertThat(master.info("sync_full")).isEqualTo("1");
    }
  }

  @Test
  void brokenLinkResyncsPartially() throws Exception {
    try (ReplicationTestNode master =
            ReplicationTestNode.real(folder.resolve("real"), "--repl-backlog-size", "100mb");
        ReplicationTestNode replica = ReplicationTestNode.bundled(folder.resolve("ours"))) {
      try (MixedWrites load = new MixedWrites(master.port())) {
        load.more(500);
        replica.follow(master).linked();
        for (int i = 0; i < 5; i++) {
          load.more(500);
          boolean atMaster = i % 2 == 0;
          String cut = atMaster ? master.line("CLIENT KILL TYPE replica") : "";
          String other = atMaster ? "" : replica.line("CLIENT KILL TYPE master");
          assertThat(cut + other).isEqualTo(":1\r\n");
          long partial = i + 1L;
          ReplicationTestNode.until(() -> master.number("sync_partial_ok") == partial);
          replica.linked();
        }
      }
      assertSame(master, replica);
      assertThat(master.info("sync_full")).isEqualTo("1");
    }
  }

  @Test
  void whatTheBacklogDoesNotHaveAnyMoreComesWithAFullSync() throws Exception {
    try (ReplicationTestNode master =
            ReplicationTestNode.real(folder.resolve("real"), "--repl-backlog-size", "16kb");
        ReplicationTestNode replica = ReplicationTestNode.bundled(folder.resolve("ours"))) {
      master.line("SET k v");
      replica.follow(master).caughtUpWith(master);
      replica.line("REPLICATION FENCE 1");
      for (int i = 0; i < 100; i++) {
        master.call("SET", "k" + i, "v".repeat(1000));
      }
      replica.follow(master);
      assertSame(master, replica);
      assertThat(master.info("sync_full")).isEqualTo("2");
    }
  }

  @Test
  void fullSyncRewritesTheAof() throws Exception {
    Path files = folder.resolve("ours");
    String digest;
    try (ReplicationTestNode master = ReplicationTestNode.real(folder.resolve("real"))) {
      try (ReplicationTestNode replica =
          ReplicationTestNode.bundled(files, "--appendonly", "yes")) {
        replica.line("SET old 1");
        master.line("SET k v");
        replica.follow(master).caughtUpWith(master);
        ReplicationTestNode.until(() ->
            replica.info("aof_rewrite_in_progress").equals("0")
                && replica.info("aof_rewrite_scheduled").equals("0"));
        master.line("SET after 1");
        assertSame(master, replica);
      }
      digest = master.digest();
    }
    try (ReplicationTestNode again = ReplicationTestNode.bundled(files, "--appendonly", "yes")) {
      ReplicationTestNode.until(() -> again.info("loading").equals("0"));
      assertThat(again.digest()).isEqualTo(digest);
    }
  }

  @Test
  void aMasterThatAsksForAPasswordGetsIt() throws Exception {
    try (ReplicationTestNode master = ReplicationTestNode.real(folder.resolve("real"));
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(folder.resolve("ours"), "--masterauth", "secret")) {
      master.line("SET k v");
      master.line("CONFIG SET requirepass secret");
      replica.follow(master).linked();
      ReplicationTestNode.until(() -> replica.line("GET k").equals("$1\r\nv\r\n"));
    }
  }

  static void assertSame(ReplicationTestNode master, ReplicationTestNode replica) throws Exception {
    replica.caughtUpWith(master);
    ReplicationTestNode.until(
        () -> replica.info("slave_repl_offset").equals(master.info("master_repl_offset")));
    // Expired keys that are not yet deleted would make the digests differ.
    ReplicationTestNode.until(() -> replica.digest().equals(master.digest()));
    assertThat(replica.info("unexpected_error_replies")).isEqualTo("0");
  }
}
