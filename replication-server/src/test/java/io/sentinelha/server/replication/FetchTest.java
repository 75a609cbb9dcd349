package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fenced replica fetches missing writes from another fenced replica that is ahead. */
final class FetchTest {

  @TempDir private Path folder;
  private ReplicationTestNode master;
  private ReplicationTestNode ahead;
  private ReplicationTestNode behind;

  @BeforeEach
  void oneIsFencedEarlierThanTheOther() throws Exception {
    master = ReplicationTestNode.bundled(folder.resolve("master"));
    ahead =
        ReplicationTestNode.bundled(folder.resolve("ahead"), "--repl-backlog-size", "16kb")
            .follow(master);
    ahead.line("CONFIG SET replica-serve-stale-data no repl-diskless-sync-delay 3600");
    behind = ReplicationTestNode.bundled(folder.resolve("behind")).follow(master);
    ahead.linked();
    behind.linked();
    master.line("SELECT 3");
    master.line("SET early 1");
    behind.caughtUpWith(master);
    behind.line("REPLICATION FENCE 5");
  }

  @AfterEach
  void stop() throws Exception {
    behind.close();
    ahead.close();
    master.close();
  }

  @ParameterizedTest
  @CsvSource({"10, 0", "1000, 1"})
  void replicaFetchesMissingWritesAndStaysFenced(int writes, int fullSyncs) throws Exception {
    write(writes);

    assertThat(fetch(5)).isEqualTo("+OK\r\n");

    ReplicationTestNode.until(
        () -> behind.info("slave_repl_offset").equals(ahead.info("slave_repl_offset")));
    assertThat(behind.digest()).isEqualTo(master.digest());
    assertThat(ahead.number("sync_full")).isEqualTo(fullSyncs);
    assertThat(behind.info("replication_fenced_epoch")).isEqualTo("5");
    assertThat(behind.info("master_link_status")).isEqualTo("down");
    assertThat(behind.number("master_port")).isEqualTo(master.port());
    ReplicationTestNode.until(() -> ahead.number("connected_slaves") == 0);

    behind.line("REPLICAOF NO ONE");
    ahead.follow(behind).linked();
    assertThat(behind.number("sync_full")).isZero();
  }

  @Test
  void replicaResyncsPartiallyAfterAFetch() throws Exception {
    write(10);
    fetch(5);
    ReplicationTestNode.until(
        () -> behind.info("slave_repl_offset").equals(ahead.info("slave_repl_offset")));
    master.line("SET late 1");

    behind.line("REPLICATION UNFENCE 5");

    behind.linked().caughtUpWith(master);
    assertThat(behind.digest()).isEqualTo(master.digest());
    assertThat(master.number("sync_full")).isEqualTo(2);
  }

  @Test
  void onlyTheLeaderWhoseFenceIsUpIsObeyed() throws Exception {
    write(1);

    assertThat(fetch(4)).startsWith("-STALEEPOCH");
    assertThat(fetch(6)).startsWith("-ERR this replica is not fenced in epoch 6");
    behind.line("REPLICATION UNFENCE 5");
    assertThat(fetch(5)).startsWith("-ERR this replica is not fenced in epoch 5");
  }

  /** A full sync would replace what the caller has. */
  @Test
  void nothingIsGivenToOneOfAnotherEpochOrWithOtherData() throws Exception {
    write(1);
    String id = ahead.info("master_replid");
    long end = ahead.number("slave_repl_offset");

    ahead.line("CONFIG SET replica-serve-stale-data yes");
    ahead.line("REPLCONF fenced 4");
    assertThat(ahead.line("PSYNC " + id + " " + end)).contains("not fenced in epoch 4");
    ahead.line("REPLCONF fenced 5");
    for (String sync : List.of("PSYNC " + id + " " + (end + 2), "PSYNC ? -1", "SYNC")) {
      assertThat(ahead.line(sync)).contains("lacks data that the requesting replica has");
    }
  }

  @Test
  void failureIsReportedUntilTheNextEpoch() throws Exception {
    write(1);
    ahead.line("CONFIG SET requirepass secret");

    ReplicationTestNode.until(
        () -> fetch(5).startsWith("-ERR fetching from 127.0.0.1:" + ahead.port()));

    behind.line("CONFIG SET masterauth secret");
    assertThat(fetch(5)).contains("NOAUTH");
    ahead.line("REPLICATION FENCE 6");
    behind.line("REPLICATION FENCE 6");
    assertThat(fetch(6)).isEqualTo("+OK\r\n");
    ReplicationTestNode.until(
        () -> behind.info("slave_repl_offset").equals(ahead.info("slave_repl_offset")));
  }

  @Test
  void aLongCopyOutlivesTheLeaderThatOrderedIt() throws Exception {
    write(1000);
    ahead.line("CONFIG SET rdb-key-save-delay 500000");
    fetch(5);
    ReplicationTestNode.until(() -> ahead.number("sync_full") == 1);

    ahead.line("REPLICATION FENCE 6");
    behind.line("REPLICATION FENCE 6");

    ReplicationTestNode.until(
        () -> behind.info("slave_repl_offset").equals(ahead.info("slave_repl_offset")));
    assertThat(ahead.number("sync_full")).isEqualTo(1);
  }

  private void write(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      master.call("RPUSH", "list", "x".repeat(200));
    }
    ahead.caughtUpWith(master);
    ahead.line("REPLICATION FENCE 5");
  }

  private String fetch(long epoch) throws Exception {
    String offset = ahead.info("slave_repl_offset");
    return behind.call("REPLICATION", "FETCH", "" + epoch, "127.0.0.1", "" + ahead.port(), offset);
  }
}
