package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares edge cases with redis-server that the generated differential tests do not cover. */
@NeedsRedis
final class RedisEdgeCaseParityTest {

  private ReplicationTestNode ours;
  private ReplicationTestNode real;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    ours = ReplicationTestNode.bundled(folder.resolve("ours"));
    real = ReplicationTestNode.real(folder.resolve("real"));
  }

  @AfterEach
  void stop() throws IOException {
    ours.close();
    real.close();
  }

  private void same(String... words) throws IOException {
    assertThat(ours.call(words)).as(words[0]).isEqualTo(real.call(words));
  }

  private void sameLines(String... lines) throws IOException {
    for (String line : lines) {
      same(line.split(" "));
    }
  }

  @Test
  void anUnchangedRequirepassLeavesThePasswordOfARule() throws IOException {
    sameLines("ACL SETUSER default >secret");
    same("CONFIG", "SET", "requirepass", "");

    for (ReplicationTestNode server : List.of(ours, real)) {
      try (RawClient stranger = new RawClient(server.port())) {
        assertThat(stranger.call("GET", "k")).startsWith("-NOAUTH");
      }
    }
  }

  @Test
  void aStatusOrAnErrorOfAnyLengthIsSent() throws IOException {
    same("EVAL", "return redis.status_reply(string.rep('x', 70000))", "0");
    same("EVAL", "return redis.error_reply('LONG ' .. string.rep('x', 70000))", "0");
    same("PING");
  }

  @Test
  void aSubcommandCalledResetIsQueued() throws IOException {
    sameLines("MULTI", "SLOWLOG RESET", "LATENCY RESET", "EXEC");
  }

  @Test
  void tooFewReplicasStopOnlyTransactionsThatWrite() throws IOException {
    sameLines("CONFIG SET min-replicas-to-write 1", "MULTI", "PUBLISH news 1");
    same("EVAL", "return redis.call('get', 'k')", "0");
    sameLines("EXEC", "MULTI");
    same("EVAL", "return redis.pcall('set', 'k', 1)", "0");
    sameLines("EXEC", "EXISTS k");
  }

  @Test
  void theErrorOfAScriptMakesNoLineInInfo() throws IOException {
    ours.call("EVAL", "return redis.error_reply('A:B\\r\\nrole:slave x')", "0");

    assertThat(ours.line("INFO errorstats")).contains("errorstat_A_B:").doesNotContain("role");
  }

  @Test
  void zerosOfBothSignsAddUpToZero() throws IOException {
    sameLines("ZADD z 0 m", "ZUNION 2 z z WEIGHTS -1 1 WITHSCORES");
  }
}
