package io.sentinelha.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
          Await.until(
              "three voters are usable",
              StaticSeedCluster.WAIT_MILLIS,
              () -> quorum(supervisor).startsWith("OK 3"));
        }
        seeds.supervisors.remove(1).kill();
        seeds.master.kill();
        seeds.awaitReplicaPromoted();
        Await.until(
            "redis-sentinel follows",
            StaticSeedCluster.WAIT_MILLIS,
            () -> StaticSeedCluster.masterPort(plain) == seeds.replica.port);
      }
      ServerProcess last = seeds.supervisors.get(0);
      Await.until(
          "the last supervisor reports NOQUORUM",
          StaticSeedCluster.WAIT_MILLIS,
          () -> quorum(last).startsWith("NOQUORUM"));
      Await.until(
          "the cluster has lost its quorum",
          StaticSeedCluster.WAIT_MILLIS,
          () -> "lost".equals(StaticSeedCluster.status(last).get("quorum")));
      assertThat(StaticSeedCluster.answer(last, "SENTINEL", "CLUSTER", "LEAVE"))
          .startsWith("NOQUORUM");
    }
  }

  private static String quorum(ServerProcess supervisor) throws IOException {
    return StaticSeedCluster.answer(supervisor, "SENTINEL", "CKQUORUM", "m");
  }

  private static ServerProcess redisSentinel(Path directory, int master) throws IOException {
    int port = Ports.free(1).get(0);
    Path own = Files.createDirectories(directory.resolve("plain"));
    Path conf = own.resolve("sentinel.conf");
    Files.write(
        conf,
        List.of(
            "port " + port,
            "sentinel monitor m 127.0.0.1 " + master + " 2",
            "sentinel down-after-milliseconds m 1000"));
    return ServerProcess.start(
        List.of("redis-server", conf.toString(), "--sentinel"), own, "redis-sentinel", port);
  }
}
