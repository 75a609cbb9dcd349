package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Of two servers, the one of higher rank has every acknowledged write of the other. */
final class RankTest {

  private static final String[] SYNCED = {
    "--sync-replicas", "1", "--sync-replicas-timeout", "8000", "--appendonly", "yes"
  };

  @TempDir private Path folder;
  private ReplicationTestNode master;
  private ReplicationTestNode replica;

  @BeforeEach
  void start() throws Exception {
    master = ReplicationTestNode.bundled(folder.resolve("master"));
    master.line("CONFIG SET sync-replicas 1 sync-replicas-timeout 8000");
    replica = ReplicationTestNode.bundled(folder.resolve("replica"), SYNCED);
    replica.follow(master).caughtUpWith(master);
    assertThat(master.line("SET k v")).isEqualTo("+OK\r\n");
  }

  @AfterEach
  void stop() throws Exception {
    replica.close();
    master.close();
  }

  private static Rank rankOf(ReplicationTestNode node) throws Exception {
    return ViewText.rank(node.info("replication_rank")).orElseThrow();
  }

  private static void writeUnconfirmed(ReplicationTestNode node) throws Exception {
    node.line("CONFIG SET sync-replicas-timeout 1");
    assertThat(node.line("SET junk " + "x".repeat(5_000))).startsWith("-UNCONFIRMED");
    node.line("CONFIG SET sync-replicas-timeout 8000");
  }

  private void restartReplica(String... more) throws Exception {
    replica.close();
    String[] all = Stream.of(SYNCED, more).flatMap(Stream::of).toArray(String[]::new);
    replica = ReplicationTestNode.bundled(folder.resolve("replica"), all);
    ReplicationTestNode.until(() -> replica.info("loading").equals("0"));
  }

  @Test
  @Slow
  void newMastersReplicaOutranksAFormerMasterWithAHigherOffset() throws Exception {
    replica.line("REPLICATION FENCE 7");
    replica.line("REPLICAOF NO ONE");
    writeUnconfirmed(master);
    try (ReplicationTestNode third = ReplicationTestNode.bundled(folder.resolve("third"))) {
      third.follow(replica);
      assertThat(replica.line("SET k w")).isEqualTo("+OK\r\n");

      assertThat(third.info("replication_rank")).contains("/7.0.");
      assertThat(rankOf(third)).isGreaterThan(rankOf(master));
      assertThat(rankOf(third).offset()).isLessThan(rankOf(master).offset());
    }
  }

  @Test
  void whatAMasterWritesBeforeAnybodyFollowsItDoesNotCount() throws Exception {
    replica.line("REPLICATION FENCE 7");
    Rank before = rankOf(replica);
    replica.line("REPLICAOF NO ONE");
    writeUnconfirmed(replica);
    assertThat(rankOf(replica)).isEqualTo(before);

    restartReplica();

    assertThat(rankOf(replica)).isEqualTo(before);
  }

  @Test
  void aRankOutlastsARestart() throws Exception {
    replica.line("REPLICATION FENCE 7");
    Rank before = rankOf(replica);

    restartReplica("--replicaof", "127.0.0.1", "" + master.port());

    assertThat(rankOf(replica)).isEqualTo(before).isGreaterThan(Rank.NONE);
  }

  @Test
  void aServerWhoseDataAreGoneHasTheLowestRankWhateverItsFileSays() throws Exception {
    restartReplica("--appendonly", "no", "--dbfilename", "none.rdb");

    assertThat(rankOf(replica)).isEqualTo(Rank.NONE);
  }

  @Test
  @Slow
  void anElectionIsVoidWithoutTheDataThatItWasFor() throws Exception {
    replica.line("REPLICATION FENCE 7");
    replica.line("REPLICAOF NO ONE");
    restartReplica("--appendonly", "no", "--dbfilename", "none.rdb");
    try (ReplicationTestNode third = ReplicationTestNode.bundled(folder.resolve("third"))) {
      third.follow(replica);
      assertThat(replica.line("SET k w")).isEqualTo("+OK\r\n");

      assertThat(third.info("replication_rank")).contains("/0.1.");
    }
  }

  @Test
  void replicaOfAMasterWithoutATermHasNoRank() throws Exception {
    try (ReplicationTestNode plain = ReplicationTestNode.bundled(folder.resolve("plain"));
        ReplicationTestNode fresh = ReplicationTestNode.bundled(folder.resolve("fresh"), SYNCED)) {
      assertThat(rankOf(fresh)).isEqualTo(Rank.NONE);
      plain.line("SET k v");

      fresh.follow(plain).caughtUpWith(plain);

      assertThat(fresh.info("replication_rank")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "format 2\n",
        "format 1\nrank 1/9.0.1\nhistory another\nawaits\n",
        "format 1\nrank 1/9.0.99999999\nhistory -\nawaits\n"
      })
  void aFileThatDoesNotFitTheDataGivesThemNoRank(String text) throws Exception {
    replica.line("REPLICATION FENCE 7");
    Files.writeString(folder.resolve("replica/replication.rank"), text);

    restartReplica("--replicaof", "127.0.0.1", "" + master.port());

    assertThat(replica.line("GET k")).isEqualTo("$1\r\nv\r\n");
    assertThat(replica.info("replication_rank")).isEmpty();
  }

  @Test
  void aServerThatHasNothingToDoWithSyncReplicasKeepsNoRank() throws Exception {
    try (ReplicationTestNode plain = ReplicationTestNode.bundled(folder.resolve("plain"));
        ReplicationTestNode follower = ReplicationTestNode.bundled(folder.resolve("follower"))) {
      plain.line("SET k v");
      follower.follow(plain).caughtUpWith(plain);
      plain.line("WAIT 1 1000");

      assertThat(follower.info("replication_rank")).isEmpty();
      assertThat(folder.resolve("plain/replication.rank")).doesNotExist();
      assertThat(folder.resolve("follower/replication.rank")).doesNotExist();
    }
  }
}
