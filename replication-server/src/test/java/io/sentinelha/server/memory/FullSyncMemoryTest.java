package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;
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

/** Full syncs between two servers with equally small heaps. */
@Slow
final class FullSyncMemoryTest {

  private static final int MEGABYTES = 128;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path directory;

  /** Each data set is a single value, which cannot be decoded beside the other. */
  @ParameterizedTest
  @ValueSource(strings = {"disabled", "swapdb"})
  void aReplicaWithoutMemoryForBothDataSetsSyncsThroughItsDisk(String load) throws IOException {
    try (ForkedServer masterProcess = SmallServer.start(MEGABYTES, directory.resolve("master"));
        ForkedServer replicaProcess =
            SmallServer.start(
                MEGABYTES, directory.resolve("replica"), "--repl-diskless-load", load);
        RawClient master = new RawClient(masterProcess.port(), SmallServer.PATIENCE);
        RawClient replica = new RawClient(replicaProcess.port(), SmallServer.PATIENCE)) {
      fill(master, "new", 20_000);
      fill(replica, "old", 20_000);

      replica.summarize("REPLICAOF 127.0.0.1 " + masterProcess.port());

      awaitSameData(master, replica);
      assertThat(master.info("sync_full")).isEqualTo(load.equals("swapdb") ? "2" : "1");
    }
  }

  @Test
  void aReplicaWithoutMemoryForTheNewDataSetKeepsItsOwn() throws IOException {
    try (ForkedServer masterProcess = SmallServer.start(MEGABYTES, directory.resolve("master"));
        ForkedServer replicaProcess =
            SmallServer.start(MEGABYTES / 2, directory.resolve("replica"));
        RawClient master = new RawClient(masterProcess.port(), SmallServer.PATIENCE);
        RawClient replica = new RawClient(replicaProcess.port(), SmallServer.PATIENCE)) {
      fill(master, "new", 20_000);
      fill(replica, "old", 20_000);
      String length = replica.summarize("LLEN old");

      replica.summarize("REPLICAOF 127.0.0.1 " + masterProcess.port());

      await()
          .atMost(TIMEOUT)
          .until(() -> {
            assertThat(replica.summarize("LLEN old")).isEqualTo(length);
            return Long.parseLong(master.info("sync_full")) > 1; // The first attempt has failed.
          });
    }
  }

  /** A copy shares its elements on the master only, and the collector pads each of them. */
  @Test
  void copiedLargeElementsFitOnTheReplica() throws IOException {
    try (ForkedServer masterProcess = SmallServer.start(MEGABYTES, directory.resolve("master"));
        ForkedServer replicaProcess = SmallServer.start(MEGABYTES, directory.resolve("replica"));
        RawClient master = new RawClient(masterProcess.port(), SmallServer.PATIENCE);
        RawClient replica = new RawClient(replicaProcess.port(), SmallServer.PATIENCE)) {
      for (int i = 0; i < 10; i++) {
        master.summarize(List.of("RPUSH", "list", "x".repeat(540_000)));
      }
      int copies = 0;
      while (master.summarize("COPY list copy" + copies).equals(":1")) {
        copies++;
      }
      assertThat(copies).isPositive();

      replica.summarize("REPLICAOF 127.0.0.1 " + masterProcess.port());

      awaitSameData(master, replica);
    }
  }

  private static void fill(RawClient client, String key, int elementBytes) throws IOException {
    List<String> push = List.of("RPUSH", key, "x".repeat(elementBytes));
    String reply;
    do {
      reply = client.summarize(push);
    } while (reply.startsWith(":"));
    assertThat(reply).startsWith("-OOM");
  }

  private static void awaitSameData(RawClient master, RawClient replica) throws IOException {
    await().atMost(TIMEOUT).until(() -> replica.info("master_link_status").equals("up"));
    assertThat(replica.summarize("DEBUG DIGEST")).isEqualTo(master.summarize("DEBUG DIGEST"));
  }
}
