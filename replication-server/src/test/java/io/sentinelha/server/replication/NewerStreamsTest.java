package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ReplicationTestNode.bundled;
import static io.sentinelha.server.replication.ReplicationTestNode.real;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares XNACK and the replication of idempotent producers with Redis 8. */
@NeedsRedis
final class NewerStreamsTest {

  private static final String RELEASES =
      """
      XNACK x g FAIL IDS 1 1
      XGROUP CREATE x g 0 MKSTREAM
      XADD x 1 f v
      XADD x 2 f v
      XADD x 3 f v
      XADD x 4 f v
      XREADGROUP GROUP g c COUNT 3 STREAMS x >
      XNACK x g OTHER IDS 1 1
      XNACK x g FAIL IDS 0 1
      XNACK x g FAIL IDS 2 1
      XNACK x g FAIL IDS 1 1 2
      XNACK x g FAIL IDS 2 1 y
      XNACK x g FAIL FORCE RETRYCOUNT 1
      XNACK x g FAIL IDS 1 1 RETRYCOUNT -1
      XNACK x g FAIL IDS 1 1 RETRYCOUNT y
      XNACK x g SILENT IDS 3 1 1 4
      XNACK x g FATAL IDS 1 2
      XNACK x g FAIL FORCE IDS 2 4 5
      XREADGROUP GROUP g d STREAMS x >
      XNACK x g FATAL IDS 1 4 RETRYCOUNT 7
      XAUTOCLAIM x g d 9000000 0
      XNACK x g FAIL IDS 2 2 3
      XCLAIM x g c 9000000 2
      XACK x g 3
      """;

  @TempDir Path directory;

  @Test
  void releasedEntriesAreTheSameOnMastersAndReplicas() throws Exception {
    try (var redis = real(ServerBinary.REDIS_8, directory.resolve("redis"));
        var ofRedis = bundled(directory.resolve("of-redis"));
        var server = bundled(directory.resolve("server"));
        var ofServer = real(directory.resolve("of-server"))) {
      ofRedis.follow(redis).caughtUpWith(redis);
      ofServer.follow(server).caughtUpWith(server);
      for (String command : RELEASES.lines().toList()) {
        assertThat(server.line(command)).as(command).isEqualTo(redis.line(command));
        ofRedis.caughtUpWith(redis);
        ofServer.caughtUpWith(server);
        String expected = pending(redis);
        assertThat(List.of(pending(server), pending(ofRedis))).as(command).containsOnly(expected);
        assertThat(pending(ofServer)).as(command).isEqualTo(expected.replace(":-1", "idle"));
      }
      assertThat(redis.info("sync_full")).isEqualTo("1");
    }
  }

  private static String pending(ReplicationTestNode node) throws IOException {
    return node.line("XPENDING x g - + 10").replaceAll(":\\d+\r\n:", "idle\r\n:");
  }

  @Test
  void aReplicaTakesIdempotentEntriesAndReportsThatItCannotDeduplicate() throws Exception {
    try (var redis = real(ServerBinary.REDIS_8, directory.resolve("redis"));
        var replica = bundled(directory.resolve("replica"))) {
      replica.follow(redis).caughtUpWith(redis);
      List<String> commands =
          List.of(
              "XADD x 1 f v",
              "XCFGSET x IDMP-MAXSIZE 50",
              "XIDMPRECORD x p h 1-0",
              "XADD x IDMP p i * f 1",
              "XADD x IDMP p i MAXLEN 0 * f 2",
              "XADD x ACKED IDMPAUTO p MAXLEN 2 * f 3",
              "XADD x IDMPAUTO p * f 3");
      for (String command : commands) {
        assertThat(redis.line(command)).as(command).doesNotStartWith("-");
      }
      replica.caughtUpWith(redis);

      assertThat(replica.line("XRANGE x - +"))
          .startsWith("*2")
          .isEqualTo(redis.line("XRANGE x - +"));
      assertThat(redis.info("sync_full")).isEqualTo("1");
      assertThat(replica.line("INFO replication"))
          .contains("replica_incomplete:1", "replica_lacks_idmp:1");
      replica.line("REPLICAOF NO ONE");
      for (String command : commands.subList(1, commands.size())) {
        assertThat(replica.line(command)).contains("does not support IDMP");
      }
    }
  }
}
