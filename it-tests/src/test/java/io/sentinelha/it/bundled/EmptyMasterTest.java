package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A master that restarts without its data is replaced before any replica syncs from it. */
final class EmptyMasterTest {

  private static final String ROUNDS = "reborn.masters";
  private static final int KEYS = 100;

  /** Whether the master restarts before or after the supervisors mark it as down. */
  enum Return {
    BEFORE_IT_IS_DOWN(10_000),
    AFTER_IT_IS_DOWN(1_000);

    private final int downAfterMillis;

    Return(int downAfterMillis) {
      this.downAfterMillis = downAfterMillis;
    }
  }

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource
  void noReplicaLosesItsDataAndOneIsPromoted(Return when) throws IOException, InterruptedException {
    List<List<String>> servers =
        DataServers.BUNDLED.commands(
            "--enable-debug-command", "yes", "--rdb-del-sync-files", "yes");
    try (ProcessGroup group =
        Product.group(when.downAfterMillis).servers(servers).start(directory)) {
      fill(group);
      for (int round = 1; round <= Soak.count(ROUNDS, 1, 5); round++) {
        restartEmpty(group, when);
      }
    }
  }

  /** Persistence is off and sync files are deleted, so a killed master loses all of these keys. */
  private static void fill(ProcessGroup group) throws IOException {
    try (RespClient client = group.serverAt(group.primary().port)) {
      for (int i = 0; i < KEYS; i++) {
        client.call("SET", "key" + i, Integer.toString(i));
      }
    }
    GroupWorkload.awaitSameData(group);
  }

  private static void restartEmpty(ProcessGroup group, Return when)
      throws IOException, InterruptedException {
    ServerProcess failing = group.primary();
    failing.kill();
    if (when == Return.AFTER_IT_IS_DOWN) {
      awaitDown(group, failing.port);
    }
    failing.restart();

    int master = awaitSwitchWithoutLoss(group);

    assertThat(GroupWorkload.keys(master)).isEqualTo(KEYS);
    group.awaitHealthy(WAIT_MILLIS);
    GroupWorkload.awaitSameData(group);
  }

  private static void awaitDown(ProcessGroup group, int failing) {
    ServerProcess supervisor = group.supervisors().get(0);
    until(
        "the master is marked as down",
        // The failover may finish between two polls, so a new master also counts.
        () ->
            Query.master(supervisor.port).getOrDefault("flags", "").contains("s_down")
                || Query.masterPort(supervisor.port).orElse(failing) != failing);
  }

  /** While waiting, checks that no replica loses a key. */
  private static int awaitSwitchWithoutLoss(ProcessGroup group) {
    int former = group.primary().port;
    List<Integer> replicas =
        group.servers().stream().map(s -> s.port).filter(port -> port != former).toList();
    ServerProcess supervisor = group.supervisors().get(0);
    until(
        "the supervisor reports a master other than " + former,
        () -> {
          for (int replica : replicas) {
            assertThat(GroupWorkload.keys(replica)).as("keys of %s", replica).isEqualTo(KEYS);
          }
          return Query.masterPort(supervisor.port).orElse(former) != former;
        });
    return group.awaitSwitch(WAIT_MILLIS);
  }
}
