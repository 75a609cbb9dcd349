package io.sentinelha.server.persist;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaying an AOF reproduces the data that its commands originally produced. */
final class ReplayTest {

  private static final String[] ON = {"appendonly", "yes", "appendfsync", "always"};

  @TempDir Path folder;

  /** Starts a server with its clock advanced by the given time. */
  private PersistentTestEngine startedAfter(long millis) throws IOException {
    PersistentTestEngine server = PersistentTestEngine.beforeLoading(folder, ON);
    server.time.pass(millis);
    server.persistence.load();
    server.awaitHelpers(() -> server.ended >= 0 || server.info("loading").equals("0"));
    assertThat(server.ended).isEqualTo(-1);
    return server;
  }

  private void append(String... words) throws IOException {
    StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      command.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    Files.write(
        folder.resolve("appendonlydir/appendonly.aof.1.incr.aof"),
        command.toString().getBytes(ISO_8859_1),
        StandardOpenOption.APPEND);
  }

  @ParameterizedTest(name = "rewritten: {0}")
  @ValueSource(strings = {"no", "as a dump", "as commands"})
  void aKeyThatHasExpiredDoesNotComeBackInPart(String rewritten) throws Exception {
    try (PersistentTestEngine server = new PersistentTestEngine(folder, ON)) {
      server.line("INCR hits");
      server.line("EXPIRE hits 3");
      server.line("SET text a PX 3000");
      server.line("RPUSH list a");
      server.line("PEXPIRE list 3000");
      server.line("HSET hash f 1");
      server.line("EXPIREAT hash " + (server.time.millis() / 1000 + 3));
      server.line("SET got a");
      server.line("GETEX got EX 3");
      server.line("SET kept a EX 1000");
      if (!rewritten.equals("no")) {
        server.line(
            "CONFIG SET aof-use-rdb-preamble " + (rewritten.equals("as a dump") ? "yes" : "no"));
        server.line("BGREWRITEAOF");
        server.awaitHelpers(() -> server.info("aof_rewrite_in_progress").equals("0"));
      }
      server.line("INCR hits");
      server.line("INCR hits");
      server.line("APPEND text b");
      server.line("RPUSH list b");
      server.line("HINCRBY hash f 1");
      server.line("SETRANGE got 1 b");
      server.line("APPEND kept b");
    }
    try (PersistentTestEngine server = startedAfter(4_000)) {
      assertThat(server.line("EXISTS hits text list hash got")).isEqualTo(":0\r\n");
      assertThat(server.line("GET kept")).isEqualTo("$2\r\nab\r\n");
      assertThat(server.line("TTL kept")).isEqualTo(":996\r\n");
      server.line("INCR hits");
    }
    try (PersistentTestEngine server = startedAfter(5_000)) {
      assertThat(server.line("GET hits")).isEqualTo("$1\r\n1\r\n");
      assertThat(server.line("TTL hits")).isEqualTo(":-1\r\n");
    }
  }

  @Test
  void aStreamThatWasShortenedWithALimitIsTheSameAgain() throws Exception {
    String digest;
    try (PersistentTestEngine server = new PersistentTestEngine(folder, ON)) {
      server.line("CONFIG SET stream-node-max-entries 2");
      for (int i = 1; i < 10; i++) {
        server.line("XADD e " + i + "-1 f " + i);
      }
      assertThat(server.line("XTRIM e MAXLEN ~ 6 LIMIT 10")).isEqualTo(":2\r\n");
      server.line("XADD e MAXLEN ~ 4 LIMIT 10 10-1 f v");
      server.line("XADD e MINID ~ 8-0 LIMIT 10 11-1 f v");
      assertThat(server.line("XLEN e")).isEqualTo(":5\r\n");
      digest = server.digest();
    }
    try (PersistentTestEngine server = startedAfter(0)) {
      assertThat(server.line("XLEN e")).isEqualTo(":5\r\n");
      assertThat(server.digest()).isEqualTo(digest);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LPUSH a x",
        "ARSET r 0 x",
        "BITOP NEWER d a",
        "XADD s NEWER p i 1-1 f v",
        "MULTI;SET b 1 NEWER;SET c 1;EXEC",
        "MULTI;NEWER;EXEC"
      })
  void aCommandThatCannotBeRunStopsTheStartUnlessGapsAreAllowed(String commands) throws Exception {
    try (PersistentTestEngine server = new PersistentTestEngine(folder, ON)) {
      server.line("SET a 1");
    }
    for (String command : commands.split(";", -1)) {
      append(command.split(" "));
    }
    append("INCR", "a");
    try (PersistentTestEngine server = new PersistentTestEngine(folder, ON)) {
      assertThat(server.ended).isEqualTo(1);
    }
    try (PersistentTestEngine server =
        new PersistentTestEngine(folder, "appendonly", "yes", "aof-load-incomplete", "yes")) {
      assertThat(server.line("GET a")).isEqualTo("$1\r\n2\r\n");
      assertThat(server.line("INFO stats")).contains("unexpected_error_replies:1\r\n");
    }
  }

  @Test
  void optionsOfRedis8AreLoaded() throws Exception {
    try (PersistentTestEngine server = new PersistentTestEngine(folder, ON)) {
      server.line("MSET a s b A");
      server.line("ZADD z 7 m");
    }
    append("XADD s KEEPREF 1-1 f v".split(" "));
    append("BITOP DIFF d a b".split(" "));
    append("ZUNIONSTORE u 2 z z AGGREGATE COUNT".split(" "));
    try (PersistentTestEngine server = startedAfter(0)) {
      assertThat(server.line("XLEN s")).isEqualTo(":1\r\n");
      assertThat(server.line("GET d")).isEqualTo("$1\r\n2\r\n");
      assertThat(server.line("ZSCORE u m")).isEqualTo("$1\r\n2\r\n");
    }
  }

  @Test
  void commandsForADatabaseThatIsMissingDoNotGoIntoAnother() throws Exception {
    try (PersistentTestEngine server = new PersistentTestEngine(folder, ON)) {
      server.line("SELECT 9");
      server.line("SET a 1");
    }
    try (PersistentTestEngine server =
        new PersistentTestEngine(
            folder, "appendonly", "yes", "aof-load-incomplete", "yes", "databases", "2")) {
      assertThat(server.ended).isEqualTo(1);
    }
  }
}
