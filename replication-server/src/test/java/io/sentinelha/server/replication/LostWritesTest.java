package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With sync-replicas, a master that restarts without confirmed writes confirms nothing, and its
 * replicas keep their data.
 */
@Slow
final class LostWritesTest {

  private static final String[] SYNCED = {
    "--sync-replicas", "1", "--sync-replicas-timeout", "8000", "--appendonly", "yes"
  };

  @TempDir private Path folder;
  private ReplicationTestNode master;
  private ReplicationTestNode replica;

  @BeforeEach
  void start() throws Exception {
    master = ReplicationTestNode.bundled(folder.resolve("one"), SYNCED);
    replica = ReplicationTestNode.bundled(folder.resolve("replica"), SYNCED);
    replica.follow(master).caughtUpWith(master);
    assertThat(master.line("SET k v")).isEqualTo("+OK\r\n");
  }

  @AfterEach
  void stop() throws Exception {
    replica.close();
    master.close();
  }

  private void restart(String files) throws Exception {
    int port = master.port();
    master.close();
    master = ReplicationTestNode.bundled(port, folder.resolve(files), SYNCED);
  }

  @Test
  void dataStayThoughTheMasterHasNewOnes() throws Exception {
    restart("empty");
    try (ReplicationTestNode writer =
        ReplicationTestNode.bundled(folder.resolve("fresh"), SYNCED)) {
      writer.follow(master).caughtUpWith(master);
      assertThat(master.line("SET other w")).as("a fresh replica has it").contains("UNCONFIRMED");
      ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));
      assertThat(master.line("SET other x")).contains("UNCONFIRMED");
    }
    assertThat(replica.info("master_link_status")).isEqualTo("down");
    assertThat(replica.line("GET k")).isEqualTo("$1\r\nv\r\n");
    assertThat(replica.line("GET other")).isEqualTo("$-1\r\n");
  }

  @Test
  void repeatedReplicaofOverridesTheRefusal() throws Exception {
    restart("empty");
    ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));
    master.line("SET other w");
    assertThat(replica.line("REPLICAOF 127.0.0.1 " + master.port())).isEqualTo("+OK\r\n");
    ReplicationTestNode.until(() -> master.line("SET other w").equals("+OK\r\n"));
    assertThat(replica.info("master_lost_writes")).isEmpty();
    assertThat(replica.line("GET other")).isEqualTo("$1\r\nw\r\n");
  }

  @Test
  void aMasterThatCameBackWithEverythingIsFollowed() throws Exception {
    List<String> replies = new ArrayList<>();
    restart("one");
    ReplicationTestNode.until(() -> master.info("loading").equals("0"));
    replies.add(master.line("SET k w"));
    replica.caughtUpWith(master);
    replies.add(master.line("SET k x"));
    assertThat(replies).containsExactly("+OK\r\n", "+OK\r\n");
    assertThat(replica.info("master_lost_writes")).isEmpty();
    assertThat(replica.line("GET k")).isEqualTo("$1\r\nx\r\n");
  }

  @Test
  void aReplicaThatMissedTwoRestartsHasNothingThatWasLost() throws Exception {
    String claim = replica.info("master_replid") + ":" + replica.info("master_repl_offset");
    for (int i = 0; i < 2; i++) {
      restart("one");
      ReplicationTestNode.until(() -> master.line("SET k w").equals("+OK\r\n"));
    }
    assertThat(master.line("REPLCONF history " + claim)).isEqualTo("+OK\r\n");
    assertThat(master.line("REPLCONF history " + claim + "000")).startsWith("-LOSTWRITES");
  }

  /** As in a failover: fences the other replica, then points it at the new master. */
  @ParameterizedTest
  @CsvSource({"empty, fenced", "empty, former", "heir, fenced", "heir, former"})
  void aSuccessorThatIsRestartedAtOnceMustHaveKeptEverything(String files, String who)
      throws Exception {
    ReplicationTestNode heir = ReplicationTestNode.bundled(folder.resolve("heir"), SYNCED);
    int port = heir.port();
    try (heir) {
      heir.follow(master).caughtUpWith(master);
      replica.line("REPLICATION FENCE 1");
      heir.line("REPLICAOF NO ONE");
    }
    ReplicationTestNode follower = who.equals("fenced") ? replica : master;
    follower.follow(port);

    try (ReplicationTestNode again =
        ReplicationTestNode.bundled(port, folder.resolve(files), SYNCED)) {
      if (files.equals("empty")) {
        again.line("DEBUG POPULATE 3");
        ReplicationTestNode.until(() -> follower.info("master_lost_writes").equals("1"));
        assertThat(follower.line("GET k")).isEqualTo("$1\r\nv\r\n");
        follower.follow(port);
      }
      assertThat(follower.linked().digest()).isEqualTo(again.digest());
    }
  }

  @Test
  void aFencedReplicaFollowsOneThatWasPromotedWithLess() throws Exception {
    try (ReplicationTestNode heir = ReplicationTestNode.bundled(folder.resolve("heir"), SYNCED)) {
      heir.follow(master).caughtUpWith(master);
      heir.line("REPLICAOF NO ONE");
      master.line("SET late v");
      replica.line("REPLICATION FENCE 1");

      assertThat(replica.follow(heir).linked().line("EXISTS late")).isEqualTo(":0\r\n");
    }
  }

  private void restartReplica() throws Exception {
    replica.close();
    List<String> lines = new ArrayList<>(List.of(SYNCED));
    lines.addAll(List.of("--replicaof", "127.0.0.1", Integer.toString(master.port())));
    replica = ReplicationTestNode.bundled(folder.resolve("replica"), lines.toArray(String[]::new));
  }

  @Test
  void aReplicaThatWasRestartedTooDoesNotCopyWritesThatNobodyConfirmed() throws Exception {
    replica.close();
    restart("empty");
    ReplicationTestNode.until(() -> master.info("loading").equals("0"));
    assertThat(master.line("DEBUG POPULATE 3")).isEqualTo("+OK\r\n");
    restartReplica();

    ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));
    assertThat(replica.line("GET k")).isEqualTo("$1\r\nv\r\n");
    assertThat(replica.follow(master).linked().digest()).isEqualTo(master.digest());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aReplicaThatWasRestartedTooKeepsWhatTheMastersDumpLacks(int historiesSince)
      throws Exception {
    master.line("SAVE");
    Path old = Files.createDirectory(folder.resolve("old"));
    Files.copy(folder.resolve("one/dump.rdb"), old.resolve("dump.rdb"));
    for (int i = 0; i < historiesSince; i++) {
      restart("one");
    }
    ReplicationTestNode.until(() -> master.line("SET late v").equals("+OK\r\n"));
    replica.close();
    int port = master.port();
    master.close();
    master = ReplicationTestNode.bundled(port, old, "--sync-replicas", "1");
    restartReplica();

    ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));
    assertThat(master.line("EXISTS k late")).isEqualTo(":1\r\n");
    assertThat(replica.line("EXISTS k late")).isEqualTo(":2\r\n");
  }

  @Test
  void holdsClaimIsIgnoredAfterTheFirstConfirmedWrite() throws Exception {
    assertThat(master.line("REPLCONF holds other:5:1/9.0.5")).isEqualTo("+OK\r\n");
    replica.close();
    restart("empty");
    ReplicationTestNode.until(() -> master.info("loading").equals("0"));
    assertThat(master.line("REPLCONF holds other:5:1/9.0.5")).startsWith("-LOSTWRITES");
  }

  /** The writes in between have raised its offset, and are in its file. */
  @Test
  void aMasterThatCameBackEmptyIsStillFoundOutAfterAnotherRestart() throws Exception {
    replica.close();
    restart("empty");
    master.line("CONFIG SET sync-replicas-timeout 1");
    assertThat(master.line("SET junk " + "x".repeat(5_000))).startsWith("-UNCONFIRMED");
    restart("empty");
    restartReplica();

    ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));
    assertThat(replica.line("GET k")).isEqualTo("$1\r\nv\r\n");
  }

  @Test
  void anAppendOnlyFileFromAnEarlierHistoryIsFoundOut() throws Exception {
    int port = master.port();
    master.close();
    try (Stream<Path> files = Files.walk(folder.resolve("one"))) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve("backup").resolve(folder.resolve("one").relativize(file)));
      }
    }
    master = ReplicationTestNode.bundled(port, folder.resolve("one"), SYNCED);
    ReplicationTestNode.until(() -> master.line("SET late v").equals("+OK\r\n"));
    replica.close();
    restart("backup");
    restartReplica();

    ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));
    assertThat(replica.line("EXISTS k late")).isEqualTo(":2\r\n");
  }

  @Test
  void aMasterThatHasAllDataButNoRankLearnsItFromAReplica() throws Exception {
    restart("one");
    ReplicationTestNode.until(() -> master.line("SET k w").equals("+OK\r\n"));
    assertThat(master.info("replication_rank")).contains("/0.2.");
    Files.delete(folder.resolve("one/replication.rank"));

    restart("one");

    ReplicationTestNode.until(() -> master.line("SET k x").equals("+OK\r\n"));
    assertThat(replica.info("replication_rank")).contains("/0.3.");
  }

  @ParameterizedTest
  @CsvSource({
    "own, 99999, -LOSTWRITES",
    "own, 1, +OK", // Its rank is from before a time without sync-replicas.
    "1, 99999, +OK" // The rank of another group, or of one that was recreated.
  })
  void aHigherRankCountsInTheSameEraAndBeyondTheMastersOffset(String era, long offset, String reply)
      throws Exception {
    String its = era.equals("own") ? master.info("replication_rank").split("/", 2)[0] : era;
    replica.close();
    restart("one");
    ReplicationTestNode.until(() -> master.info("loading").equals("0"));

    String claim = "other:" + offset + ":" + its + "/9.0." + offset;
    assertThat(master.line("REPLCONF holds " + claim)).startsWith(reply);
  }

  @Test
  void masterAwaitsAReplicaThatIsAheadUntilOverridden() throws Exception {
    String keeper = "127.0.0.1:" + replica.port();
    restart("empty");
    ReplicationTestNode.until(() -> master.info("master_awaits_replicas").equals(keeper));
    replica.close();
    restart("empty");
    replica = ReplicationTestNode.bundled(folder.resolve("fresh"), SYNCED);
    replica.follow(master).caughtUpWith(master);
    master.line("CONFIG SET sync-replicas-timeout 3500");

    assertThat(master.line("SET other w")).startsWith("-UNCONFIRMED");
    assertThat(master.info("master_awaits_replicas")).isEqualTo(keeper);

    master.line("REPLICAOF NO ONE");
    ReplicationTestNode.until(() -> master.line("SET other w").equals("+OK\r\n"));
  }

  @Test
  void aFencedReplicaTellsWhatItHasAndTakesNothing() throws Exception {
    replica.line("REPLICATION FENCE 3");
    restart("empty");

    ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));
    assertThat(master.info("master_awaits_replicas")).isEqualTo("127.0.0.1:" + replica.port());
    assertThat(master.info("sync_full")).isEqualTo("0");

    restart("one");
    ReplicationTestNode.until(() -> replica.info("master_lost_writes").isEmpty());
    assertThat(replica.info("master_link_status")).isEqualTo("down");
  }

  @Test
  void supervisorsRepeatedReplicaofIsNoOverride() throws Exception {
    restart("empty");
    ReplicationTestNode.until(() -> replica.info("master_lost_writes").equals("1"));

    replica.line("MULTI");
    replica.line("SLAVEOF 127.0.0.1 " + master.port());

    assertThat(replica.line("EXEC")).contains("Already connected");
    assertThat(replica.info("master_lost_writes")).isEqualTo("1");
  }

  @Test
  void demotedMasterDoesNotReplicateUntilUnfenced() throws Exception {
    replica.line("REPLICAOF NO ONE");
    String stream = master.info("master_replid");
    String demote = "REPLICATION DEMOTE 4 127.0.0.1 " + replica.port();

    assertThat(master.line(demote)).contains(stream).endsWith(":4\r\n");

    assertThat(master.line("SET k w")).startsWith("-READONLY");
    assertThat(master.info("replication_fenced_epoch")).isEqualTo("4");
    assertThat(master.line(demote)).as("after a lost reply").contains(stream);
    master.line("REPLICATION UNFENCE 4");
    assertThat(master.linked().digest()).isEqualTo(replica.digest());
  }

  @Test
  void demoteAfterALaterPromotionIsRejected() throws Exception {
    replica.line("REPLICATION FENCE 5");
    replica.line("REPLICAOF NO ONE");

    assertThat(replica.line("REPLICATION DEMOTE 4 127.0.0.1 " + master.port()))
        .startsWith("-STALEEPOCH");
    assertThat(replica.info("role")).isEqualTo("master");
  }

  /** Replicas cannot report newer data while the master loads, which takes four seconds here. */
  @Test
  void theTimeInWhichNothingIsConfirmedBeginsWhenTheDataAreLoaded() throws Exception {
    master.line("DEBUG POPULATE 4000");
    master.line("SAVE");
    int port = master.port();
    master.close();
    String slow = "--sync-replicas 1 --sync-replicas-timeout 100 --key-load-delay 1000";
    master = ReplicationTestNode.bundled(port, folder.resolve("one"), slow.split(" "));

    AtomicLong stillLoadingAt = new AtomicLong(System.nanoTime());
    ReplicationTestNode.until(() -> {
      long asked = System.nanoTime();
      String reply = master.line("SET k w");
      if (reply.startsWith("-LOADING")) {
        stillLoadingAt.set(asked);
      }
      return reply.equals("+OK\r\n");
    });

    assertThat(Duration.ofNanos(System.nanoTime() - stillLoadingAt.get()))
        .isGreaterThan(Duration.ofSeconds(2));
  }

  @Test
  void dataThatWereNeverReplicatedAreNoReasonToRefuse() throws Exception {
    Path left = folder.resolve("left");
    try (ReplicationTestNode alone = ReplicationTestNode.bundled(left)) {
      alone.line("SET left over");
      alone.line("SAVE");
    }
    replica.close();
    restart("empty");
    ReplicationTestNode.until(() -> master.info("loading").equals("0"));
    assertThat(master.line("DEBUG POPULATE 3")).isEqualTo("+OK\r\n");

    replica =
        ReplicationTestNode.bundled(
            left, "--sync-replicas", "1", "--replicaof", "127.0.0.1", "" + master.port());

    assertThat(replica.linked().digest()).isEqualTo(master.digest());
  }

  @Test
  void lateReplicaofForTheSameMasterLiftsNoFence() throws Exception {
    replica.line("REPLICATION FENCE 3");

    replica.line("MULTI");
    replica.line("SLAVEOF 127.0.0.1 " + master.port());
    replica.line("EXEC");

    assertThat(replica.info("replication_fenced_epoch")).isEqualTo("3");
  }
}
