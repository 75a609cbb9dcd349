package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.FirstTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills the master repeatedly, with bundled and mixed data servers. A group of redis-server nodes
 * alone is covered by other tests, and runs here only if {@code -Dfailovers=n} sets the number of
 * rounds.
 */
final class GroupKillsTest {

  private static final String ROUNDS = "failovers";
  private static final int DOWN_AFTER_MILLIS = 1_000;
  private static final int STEADY_WRITES = 100;

  @TempDir private Path directory;

  @Test
  @FirstTier
  void killedBundledMasterIsReplacedAndRejoinsAsReplica() throws IOException, InterruptedException {
    failOver(DataServers.BUNDLED);
  }

  @ParameterizedTest
  @MethodSource("kindsWithRedis")
  void killedMasterInGroupWithRedisIsReplacedAndRejoinsAsReplica(DataServers kind)
      throws IOException, InterruptedException {
    failOver(kind);
  }

  private void failOver(DataServers kind) throws IOException, InterruptedException {
    int rounds = GroupWorkload.rounds(ROUNDS, usualRounds(kind));
    List<List<String>> servers = kind.commands("--enable-debug-command", "yes");
    try (ProcessGroup group =
        ProcessGroup.start(Product.group(DOWN_AFTER_MILLIS, servers), directory)) {
      for (int round = 1; round <= rounds; round++) {
        killMaster(group, "round" + round);
      }
    }
  }

  private static List<DataServers> kindsWithRedis() {
    return System.getProperty(ROUNDS) == null
        ? List.of(DataServers.MIXED)
        : List.of(DataServers.MIXED, DataServers.REDIS);
  }

  private static int usualRounds(DataServers kind) {
    return kind == DataServers.BUNDLED ? 2 : 1;
  }

  private static void killMaster(ProcessGroup group, String round)
      throws IOException, InterruptedException {
    ServerProcess failing = group.primary();
    int master;
    try (SentinelWriter writer = GroupWorkload.rateLimitedWriter(group, round)) {
      GroupWorkload.awaitWrites(List.of(writer), STEADY_WRITES);

      long struck = System.nanoTime();
      failing.kill();

      master = group.awaitSwitch(GroupWorkload.WAIT_MILLIS);
      GroupWorkload.awaitWritesElsewhere(List.of(writer), failing.port, struck);
      failing.restart();
      Await.until(
          round + ": the former master follows the new one",
          GroupWorkload.WAIT_MILLIS,
          () -> group.follows(failing.port, master));
    }
    group.awaitHealthy(GroupWorkload.WAIT_MILLIS);
    GroupWorkload.awaitSameData(group);
    assertThat(GroupWorkload.keys(group, master)).as(round).isGreaterThan(STEADY_WRITES / 2);
  }
}
