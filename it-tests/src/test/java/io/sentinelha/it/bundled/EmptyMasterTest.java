package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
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
  private enum Return {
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
        ProcessGroup.start(Product.group(when.downAfterMillis, servers), directory)) {
      fill(group);
      for (int round = 1; round <= GroupWorkload.rounds(ROUNDS, 1); round++) {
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

    assertThat(GroupWorkload.keys(group, master)).isEqualTo(KEYS);
    group.awaitHealthy(GroupWorkload.WAIT_MILLIS);
    GroupWorkload.awaitSameData(group);
  }

  private static void awaitDown(ProcessGroup group, int failing) {
    ServerProcess supervisor = group.supervisors().get(0);
    Await.until(
        "the master is marked as down",
        GroupWorkload.WAIT_MILLIS,
        () -> {
          try (RespClient client = group.supervisorAt(supervisor.port)) {
            // The failover may finish between two polls, so a new master also counts.
            return RespClient.toMap(client.call("SENTINEL", "MASTER", ProcessGroup.NAME))
                    .getOrDefault("flags", "")
                    .contains("s_down")
                || ProcessGroup.primaryAt(client).filter(port -> port != failing).isPresent();
          }
        });
  }

  /** While waiting, checks that no replica loses a key. */
  private static int awaitSwitchWithoutLoss(ProcessGroup group) {
    int former = group.primary().port;
    List<Integer> replicas =
        group.servers().stream().map(s -> s.port).filter(port -> port != former).toList();
    ServerProcess supervisor = group.supervisors().get(0);
    Await.until(
        "the supervisor reports a master other than " + former,
        GroupWorkload.WAIT_MILLIS,
        () -> {
          for (int replica : replicas) {
            assertThat(GroupWorkload.keys(group, replica))
                .as("keys of %s", replica)
                .isEqualTo(KEYS);
          }
          try (RespClient client = group.supervisorAt(supervisor.port)) {
            return ProcessGroup.primaryAt(client).filter(port -> port != former).isPresent();
          }
        });
    return group.awaitSwitch(GroupWorkload.WAIT_MILLIS);
  }
}
