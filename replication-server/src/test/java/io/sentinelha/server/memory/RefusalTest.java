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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients, subscribers and the AOF see when a 64 MB server refuses a command. */
@Slow
final class RefusalTest {

  private static final String MEGABYTE = "x".repeat(1_000_000);
  private static final String TOO_MUCH = "MGET" + " text".repeat(100);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path directory;
  private ForkedServer server;
  private RawClient client;

  @BeforeEach
  void start() throws IOException {
    server =
        SmallServer.start(
            64, directory, "--appendonly", "yes", "--auto-aof-rewrite-percentage", "0");
    client = new RawClient(server.port(), SmallServer.PATIENCE);
    client.summarize("SET text " + MEGABYTE);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  @Test
  void replyIsRefusedBeforeItsFirstByte() throws IOException {
    assertOnlyTheLargeReplyIsRefused();
    String script =
        "redis.call('incr', 'n') local t = {} for i = 1, 100 do t[i] = ARGV[1] end return t";
    assertThat(client.summarize(List.of("EVAL", script, "0", MEGABYTE)))
        .startsWith("-ERR the command was executed");
    assertThat(client.summarize("GET n")).isEqualTo("1");

    client.summarize("MULTI");
    for (int i = 0; i < 4000; i++) {
      client.summarize("GETRANGE text 0 30000");
    }
    assertThat(client.summarize("EXEC")).startsWith("*4000\n$30001").contains("-OOM the reply");

    assertThat(client.summarize("CONFIG SET sync-replicas 1"))
        .isEqualTo("+OK"); // Replies are held now.
    assertOnlyTheLargeReplyIsRefused();
  }

  private void assertOnlyTheLargeReplyIsRefused() throws IOException {
    await().atMost(PATIENCE).until(() -> Long.parseLong(client.info("used_memory")) < 8 << 20);
    for (String line :
        List.of("ECHO a", TOO_MUCH, "MULTI", "GET text", TOO_MUCH, "ECHO b", "EXEC")) {
      client.queue(List.of(line.split(" ")));
    }
    assertThat(client.receiveSummary()).isEqualTo("a");
    assertThat(client.receiveSummary()).startsWith("-OOM the reply");
    for (int i = 0; i < 4; i++) {
      assertThat(client.receiveSummary()).isIn("+OK", "+QUEUED");
    }
    assertThat(client.receiveSummary()).matches("\\*3\n\\$1000000\n-OOM the reply.*\nb");
  }

  @Test
  void changesInPlaceAreUndoneAndNeverAnnounced() throws IOException {
    client.summarize("HSET hash field " + MEGABYTE);
    client.summarize("XGROUP CREATE stream g 0 MKSTREAM");
    for (int i = 1; i <= 300; i++) {
      client.summarize("XADD stream " + i + " f v");
    }
    client.summarize("CONFIG SET notify-keyspace-events EA");
    List<String> before = state();
    try (RawClient subscriber = new RawClient(server.port(), SmallServer.PATIENCE)) {
      subscriber.summarize("PSUBSCRIBE *");
      client.summarize("WATCH hash stream");

      assertThat(client.summarize("HGETEX hash EX 999 FIELDS 100" + " field".repeat(100)))
          .startsWith("-OOM");
      // The consumer's name is propagated with every entry.
      assertThat(
              client.summarize("XREADGROUP GROUP g " + "c".repeat(200_000) + " STREAMS stream >"))
          .startsWith("-OOM");

      assertThat(state()).isEqualTo(before);
      client.summarize("MULTI");
      client.summarize("PUBLISH first message");
      assertThat(client.summarize("EXEC")).isEqualTo("*1\n:1");
      assertThat(subscriber.receiveSummary()).endsWith("first\nmessage");
    }
    assertThat(client.summarize("XREADGROUP GROUP g c STREAMS stream >")).contains("*300");
    assertThat(client.summarize("MEMORY USAGE stream")).isNotIn(before);
    String pending = client.summarize("XPENDING stream g");
    assertThat(client.summarize("DEBUG LOADAOF")).isEqualTo("+OK");
    assertThat(client.summarize("XPENDING stream g")).isEqualTo(pending);
  }

  private List<String> state() throws IOException {
    return List.of(
        client.summarize("DEBUG DIGEST"),
        client.summarize("XINFO STREAM stream FULL"),
        client.summarize("MEMORY USAGE stream"),
        client.info("aof_current_size"),
        client.info("rdb_changes_since_last_save"));
  }

  @Test
  void populateIsRefusedBeforeItsFirstKey() throws IOException {
    assertThat(client.summarize("DEBUG POPULATE 10000000")).startsWith("-OOM");
    assertThat(client.summarize("DEBUG POPULATE 1 key 100000000")).startsWith("-OOM");
    assertThat(client.summarize("DBSIZE")).isEqualTo(":1");
  }

  @Test
  void largeValuesAreReplayedFromAnAofOfCommands() throws IOException {
    assertThat(client.summarize("SETRANGE long 15000000 end")).isEqualTo(":15000003");
    client.summarize("SETRANGE long 0 start");
    for (int i = 1; i <= 64; i++) {
      assertThat(client.summarize("RPUSH list " + i + "x".repeat(340_000))).isEqualTo(":" + i);
    }
    String digest = client.summarize("DEBUG DIGEST");
    client.summarize("CONFIG SET aof-use-rdb-preamble no");
    client.summarize("BGREWRITEAOF");
    await().atMost(PATIENCE).until(() -> client.info("aof_rewrite_in_progress").equals("0"));
    assertThat(client.info("aof_last_bgrewrite_status")).isEqualTo("ok");
    stop();
    start();

    assertThat(client.summarize("DEBUG DIGEST")).isEqualTo(digest);
  }

  @Test
  void replicaThatReadsNothingIsDisconnectedBeforeTheHeapIsFull() throws IOException {
    try (RawClient replica = new RawClient(server.port(), SmallServer.PATIENCE)) {
      replica.summarize("PSYNC ? -1");
      await().atMost(PATIENCE).until(() -> client.info("connected_slaves").equals("1"));
      List<String> write = List.of("SET", "key", "x".repeat(30_000));
      for (int i = 0; i < 4000; i++) {
        client.summarize(write);
      }
      await().atMost(PATIENCE).until(() -> client.summarize(write).equals("+OK"));
      assertThat(client.info("connected_slaves")).isEqualTo("0");
    }
  }
}
