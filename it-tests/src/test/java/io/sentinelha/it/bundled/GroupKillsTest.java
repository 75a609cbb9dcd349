package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.FirstTier;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A group goes through several failovers in a row. {@code -Dfailovers=n} sets their number. */
final class GroupKillsTest {

  private static final String ROUNDS = "failovers";
  private static final int DOWN_AFTER_MILLIS = 1_000;
  private static final int STEADY_WRITES = 100;

  @TempDir private Path directory;

  @Test
  @FirstTier
  void killedBundledMasterIsReplacedAndRejoinsAsReplica() throws IOException, InterruptedException {
    failOver(DataServers.BUNDLED, Soak.choose(1, 10), 0);
  }

  /** In CI, MasterFaultTest kills and pauses the master of a group that has only Redis. */
  static List<Arguments> groupsWithRedis() {
    return Soak.choose(
        List.of(Arguments.of(DataServers.MIXED, 1, 0)),
        List.of(Arguments.of(DataServers.MIXED, 10, 1), Arguments.of(DataServers.REDIS, 10, 1)));
  }

  @ParameterizedTest
  @MethodSource("groupsWithRedis")
  void failedMasterInGroupWithRedisIsReplacedAndRejoinsAsReplica(
      DataServers kind, int kills, int pauses) throws IOException, InterruptedException {
    failOver(kind, kills, pauses);
  }

  private void failOver(DataServers kind, int usualKills, int pauses)
      throws IOException, InterruptedException {
    int kills = Integer.getInteger(ROUNDS, usualKills);
    List<List<String>> servers = kind.commands("--enable-debug-command", "yes");
    try (ProcessGroup group = Product.group(DOWN_AFTER_MILLIS).servers(servers).start(directory)) {
      for (int round = 1; round <= kills + pauses; round++) {
        failMaster(group, "round" + round, round > kills);
      }
    }
  }

  private static void failMaster(ProcessGroup group, String round, boolean pauses)
      throws IOException, InterruptedException {
    ServerProcess failing = group.primary();
    int master;
    try (SentinelWriter writer = GroupWorkload.rateLimitedWriter(group, round)) {
      GroupWorkload.awaitWrites(List.of(writer), STEADY_WRITES);

      long struck = System.nanoTime();
      if (pauses) {
        failing.pause();
      } else {
        failing.kill();
      }

      master = group.awaitSwitch(WAIT_MILLIS);
      GroupWorkload.awaitWritesElsewhere(List.of(writer), failing.port, struck);
      if (pauses) {
        failing.resume();
      } else {
        failing.restart();
      }
      until(
          round + ": the former master follows the new one",
          () -> group.follows(failing.port, master));
      group.awaitHealthy(WAIT_MILLIS);
      assertThat(writer.latest().orElseThrow().port()).as(round).isEqualTo(master);
    }
    GroupWorkload.awaitSameData(group);
    assertThat(GroupWorkload.keys(master)).as(round).isGreaterThan(STEADY_WRITES / 2);
  }
}
