package io.sentinelha.it.cluster;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two cluster members and a redis-sentinel monitor the same master. */
final class MixedListTest {

  @Test
  void theVoteOfRedisSentinelCompletesTheMajority(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (StaticSeedCluster seeds = new StaticSeedCluster(directory, 2)) {
      seeds.awaitFormed();
      seeds.monitorMaster();
      try (ServerProcess plain = redisSentinel(directory, seeds.master.port)) {
        for (ServerProcess supervisor : seeds.supervisors) {
          until("three voters are usable", () -> quorum(supervisor).startsWith("OK 3"));
        }
        seeds.supervisors.remove(1).kill();
        seeds.master.kill();
        seeds.awaitReplicaPromoted();
        until(
            "redis-sentinel follows",
            () -> StaticSeedCluster.masterPort(plain) == seeds.replica.port);
      }
      ServerProcess last = seeds.supervisors.get(0);
      until("the last supervisor reports NOQUORUM", () -> quorum(last).startsWith("NOQUORUM"));
      until(
          "the cluster has lost its quorum",
          () -> "lost".equals(StaticSeedCluster.status(last).get("quorum")));
      assertThat(Query.text(last.port, "SENTINEL", "CLUSTER", "LEAVE")).startsWith("NOQUORUM");
    }
  }

  private static String quorum(ServerProcess supervisor) throws IOException {
    return Query.text(supervisor.port, "SENTINEL", "CKQUORUM", "m");
  }

  private static ServerProcess redisSentinel(Path directory, int master) throws IOException {
    return Standalone.start(
        directory.resolve("plain"),
        Product.REDIS_SENTINEL,
        "sentinel monitor m 127.0.0.1 " + master + " 2",
        "sentinel down-after-milliseconds m 1000");
  }
}
