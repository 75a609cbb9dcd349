package io.sentinelha.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maintenance: a master that dies while failovers are paused is replaced when they are resumed. */
final class PauseTest {

  private static final int WAIT_MILLIS = 60_000;
  private static final String REASON = "new \"racks\" in C:\\";

  @Test
  void aPausedMasterIsReplacedOnlyAfterResume(@TempDir Path directory)
      throws IOException, InterruptedException {
    // The supervisors must restart within ten times down-after, or the replicas count as stale.
    try (ProcessGroup group = ProcessGroup.start(Product.group(6_000), directory)) {
      Await.until(
          "all supervisors accept the pause",
          WAIT_MILLIS,
          () ->
              ask(group, 0, "PAUSE", ProcessGroup.NAME, "3600", "REASON", REASON)
                  .contains("Paused at 3 of 3 supervisors"));
      int before = group.primary().port;
      group.primary().kill();
      for (ServerProcess supervisor : group.supervisors()) {
        Await.until(
            "the failover is held back",
            WAIT_MILLIS,
            () -> supervisor.output().contains("+failover-held-back"));
      }
      assertThat(group.supervisors().get(0).output())
          .contains("operator: new \\\"racks\\\" in C:\\\\\"\n");
      assertThat(ask(group, 1, "CKQUORUM", ProcessGroup.NAME)).contains("PAUSED 3 usable", REASON);

      // All supervisors are killed, so the first one can only learn of the pause from its disk.
      for (ServerProcess supervisor : group.supervisors()) {
        supervisor.kill();
      }
      group.supervisors().get(0).restart();
      Await.until("the first supervisor is paused", WAIT_MILLIS, () -> isPaused(group, 0));
      group.supervisors().get(1).restart();
      group.supervisors().get(2).restart();
      Await.until(
          "the other supervisors are paused",
          WAIT_MILLIS,
          () -> isPaused(group, 1) && isPaused(group, 2));
      for (int i = 0; i < group.supervisors().size(); i++) {
        try (RespClient client = group.supervisorAt(group.supervisors().get(i).port)) {
          assertThat(ProcessGroup.primaryAt(client)).isEqualTo(Optional.of(before));
        }
      }

      assertThat(ask(group, 2, "RESUME", ProcessGroup.NAME)).contains("Resumed at ");
      assertThat(group.awaitSwitch(WAIT_MILLIS)).isNotEqualTo(before);
    }
  }

  private static String ask(ProcessGroup group, int supervisor, String... words)
      throws IOException {
    String[] all = new String[words.length + 1];
    all[0] = "SENTINEL";
    System.arraycopy(words, 0, all, 1, words.length);
    try (RespClient client = group.supervisorAt(group.supervisors().get(supervisor).port)) {
      return client.call(all).toString();
    }
  }

  private static boolean isPaused(ProcessGroup group, int supervisor) throws IOException {
    try (RespClient client = group.supervisorAt(group.supervisors().get(supervisor).port)) {
      Map<String, String> master =
          RespClient.toMap(client.call("SENTINEL", "MASTER", ProcessGroup.NAME));
      return ("paused by an operator: " + REASON).equals(master.get("failover-paused-reason"));
    }
  }
}
