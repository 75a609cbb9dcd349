package io.sentinelha.it.memory;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bundled server with a small heap and no {@code maxmemory} replies OOM instead of crashing. */
@SharesCores
final class FullHeapTest {

  /** A command may fill the heap before it is refused, which is slow on a loaded machine. */
  private static final int REPLY_MILLIS = 300_000;

  @TempDir private Path directory;
  private ServerProcess server;
  private RespClient client;

  @BeforeEach
  void startWithoutFiles() throws IOException {
    start("no");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {4_000, 16_000}) // Outside the heap, and on it.
  void writesAreRefusedAndExistingKeysAreServed(int bytes) throws Exception {
    String value = "x".repeat(bytes);
    assertThat(ask("EVAL", "local t = {} for i = 1, 1e9 do t[i] = ARGV[1] .. i end", "0", value))
        .contains("not enough memory");
    assertThat(ask("SETRANGE", "huge", "400000000", "x")).startsWith("OOM");
    assertThat(ask("SETBIT", "huge", "4000000000", "1")).startsWith("OOM");
    assertThat(ask("BITFIELD", "huge", "SET", "u8", "4000000000", "1")).startsWith("OOM");
    String answer = "OK";
    for (int key = 0; answer.equals("OK"); key++) {
      answer = ask("SET", "key" + key, value);
    }

    assertThat(answer).startsWith("OOM").contains("more memory");
    assertThat(ask("GET", "key0")).isEqualTo(value);
    assertThat(ask("FLUSHALL")).isEqualTo("OK");
    assertThat(ask("SET", "key0", value)).isEqualTo("OK");
  }

  @Test
  void aResultThatOutgrowsTheHeapIsRefused() throws Exception {
    byte[] noise = new byte[7_500]; // A dump cannot compress it.
    new SplittableRandom(1).nextBytes(noise);
    String member = Base64.getEncoder().encodeToString(noise);
    for (int i = 0; i < 8_000; i++) {
      ask("SADD", "set", i + member);
      ask("GEOADD", "places", "1", "1", i + member);
    }
    ask("SETBIT", "bits", "10000000", "1");
    assertThat(ask("SETRANGE", "long", "12000000", "x")).isEqualTo("12000001");

    for (String request :
        List.of(
            "SUNIONSTORE result set",
            "SINTER set",
            "SDIFFSTORE result set",
            "ZUNIONSTORE result 2 set places",
            "ZINTER 1 places",
            "ZDIFFSTORE result 1 places",
            "ZRANGESTORE result places 0 -1",
            "GEOSEARCHSTORE result places FROMLONLAT 1 1 BYRADIUS 1 km",
            "SORT set ALPHA STORE result",
            "SSCAN set 0 COUNT 10000",
            "ZSCAN places 0 COUNT 10000",
            "SPOP set 7999",
            "LCS none long LEN",
            "DUMP set",
            "COPY set result")) {
      assertThat(ask(request.split(" "))).as(request).startsWith("OOM");
    }
    client.send("SRANDMEMBER", "set", "7999");
    assertThat(RespClient.elements(client.receive(REPLY_MILLIS)))
        .as("it copies no member, so it needs no heap")
        .hasSize(7_999);
    ask("RPUSH", "list", "bits");
    assertThat(ask(("SORT list BY nosort" + " GET *".repeat(300)).split(" "))).startsWith("OOM");
    try (ServerProcess other = Standalone.redis(directory.resolve("other"))) {
      String migrate = "MIGRATE 127.0.0.1 " + other.port + "  0 30000 KEYS bits set";
      assertThat(ask(migrate.split(" "))).startsWith("OOM");
      assertThat(ask("EXISTS", "bits"))
          .as("the key that was migrated before the error")
          .isEqualTo("0");
      assertThat(Query.text(other.port, "GETBIT", "bits", "10000000")).isEqualTo("1");
    }
    assertThat(ask("EXISTS", "result")).isEqualTo("0");
    assertThat(ask("ZRANGESTORE", "result", "places", "0", "9")).isEqualTo("10");
    assertThat(ask("ZREMRANGEBYRANK", "places", "0", "-1")).isEqualTo("8000");
  }

  @Test
  void descendingScoresAfterAFullLeafNeedNoExtraMemory() throws Exception {
    assertThat(
            afterScripts(
                "for i = 1, 128 do redis.call('zadd', 'z', i, 's' .. i) end return 0",
                "for i = 1, 300000 do redis.call('zadd', 'z', 1e9 - i, i) end"
                    + " return redis.call('zcard', 'z')"))
        .containsExactly("0", "300128");
  }

  @Test
  void aStreamOfLargeEntriesIsRefusedInTime() throws Exception {
    String value = "x".repeat(10_000);
    int entries = 0;
    while (!ask("XADD", "s", "*", "f", value).startsWith("OOM")) {
      entries++;
    }

    assertThat(ask("XLEN", "s")).isEqualTo("" + entries);
    assertThat(entries).isGreaterThan(15_000);
  }

  @Test
  void aSmallPayloadThatUnpacksToMoreThanTheHeapIsRefused() throws Exception {
    List<String> replies =
        afterScripts(
            "redis.call('setrange', 'k', 3e7, 'x') redis.call('set', 'p', redis.call('dump', 'k'))"
                + " return redis.call('del', 'k')",
            "local p = redis.call('get', 'p') for i = 1, 20 do redis.call('restore', i, 0, p) end",
            "return redis.call('strlen', 1)");

    assertThat(replies.get(1)).startsWith("OOM");
    assertThat(replies.get(2)).isEqualTo("30000001");
  }

