package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fills a server with one data type, and sends it large requests for every command. It must stay
 * up, a refusal must change nothing, and it must still save, replicate and restart.
 *
 * <p>The properties that widen the test are listed in docs/testing.md; examples are {@code
 * -Dmemory.types=list,stream} and {@code -Dmemory.gc=Z}. With {@code -Dmemory.whole=true}, each
 * type takes about a minute of CPU time at 128 MB.
 */
@Slow
final class FullServerTest {

  private static final boolean WHOLE = Boolean.getBoolean("memory.whole");
  private static final int MEGABYTES = Integer.getInteger("memory.mb", 128);
  private static final int ELEMENT_BYTES = Integer.getInteger("memory.element", WHOLE ? 500 : 3000);
  private static final long HEAP = (long) MEGABYTES << 20;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;

  private final LargeRequests requests = new LargeRequests(HEAP, ELEMENT_BYTES);
  private long next;

  static Stream<String> types() {
    String all = WHOLE || Soak.isOn() ? "keys,string,list,hash,set,zset,stream" : "set";
    return Stream.of(System.getProperty("memory.types", all).split(","));
  }

  @ParameterizedTest
  @MethodSource("types")
  void survivesEveryCommand(String type) throws Exception {
    try {
      String digest;
      try (ForkedServer server =
              SmallServer.start(
                  MEGABYTES,
                  directory,
                  "--appendonly",
                  "yes",
                  "--rdbcompression",
                  WHOLE ? "yes" : "no",
                  "--auto-aof-rewrite-percentage",
                  "0");
          RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
        fill(client, type);
        run(server, client, type, LargeRequests.written());
        String live = digest(client);
        assertThat(client.summarize("DEBUG LOADAOF")).isEqualTo("+OK");
        assertThat(digest(client)).as("replayed from the AOF").isEqualTo(live);
        run(server, client, type, sample(LargeRequests.generated()));
        fill(client, type);
        digest = digest(client);
        saveAndReplicate(server, client, digest);
      }
      restart("yes", digest);
      restart("no", digest);
    } catch (IOException | AssertionError e) {
      String log = Files.readString(directory.resolve("server.log"));
      throw new AssertionError(e + "\n" + log.substring(Math.max(0, log.length() - 1500)), e);
    }
  }

  private static List<String> sample(List<String> all) {
    return IntStream.range(0, all.size())
        .filter(i -> WHOLE || i % 9 == 0)
        .mapToObj(all::get)
        .toList();
  }

  private List<String> addition(String type) {
    String member = requests.member(++next);
    return switch (type) {
      case "keys" -> List.of("SET", "key" + next, member);
      case "string" -> List.of("SETRANGE", "key" + next, "20000", member);
      case "list" -> List.of("RPUSH", "big", member);
      case "hash" -> List.of("HSET", "big", member, "value");
      case "set" -> List.of("SADD", "big", member);
      case "zset" -> List.of("ZADD", "big", "" + next, member);
      case "stream" -> List.of("XADD", "big", next + "-0", "field", member);
      default -> throw new IllegalArgumentException("unknown type in memory.types: " + type);
    };
  }

  /** Writes until OOM, including a string that can be deleted to let further writes in. */
  private void fill(RawClient client, String type) throws IOException {
    if (!client.summarize("TYPE big").equals("+" + type)) {
      client.summarize("DEL big");
    }
    client.summarize("SETRANGE text " + HEAP / 100 + " x");
    client.summarize("SETRANGE ballast " + HEAP / 50 + " x");
    if (type.equals("keys")) {
      client.summarize("SETRANGE big " + HEAP / 8 + " x");
    } else if (type.equals("string")) {
      client.summarize("SETRANGE big " + HEAP / 4 + " x");
    } else if (type.equals("stream")) {
      client.summarize("XGROUP CREATE big g 0 MKSTREAM");
      String last = client.summarize("XADD big " + ++next + "-0 f v");
      next = last.startsWith("-ERR") ? 2 * System.currentTimeMillis() + next : next;
    }
    for (String reply = ""; !reply.startsWith("-OOM"); ) {
      for (int i = 0; i < 200; i++) {
        client.queue(addition(type));
      }
      for (int i = 0; i < 200; i++) {
        reply = client.receiveSummary();
      }
      assertThat(reply).doesNotStartWith("-ERR").doesNotStartWith("-WRONGTYPE");
    }
  }

