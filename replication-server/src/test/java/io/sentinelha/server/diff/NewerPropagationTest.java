package io.sentinelha.server.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis 7.0 can replicate from this server while clients use the commands of newer versions. */
@NeedsRedis
final class NewerPropagationTest {

  @TempDir Path folder;

  @Test
  void aRedis70ReplicaGetsTheSameData() throws Exception {
    try (ReplicationTestNode master = ReplicationTestNode.bundled(folder.resolve("master"));
        ReplicationTestNode replica = ReplicationTestNode.real(folder.resolve("replica"))) {
      replica.follow(master).caughtUpWith(master);
      master.call(SequenceGenerator.SMALL_NODES.toArray(String[]::new));
      for (int seed = 1; seed <= 20; seed++) {
        master.line("FLUSHALL");
        master.line("ZADD z0 1 a 2 b");
        master.line("ZADD z1 1 b 2 c");
        try (ServerConnections client = new ServerConnections(master.port(), false)) {
          ReplicaComparison.send(steps(seed), client);
        }
        replica.caughtUpWith(master);
        ReplicationTestNode.until(
            () -> replica.digest().equals(master.digest())); // Keys may expire.
        for (String query : List.of("XPENDING e0 g1", "XPENDING e0 g2")) {
          assertThat(replica.line(query)).as("seed %s", seed).isEqualTo(master.line(query));
        }
      }
      assertThat(replica.info("unexpected_error_replies")).isEqualTo("0");
      assertThat(master.info("sync_full")).isEqualTo("1");
    }
  }

  private static List<Step> steps(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ArgumentGenerator values = new ArgumentGenerator(random, 0);
    List<Grammar> grammars =
        Stream.of(
                "newer", "valkey9", "redis8", "redis8-streams", "redis8-streams", "stream-release")
            .map(name -> Grammar.of(name + ".txt"))
            .toList();
    return IntStream.range(0, 400)
        .mapToObj(i -> new Step(0, grammars.get(i % grammars.size()).make(values, random)))
        .toList();
  }
}