  @Test
  void aFullStreamIsReadOnlyAsFastAsItIsAcknowledged() throws Exception {
    String fill = "for i = 1, 2000 do redis.call('xadd', 's', '*', 'f', ARGV[1]) end return 'OK'";
    String[] some = "XREADGROUP GROUP g c COUNT 1000 STREAMS s >".split(" ");
    ask("XGROUP", "CREATE", "s", "g", "0", "MKSTREAM");
    while (ask("EVAL", fill, "0", "v".repeat(400)).equals("OK")) {}
    assertThat(ask("XREADGROUP", "GROUP", "g", "c", "STREAMS", "s", ">")).startsWith("OOM");

    int batches = 0;
    while (delivers(some)) {
      batches++;
    }

    assertThat(ask(some)).startsWith("OOM");
    String history = "XREADGROUP GROUP g c STREAMS" + " s".repeat(10) + " 0".repeat(10);
    assertThat(ask(history.split(" "))).startsWith("OOM");
    assertThat(delivers("XREADGROUP GROUP g c COUNT 1000 STREAMS s 0".split(" "))).isTrue();
    String newConsumer = "d".repeat(200_000); // More than is left of the reserve.
    assertThat(ask("XAUTOCLAIM", "s", "g", newConsumer, "0", "0", "COUNT", "10")).startsWith("OOM");
    assertThat(ask("XGROUP", "DELCONSUMER", "s", "g", "c")).isEqualTo(batches + "000");
    assertThat(delivers(some)).isTrue();
  }

  @Test
  void memoryIsCheckedForAllStreamsOfAReadTogether() throws Exception {
    List<String> keys = IntStream.range(0, 100).mapToObj(i -> "s" + i).toList();
    for (String key : keys) {
      ask("XGROUP", "CREATE", key, "g", "0", "MKSTREAM");
      ask("EVAL", "for i = 1, 20000 do redis.call('xadd', KEYS[1], '*', 1, 1) end", "1", key);
    }

    String all = "XREADGROUP GROUP g c STREAMS " + String.join(" ", keys) + " >".repeat(100);
    assertThat(ask(all.split(" "))).startsWith("OOM");
    assertThat(delivers(all.replace("STREAMS", "COUNT 1000 STREAMS").split(" "))).isTrue();
  }

  private boolean delivers(String... words) throws IOException {
    client.send(words);
    return !RespClient.elements(client.receive(REPLY_MILLIS)).isEmpty();
  }

  @Test
  void aScriptGetsItsResultOrAnErrorAndTheServerLives() throws Exception {
    String flags = "local t = {} for i = 1, 8e6 do t[i] = true end ";
    List<String> replies =
        afterScripts(
            flags + "return table.maxn(t)",
            "local t = {} for i = 1, 10000 do t[i] = i end t[1] = t return cjson.encode(t)",
            "return cmsgpack.unpack(string.char(221, 255, 255, 255, 255):rep(20000))",
            "local s, t = ('x'):rep(1e6), {}"
                + " for i = 1, 4000 do t[i] = select(2, pcall(function() error(s) end)) end"
                + " for i = 1, 4000 do if #t[i] < 100 then return t[i] end end");

    assertThat(replies.get(0)).isEqualTo("8000000");
    assertThat(replies.get(1)).contains("excessive nesting");
    assertThat(replies.get(2)).contains("nested too deeply");
    assertThat(replies.get(3)).contains("not enough memory");
    stop();
    start("no");
    assertThat(
            afterScripts(
                    "local f, t = loadstring('return {' .. ('1,'):rep(2e5) .. '}'), {}"
                        + " for i = 1, 1000 do t[i] = f() end")
                .get(0))
        .contains("not enough memory");
  }

  /** Runs the scripts and returns their replies. */
  private List<String> afterScripts(String... scripts) throws Exception {
    List<String> replies = new ArrayList<>();
    for (String script : scripts) {
      replies.add(ask("EVAL", script, "0"));
    }
    return replies;
  }

  @Test
  void oversizedScriptsTransactionsAndRequestsAreRefused() throws Exception {
    String value = "x".repeat(100_000);
    stop();
    start("yes");
    assertThat(ask("EVAL", "while true do redis.call('set', 'k', ARGV[1]) end", "0", value))
        .startsWith("OOM too much at once");
    ask("MULTI");
    String answer = "QUEUED";
    while (answer.equals("QUEUED")) {
      answer = ask("SET", "queued", value);
    }
    assertThat(answer).startsWith("OOM too much at once");
    assertThat(ask("EXEC")).startsWith("EXECABORT");
    assertThatThrownBy(() -> client.send("SET", "k", value.repeat(600)))
        .isInstanceOf(IOException.class);
    assertThat(Query.text(server.port, "GET", "k")).isEqualTo(value);
  }

  private void start(String appends) throws IOException {
    server =
        Standalone.server(
            directory,
            Product.withJavaOptions("-Xmx256m", "server"),
            "--save",
            "",
            "--appendonly",
            appends);
    client = new RespClient(server.port, WAIT_MILLIS);
  }

  private String ask(String... words) throws IOException {
    client.send(words);
    return RespClient.text(client.receive(REPLY_MILLIS));
  }
}
