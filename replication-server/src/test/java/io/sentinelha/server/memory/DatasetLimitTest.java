package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What gives way when the data reaches the limit of the heap. */
@Slow
final class DatasetLimitTest {

  private static final int MEGABYTES = 64;
  private static final String VALUE = "x".repeat(20_000);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path directory;

  private static void write(RawClient client, int megabytes) throws IOException {
    for (int i = 0; i < 50 * megabytes; i++) {
      assertThat(client.summarize(List.of("SET", "key" + i, VALUE))).isEqualTo("+OK");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "yes"})
  void filesThatDoNotFitEndTheStartWithAMessage(String appendOnly) throws IOException {
    String[] files = {"--appendonly", appendOnly, "--auto-aof-rewrite-percentage", "0"};
    try (ForkedServer server = SmallServer.start(2 * MEGABYTES, directory, files);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      write(client, 70);
      assertThat(client.summarize("SAVE")).isEqualTo("+OK");
    }

    assertThatIllegalStateException()
        .isThrownBy(() -> SmallServer.start(MEGABYTES, directory, files))
        .withMessageContaining("the data does not fit in memory")
        .withMessageNotContaining("OutOfMemoryError");
  }

  @Test
  void aMaxmemoryThatCannotFitIsLoweredSoThatKeysAreEvicted() throws IOException {
    String[] cache = {"--maxmemory", "1gb", "--maxmemory-policy", "allkeys-lru"};
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory, cache);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      write(client, MEGABYTES);

      assertThat(Long.parseLong(client.info("maxmemory")))
          .isLessThan(Long.parseLong(client.info("java_dataset_max")));
      assertThat(client.summarize("CONFIG GET maxmemory")).contains("1073741824");
    }
  }

  @Test
  void aMasterAbandonsASnapshotBeforeItRefusesWritesButNotTwiceInARow() throws IOException {
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      client.summarize(List.of("CONFIG", "SET", "save", "3600 1", "rdb-key-save-delay", "1000000"));
      write(client, 36);
      assertThat(client.summarize("BGSAVE")).startsWith("+Background");

      write(client, 36);
      await().atMost(TIMEOUT).until(() -> client.info("rdb_last_bgsave_status").equals("err"));
      assertThat(client.summarize("SET after failure")).isEqualTo("+OK");

      assertThat(client.summarize("BGSAVE")).startsWith("+Background");
      String reply = "+OK";
      for (int i = 0; i < 50 * 36 && reply.equals("+OK"); i++) {
        reply = client.summarize(List.of("SET", "key" + i, VALUE));
      }
      assertThat(reply).startsWith("-OOM");
      assertThat(client.info("rdb_bgsave_in_progress")).isEqualTo("1");
    }
  }

  @Test
  void theReplicationStreamCountsAsUsedMemoryButEvictsNoKeys() throws IOException {
    String[] options = {
      "--repl-backlog-size", "8mb", "--maxmemory", "4mb", "--maxmemory-policy", "allkeys-lru"
    };
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory, options);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      try (RawClient replica = new RawClient(server.port(), SmallServer.PATIENCE)) {
        assertThat(replica.summarize("PSYNC ? -1")).startsWith("+FULLRESYNC");
      }
      for (int i = 0; i < 500; i++) {
        assertThat(client.summarize(List.of("SET", "key", VALUE))).isEqualTo("+OK");
      }

      assertThat(Long.parseLong(client.info("mem_not_counted_for_evict"))).isGreaterThan(7 << 20);
      assertThat(Long.parseLong(client.info("used_memory"))).isGreaterThan(8 << 20);
      assertThat(client.info("evicted_keys")).isEqualTo("0");
    }
  }

  @Test
  void aReplicaAbandonsASnapshotWhoseOldValuesDoNotFit() throws IOException {
    try (ForkedServer masterProcess = SmallServer.start(MEGABYTES, directory.resolve("master"));
        ForkedServer replicaProcess = SmallServer.start(MEGABYTES, directory.resolve("replica"));
        RawClient master = new RawClient(masterProcess.port(), SmallServer.PATIENCE);
        RawClient replica = new RawClient(replicaProcess.port(), SmallServer.PATIENCE)) {
      write(master, 36);
      replica.summarize("REPLICAOF 127.0.0.1 " + masterProcess.port());
      await().atMost(TIMEOUT).until(() -> replica.info("master_link_status").equals("up"));

      replica.summarize("CONFIG SET rdb-key-save-delay 1000000");
      assertThat(replica.summarize("BGSAVE")).startsWith("+Background");

      for (int i = 0; i < 50 * 36; i++) {
        assertThat(master.summarize(List.of("SET", "key" + i, "y" + VALUE))).isEqualTo("+OK");
        assertThat(master.summarize("WAIT 1 0")).isEqualTo(":1");
      }

      await().atMost(TIMEOUT).until(() -> replica.info("rdb_last_bgsave_status").equals("err"));
      assertThat(replica.summarize("DEBUG DIGEST")).isEqualTo(master.summarize("DEBUG DIGEST"));
    }
  }
}