  private void run(ForkedServer server, RawClient client, String type, List<String> templates)
      throws IOException {
    int refused = 0;

    for (String template : templates) {
      client.summarize("DEL ballast"); // Otherwise most writes would be refused before they run.
      List<String> before = state(client);
      String reply = send(server, template);
      assertThat(reply.lines().findFirst().orElse(""))
          .as(template)
          .doesNotContain("internal error");
      if (reply.startsWith("-OOM")) {
        refused++;
        assertThat(state(client)).as(template).isEqualTo(before);
      }
      if (template.startsWith("bg")) {
        awaitSnapshots(client);
      }
      client.summarize("DEL result");
      if (Long.parseLong(client.info("used_memory_dataset")) < HEAP * 0.65) {
        fill(client, type);
      }
    }
    System.out.printf("%s: %d requests, %d refused%n", type, templates.size(), refused);
    assertThat(refused).isPositive();
  }

  private String send(ForkedServer server, String template) throws IOException {
    try (RawClient once = new RawClient(server.port(), SmallServer.PATIENCE)) {
      return once.summarize(requests.expand(template));
    } catch (IOException e) {
      throw new IOException(template, e);
    }
  }

  /** Sizes and counters, because a digest before every request would take too long. */
  private static List<String> state(RawClient client) throws IOException {
    List<String> state = new ArrayList<>();
    state.add(client.summarize("MEMORY USAGE big"));
    state.add(client.summarize("XINFO GROUPS big"));
    client
        .summarize("INFO memory persistence keyspace")
        .lines()
        .filter(line -> line.matches("(used_memory_dataset|aof_current_size|db0):.*"))
        .forEach(line -> state.add(line.replaceFirst(",avg_ttl=\\d+", "")));
    return state;
  }

  private static String digest(RawClient client) throws IOException {
    String digest = client.summarize("DEBUG DIGEST");
    assertThat(digest).matches("\\+[0-9a-f]{40}");
    return digest + client.summarize("XPENDING big g");
  }

  private static void awaitSnapshots(RawClient client) {
    await()
        .atMost(PATIENCE)
        .until(() ->
            client
                .summarize("INFO persistence")
                .lines()
                .noneMatch(line -> line.matches(".*(_in_progress|_scheduled):1")));
  }

  private void saveAndReplicate(ForkedServer server, RawClient client, String digest)
      throws IOException {
    assertThat(client.summarize("SAVE")).isEqualTo("+OK");
    assertThat(client.summarize("BGREWRITEAOF")).startsWith("+");
    awaitSnapshots(client);
    assertThat(client.info("aof_last_bgrewrite_status")).isEqualTo("ok");
    try (ForkedServer replica = SmallServer.start(MEGABYTES, directory.resolve("replica"));
        RawClient there = new RawClient(replica.port(), SmallServer.PATIENCE)) {
      there.summarize("REPLICAOF 127.0.0.1 " + server.port());
      await().atMost(PATIENCE).until(() -> there.info("master_link_status").equals("up"));
      assertThat(digest(there)).as("on the replica").isEqualTo(digest);
    }
  }

  private void restart(String appendOnly, String digest) throws IOException {
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory, "--appendonly", appendOnly);
        RawClient client = new RawClient(server.port(), SmallServer.PATIENCE)) {
      assertThat(digest(client)).as("restarted with appendonly " + appendOnly).isEqualTo(digest);
      assertThat(client.summarize("FLUSHDB")).isEqualTo("+OK");
      await().atMost(PATIENCE).until(() -> client.summarize("SET key value").equals("+OK"));
    }
  }
}
