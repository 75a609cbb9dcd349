package io.sentinelha.it.hostile;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Malformed input gets an error and a disconnect; unusual but valid requests get a reply. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class MalformedInputTest {

  private static final String PROTOCOL = "-ERR Protocol error: ";
  private static final int HALVES = 500;
  private static final int GARBAGE_BYTES = 1 << 16;

  @AutoClose private StandaloneSupervisor daemon;
  @AutoClose private StandaloneSupervisor guarded;
  @AutoClose private LatencyProbeClient bystander;

  @BeforeAll
  void start(@TempDir Path directory, @TempDir Path other) throws IOException {
    daemon = StandaloneSupervisor.start(directory);
    guarded = StandaloneSupervisor.start(other, "requirepass secret");
    bystander = new LatencyProbeClient(daemon.port());
  }

  @AfterAll
  void othersWereServed() throws InterruptedException {
    bystander.assertServed();
  }

  static List<Arguments> fatal() {
    return List.of(
        Arguments.of("*99999999999\r\n", PROTOCOL + "invalid multibulk length"),
        Arguments.of("*2147483648\r\n", PROTOCOL + "invalid multibulk length"),
        Arguments.of("*abc\r\n", PROTOCOL + "invalid multibulk length"),
        Arguments.of("*\r\n", PROTOCOL + "invalid multibulk length"),
        Arguments.of("*1\r\n$-1\r\n", PROTOCOL + "invalid bulk length"),
        Arguments.of("*1\r\n$-2147483649\r\n", PROTOCOL + "invalid bulk length"),
        Arguments.of("*1\r\n$1048577\r\n", PROTOCOL + "invalid bulk length"),
        Arguments.of("*1\r\n$9223372036854775808\r\n", PROTOCOL + "invalid bulk length"),
        Arguments.of("*1\r\n$\r\n", PROTOCOL + "invalid bulk length"),
        Arguments.of("*1\r\n:5\r\n", PROTOCOL + "expected '$', got ':'"),
        Arguments.of("*1\r\n".repeat(10_000), PROTOCOL + "expected '$', got '*'"),
        Arguments.of("*1\r\n%7\r\n", PROTOCOL + "expected '$', got '%'"),
        Arguments.of("*" + "1".repeat(70_000), PROTOCOL + "too big mbulk count string"),
        Arguments.of("*1\r\n$" + "1".repeat(70_000), PROTOCOL + "too big bulk count string"),
        Arguments.of("A".repeat(70_000), PROTOCOL + "too big inline request"),
        Arguments.of("ping \"abc\r\n", PROTOCOL + "unbalanced quotes in request"),
        Arguments.of("POST / HTTP/1.1\r\n", ""));
  }

  @ParameterizedTest(name = "{index}: {1}")
  @MethodSource("fatal")
  void brokenFramesEndTheConnection(String bytes, String error) throws IOException {
    try (RawClient wire = daemon.wire()) {
      assertThat(wire.sendRaw(bytes).takeAll()).startsWith(error).hasSizeLessThan(200);
    }
  }

  static List<Arguments> harmless() {
    return List.of(
        Arguments.of("*0\r\n*-1\r\n*-5\r\n\r\n\n\r\nPING\r\n", "+PONG\r\n"),
        Arguments.of("*2\r\n$4\r\nPING\r\n$3\r\na\0b\r\n", "$3\r\n"),
        Arguments.of("*1\r\n$3\r\na\0b\r\n", "-ERR unknown command 'a"),
        Arguments.of("*1\r\n$0\r\n\r\n", "-ERR unknown command ''"),
        Arguments.of(
            "*3\r\n$8\r\nSENTINEL\r\n$6\r\nMASTER\r\n$9\r\nmymaster\0\r\n",
            "-ERR No such master with that name\r\n"),
        Arguments.of(
            "*2\r\n$8\r\nSENTINEL\r\n$8\r\nMASTERS\0\r\n", "-ERR unknown subcommand 'MASTERS"),
        Arguments.of("\u00ff\u00fe\u0000\u0001\r\n", "-ERR unknown command"),
        Arguments.of("*2\r\n$4\r\nPING\r\n$1048576\r\n" + "x".repeat(1 << 20) + "\r\n", "$1048576"),
        Arguments.of("*65536\r\n" + "$4\r\nPING\r\n".repeat(65_536), "-ERR wrong number"));
  }

  @ParameterizedTest(name = "{index}: {1}")
  @MethodSource("harmless")
  void oddRequestsGetAnAnswer(String bytes, String answer) throws IOException {
    try (RawClient wire = daemon.wire()) {
      assertThat(wire.sendRaw(bytes).takeUntil("\r\n")).startsWith(answer);
      assertThat(wire.sendRaw("PING end\r\n").takeUntil("$3\r\nend\r\n")).doesNotContain("<end>");
    }
  }

  static List<Arguments> refusedBeforeAuthentication() {
    return List.of(
        Arguments.of("*11\r\n", PROTOCOL + "unauthenticated multibulk length"),
        Arguments.of("*1\r\n$16385\r\n", PROTOCOL + "unauthenticated bulk length"),
        Arguments.of("SENTINEL MASTERS\r\nquit\r\n", "-NOAUTH Authentication required.\r\n+OK"),
        Arguments.of("PING\r\nquit\r\n", "-NOAUTH Authentication required.\r\n+OK"),
        Arguments.of("AUTH wrong\r\nquit\r\n", "-WRONGPASS "),
        Arguments.of("A".repeat(70_000), PROTOCOL + "too big inline request"));
  }

  @ParameterizedTest(name = "{index}: {1}")
  @MethodSource("refusedBeforeAuthentication")
  void unauthenticatedClientsHaveStricterLimits(String bytes, String error) throws IOException {
    try (RawClient wire = guarded.wire()) {
      assertThat(wire.sendRaw(bytes).takeAll()).startsWith(error).hasSizeLessThan(200);
    }
  }

  @Test
  void garbageEndsOrIsRefused() throws IOException {
    Random random = new Random(7);
    for (int i = 0; i < 50; i++) {
      byte[] bytes = new byte[GARBAGE_BYTES];
      random.nextBytes(bytes);
      try (RawClient wire = daemon.wire()) {
        wire.sendRaw(new String(bytes, StandardCharsets.ISO_8859_1));
        wire.endOutput();
        assertThat(wire.takeAll()).doesNotContain("+PONG");
      }
    }
  }

  @Test
  void partialRequestsLeakNoConnections() throws IOException {
    int before = daemon.connectedClients();
    List<RawClient> halves = new ArrayList<>();
    for (int i = 0; i < HALVES; i++) {
      RawClient wire = daemon.wire();
      wire.sendRaw("*3\r\n$8\r\nSENTINEL\r\n$6\r\nMAS".substring(0, 1 + i % 24));
      halves.add(wire);
    }
    for (RawClient wire : halves) {
      wire.close();
    }
    until("the connections are closed", () -> daemon.connectedClients() <= before);
  }
}
