package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.FakeMaster.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.rdb.RdbBuilder;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that cannot execute a replicated command stops before it and reports that. */
final class MissedCommandTest {

  private static final String ID = "a".repeat(40);
  private static final String SET = encoded("SET n 1");
  private static final String UNKNOWN = encoded("ARSET a 0 secret");

  @TempDir private Path folder;
  private FakeMaster master;
  private ReplicationTestNode replica;

  @BeforeEach
  void start() throws Exception {
    master = new FakeMaster();
    replica = ReplicationTestNode.bundled(folder.resolve("ours"));
    replica.follow(master.port());
    master.accept().greet();
    full(1000, "old");
  }

  @AfterEach
  void stop() throws Exception {
    replica.close();
    master.close();
  }

  private void full(long offset, String value) throws Exception {
    master.full(ID, offset, RdbBuilder.version(10).u8(0xfe, 0).key(0, "k").string(value).end());
  }

  /** Asserts that the replica has stopped at this offset because of this command. */
  private void assertStopped(String command, long offset) throws Exception {
    assertThat(master.isClosed()).isTrue();
    ReplicationTestNode.until(() -> replica.info("replica_incomplete").equals("1"));
    assertThat(replica.info("master_refused_command")).isEqualTo(command);
    assertThat(replica.info("master_link_status")).isEqualTo("down");
    assertThat(replica.number("slave_repl_offset")).isEqualTo(offset);
  }

  @Test
  void hincrbyfloatOfRedis8IsApplied() throws Exception {
    master.send(encoded("HSETEX h KEEPTTL FIELDS 1 f 3.5"));

    ReplicationTestNode.until(() -> replica.line("HGET h f").equals("$3\r\n3.5\r\n"));
    assertThat(replica.info("master_link_status")).isEqualTo("up");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ARSET a 0 f",
        "HSETEX h NEWOPTION FIELDS 1 f v",
        "LPUSH k 1",
        "SET k v IFXX 1",
        "SELECT 99",
        "EVALSHA 0123 0",
        "FUNCTION LOAD nonsense",
        "INCR",
      })
  void offsetStopsBeforeTheFailedCommand(String command) throws Exception {
    master.send(SET + encoded(command) + encoded("INCR n"));
    assertStopped(
        command.startsWith("FUNCTION")
            ? "function|load"
            : command.toLowerCase(Locale.ROOT).split(" ")[0],
        1000 + SET.length());
    assertThat(replica.line("MGET k n")).isEqualTo("*2\r\n$3\r\nold\r\n$1\r\n1\r\n");
  }

  @Test
  void fullSyncRestoresTheMissingEffect() throws Exception {
    master.send(UNKNOWN);
    assertStopped("arset", 1000);
    master.accept();
    assertThat(master.greet()).isEqualTo("PSYNC ? -1");
    assertThat(replica.info("replica_incomplete")).isEqualTo("1");
    full(2000, "new");
    assertThat(replica.line("GET k")).isEqualTo("$3\r\nnew\r\n");
    assertThat(replica.info("replica_incomplete")).isEmpty();
    assertThat(replica.info("master_refused_command")).isEmpty();
    assertThat(replica.info("master_link_status")).isEqualTo("up");
  }

  @Test
  @Slow
  void repeatedFailuresBackOff() throws Exception {
    long begin = System.nanoTime();
    for (int i = 0; i < 3; i++) {
      master.send(UNKNOWN).accept().greet();
      full(1000, "old");
    }
    assertThat(System.nanoTime() - begin).isGreaterThan(6_500_000_000L);
  }

  @Test
  void failureIsPublishedWithoutArguments() throws Exception {
    try (RawClient listener = new RawClient(replica.port())) {
      listener.call("SUBSCRIBE", "+refused-master-command");
      master.send(UNKNOWN);
      assertThat(listener.receive()).contains("\r\n127.0.0.1 " + master.port() + " arset\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SCRIPT LOAD x",
        "SCRIPT FLUSH",
        "SCRIPT WHAT",
        "PING",
        "PUBLISH a b",
        "SPUBLISH a b",
        "REPLCONF odd",
        "SELECT 3",
      })
  void failedCommandWithoutDataDoesNotStopTheStream(String command) throws Exception {
    String stream = encoded(command) + SET;
    master.send(stream);
    assertThat(master.acknowledged(1001)).isEqualTo(1000 + stream.length());
    assertThat(replica.info("replica_incomplete")).isEmpty();
  }

  @Test
  void aTransactionCountsAsAWholeOrNotAtAll() throws Exception {
    String begin = encoded("MULTI") + encoded("INCR n");
    master.send(SET + begin + UNKNOWN + encoded("EXEC"));
    assertStopped("arset", 1000 + SET.length());
    assertThat(replica.line("GET n")).isEqualTo("$1\r\n1\r\n");
  }

  @Test
  void partlyAppliedTransactionPreventsPartialResync() throws Exception {
    try (ReplicationTestNode other = ReplicationTestNode.bundled(folder.resolve("other"))) {
      other.follow(replica).linked();
      master.send(SET);
      ReplicationTestNode.until(() -> other.line("GET n").equals("$1\r\n1\r\n"));
      master.send(encoded("MULTI") + encoded("INCR n") + encoded("LPUSH k 1") + encoded("EXEC"));
      assertStopped("lpush", 1000 + SET.length());
      assertThat(other.number("slave_repl_offset")).isEqualTo(1000 + SET.length());
      replica.line("REPLICAOF NO ONE");
      other.caughtUpWith(replica);
      assertThat(other.digest()).isEqualTo(replica.digest());
      assertThat(replica.info("sync_full")).isEqualTo("2");
    }
  }

  @Test
  void theFieldsAreThoseOfAReplica() throws Exception {
    master.send(UNKNOWN);
    assertStopped("arset", 1000);
    replica.line("REPLICAOF NO ONE");
    assertThat(replica.info("replica_incomplete")).isEmpty();
    replica.follow(master.port());
    assertThat(replica.info("replica_incomplete")).isEmpty();
  }

  @Test
  void anotherMasterMakesItCompleteWithItsDataOnly() throws Exception {
    master.send(UNKNOWN);
    assertStopped("arset", 1000);
    try (FakeMaster next = new FakeMaster()) {
      replica.follow(next.port());
      assertThat(next.accept().greet()).isEqualTo("PSYNC ? -1");
      assertThat(replica.info("replica_incomplete")).isEqualTo("1");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ARSET", "LPUSH"})
  void aRestartDoesNotJumpOverIt(String command) throws Exception {
    // Then the first half of the transaction is executed.
    boolean isKnown = command.equals("LPUSH");
    master.send(SET + encoded("MULTI") + encoded("INCR n") + encoded(command + " k 1"));
    master.send(encoded("EXEC"));
    assertStopped(command.toLowerCase(Locale.ROOT), 1000 + SET.length());
    replica.line("SAVE");
    replica.close();
    replica =
        ReplicationTestNode.bundled(
            folder.resolve("ours"), "--replicaof", "127.0.0.1 " + master.port());
    String asked = master.acceptNext();
    if (isKnown) {
      assertThat(asked).startsWith("PSYNC ").doesNotContain(ID);
    } else {
      assertThat(asked).isEqualTo("PSYNC " + ID + " " + (1001 + SET.length()));
    }
  }
}
