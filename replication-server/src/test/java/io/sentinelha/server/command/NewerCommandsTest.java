package io.sentinelha.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.engine.TestClient;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.ServerBinary;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests aspects of the commands after Redis 7.0 that the differential tester does not reach. */
final class NewerCommandsTest {

  private final TestEngine server = new TestEngine(CommandFamilies.all());
  private final TestClient client = server.client();

  @Test
  void noTouchCoversScriptsButNotTouch() {
    client.line("SET k v");
    client.line("CLIENT NO-TOUCH on");
    server.pass(10_000);
    client.line("GET k");
    client.call("EVAL", "return redis.call('get', 'k')", "0");
    assertThat(client.line("OBJECT IDLETIME k")).isEqualTo(":10\r\n");
    client.line("TOUCH k");
    assertThat(client.line("OBJECT IDLETIME k")).isEqualTo(":0\r\n");
  }

  @Test
  void scansCanOmitValuesAndScores() {
    client.line("HSET h a 1 b 2");
    client.line("ZADD z 1 a 2 b");
    String onlyA = "*2\r\n$1\r\n0\r\n*1\r\n$1\r\na\r\n";

    assertThat(client.line("HSCAN h 0 NOVALUES MATCH a")).isEqualTo(onlyA);
    assertThat(client.line("ZSCAN z 0 MATCH a NOSCORES")).isEqualTo(onlyA);
    assertThat(client.line("ZSCAN z 0 NOVALUES")).startsWith("-ERR syntax");
  }

  @Test
  void resetEndsNoTouchAndKeepsTheLibrary() {
    client.line("CLIENT SETINFO lib-name x");
    client.line("CLIENT NO-TOUCH on");
    assertThat(client.line("CLIENT INFO")).contains("flags=T ");
    client.line("RESET");
    assertThat(client.line("CLIENT INFO")).contains("flags=N ", "lib-name=x ");
  }

  @Test
  void aclChecksEveryKeyOfMsetexAndNoValue() {
    client.line("ACL SETUSER default resetkeys ~k*");
    assertThat(client.line("MSETEX 2 k1 a k2 b EX 10")).isEqualTo(":1\r\n");
    assertThat(client.line("MSETEX 2 k1 a other b")).startsWith("-NOPERM");
  }

  @Test
  void aLargeCountedUnionIsPropagatedInFull() {
    for (int i = 0; i < 1100; i++) {
      client.line("ZADD z 7 m" + i);
    }
    client.line("ZUNIONSTORE z 2 z z AGGREGATE COUNT");
    assertThat(server.stream).noneMatch(command -> command.contains("COUNT"));
    TestClient replica = new TestEngine(CommandFamilies.all()).client();
    server.stream.forEach(replica::line);
    assertThat(replica.line("ZCOUNT z 2 2")).isEqualTo(":1100\r\n");
  }

  @Test
  @NeedsRedis
  void digestsEqualThoseOfRedis8(@TempDir Path folder) throws Exception {
    byte[] bytes = new byte[2200];
    new SplittableRandom(1).nextBytes(bytes);
    String[] request = {
      "EVAL",
      """
      local digests = {}
      for length = 0, #ARGV[1] do
        redis.call('set', 'k', ARGV[1]:sub(1, length))
        digests[length + 1] = redis.call('digest', 'k')
      end
      return digests\
      """,
      "0",
      new String(bytes, ISO_8859_1)
    };
    try (RealServer redis = RealServer.start(ServerBinary.REDIS_8, folder);
        RawClient real = new RawClient(redis.port())) {
      assertThat(client.call(request)).startsWith("*2201").isEqualTo(real.call(request));
    }
  }
}
