package io.sentinelha.server.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.NeedsRedis;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the replies to Lua scripts with those of redis-server. */
@NeedsRedis
final class ScriptRepliesTest {

  private static ReplicationTestNode ours;
  private static ReplicationTestNode real;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    ours = ReplicationTestNode.bundled(folder.resolve("ours"));
    real = ReplicationTestNode.real(folder.resolve("real"));
  }

  @AfterAll
  static void stop() throws IOException {
    ours.close();
    real.close();
  }

  static Stream<String> scripts() throws IOException {
    try (InputStream in = ScriptRepliesTest.class.getResourceAsStream("scripts.txt")) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"));
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void theReplyIsThatOfRedis(String script) throws IOException {
    String[] request = {"EVAL", script, "1", "k", "7", "x"};

    assertThat(ours.call(request)).isEqualTo(real.call(request));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          return ("x"):rep(2^31)                                        | not enough memory
          return assert(loadstring("return " .. ("("):rep(1e5)))        | too many syntax levels
          return assert(loadstring("return 1" .. ("+1"):rep(1e5)))      | too many syntax levels
          return assert(loadstring(("return " .. ("("):rep(90) .. 1 .. (("+1"):rep(700) .. ")"):rep(90)))) | too many syntax levels
          loadstring("local function f() return " .. ("("):rep(20) .. "f()" .. (("+1"):rep(700) .. ")"):rep(20) .. " end f()")() | stack overflow
          return ("a"):match(("a?"):rep(1e5))                           | pattern too complex
          return cmsgpack.unpack(string.char(145):rep(1e5))             | nested too deeply
          local function f() table.sort({1, 2}, f) end f()              | stack overflow
          return tostring(setmetatable({}, {__tostring = tostring}))    | stack overflow
          """)
  void resourceExhaustionIsAScriptError(String script, String error) throws IOException {
    assertThat(ours.call("EVAL", script, "0")).startsWith("-ERR").contains(error);
    assertThat(ours.call("EVAL", "return 1", "0")).isEqualTo(":1\r\n");
  }
}
