package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the hash commands with Redis 8 and Valkey 9. {@code -Ddiff.hashes} sets their number.
 */
@NeedsRedis
public final class FieldExpiryParityTest {

  public static final List<String> COMMANDS =
      List.of(
          "hexpire",
          "hpexpire",
          "hexpireat",
          "hpexpireat",
          "httl",
          "hpttl",
          "hexpiretime",
          "hpexpiretime",
          "hpersist",
          "hgetdel",
          "hgetex",
          "hsetex");

  private static final String EDGE_CASES =
      """
      set s v
      hset h c 1
      hexpire h 200 NX XX FIELDS 1 c
      hexpire h 200 foo FIELDS 1 c
      hexpire h 200 FIELDS 2 c
      hexpire h 200 FIELDS 1 c d
      hexpire h 200 FIELDS 0 c
      hexpire h 200 FIELDS 99999999999 c
      hexpire h 200 NX FIELDS 1
      hexpire h 200 NX NX NX
      hexpire h 1 FIELDS 1 a FIELDS 1 b
      hexpire h -1 FIELDS 1 a
      hexpire h x FIELDS 1 c
      hexpire s x FIELDS 1 c
      hexpire h 9000 FIELDS 1 c NX
      hpexpireat h 70368744177664 FIELDS 1 c
      hpexpireat h 9000000000001 FIELDS 1 c
      hexpiretime h FIELDS 1 c
      object encoding h
      httl h x 1 a
      httl h FIELDS 0 a
      hpersist h FIELDS 2 a
      hsetex h EX 1 PX 1 FIELDS 1 a 1
      hsetex h FNX FXX FIELDS 1 a 1
      hsetex h FIELDS 2 a 1
      hsetex h PERSIST FIELDS 1 a 1
      hsetex h FIELDS 1 a 1 EX
      hsetex s FIELDS 0 a 1
      hsetex h EX 1 FNX FIELDS
      hgetex h EX 1 PERSIST FIELDS 1 b
      hgetex h KEEPTTL FIELDS 1 b
      hgetex s FIELDS 0 b
      hgetdel s FIELDS 2 a
      debug digest
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource(names = {"REDIS_8", "VALKEY_9"})
  void generatedCommandsGiveTheSameReplies(ServerBinary binary) throws Exception {
    try (var real = ReplicationTestNode.real(binary, directory.resolve("real"));
        var bundled = ReplicationTestNode.bundled(directory.resolve("bundled"))) {
      HashWorkload workload = new HashWorkload();
      for (int left = Integer.getInteger("diff.hashes", 3000); left > 0; left--) {
        String command = workload.next();
        assertThat(bundled.line(command)).as(command).isEqualTo(real.line(command));
      }
      assertThat(HashWorkload.state(bundled)).isEqualTo(HashWorkload.state(real));
    }
  }

  @Test
  void errorsEventsAndDescriptionsAreThoseOfRedis() throws Exception {
    try (var real = ReplicationTestNode.real(ServerBinary.REDIS_8, directory.resolve("real"));
        var bundled = ReplicationTestNode.bundled(directory.resolve("bundled"))) {
      assertThat(transcript(bundled)).containsExactlyElementsOf(transcript(real));
    }
  }

  private static List<String> transcript(ReplicationTestNode server) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String command : EDGE_CASES.lines().toList()) {
      lines.add(command + ": " + server.line(command));
    }
    for (String name : COMMANDS) {
      lines.add(
          server
              .call("COMMAND", "INFO", name)
              .replaceAll("\\*8\r\n\\$5\r\nnotes\r\n.*\r\n.*", "*6"));
    }
    try (RawClient listener = new RawClient(server.port())) {
      server.line("CONFIG SET notify-keyspace-events Khg");
      listener.call("PSUBSCRIBE", "*");
      new HashWorkload().run(server);
      server.line("PUBLISH finished now");
      for (String event = listener.receive();
          !event.contains("finished");
          event = listener.receive()) {
        lines.add(event);
      }
    }
    return lines.stream().map(line -> line.replace("\r\n", " ")).toList();
  }
}
