package io.sentinelha.it.failover;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maintenance: a master that dies while failovers are paused is replaced when they are resumed. */
@SharesCores
final class PauseTest {

  private static final String REASON = "new \"racks\" in C:\\";

  @Test
  void aPausedMasterIsReplacedOnlyAfterResume(@TempDir Path directory)
      throws IOException, InterruptedException {
    // The supervisors must restart within ten times down-after, or the replicas count as stale.
    try (ProcessGroup group = Product.group(6_000).start(directory)) {
      List<Integer> ports = group.supervisors().stream().map(ServerProcess::port).toList();
      until(
          "all supervisors accept the pause",
          () ->
              Query.text(
                      ports.get(0),
                      "SENTINEL",
                      "PAUSE",
                      ProcessGroup.NAME,
                      "3600",
                      "REASON",
                      REASON)
                  .contains("Paused at 3 of 3 supervisors"));
      int before = group.primary().port;
      group.primary().kill();
      for (ServerProcess supervisor : group.supervisors()) {
        untilLogged(supervisor, "+failover-held-back");
      }
      assertThat(group.supervisors().get(0).output())
          .contains("operator: new \\\"racks\\\" in C:\\\\\"\n");
      assertThat(Query.text(ports.get(1), "SENTINEL", "CKQUORUM", ProcessGroup.NAME))
          .contains("PAUSED 3 usable", REASON);

      // All supervisors are killed, so the first one can only learn of the pause from its disk.
      for (ServerProcess supervisor : group.supervisors()) {
        supervisor.kill();
      }
      group.supervisors().get(0).restart();
      until("the first supervisor is paused", () -> isPaused(ports.get(0)));
      group.supervisors().get(1).restart();
      group.supervisors().get(2).restart();
      until(
          "the other supervisors are paused",
          () -> isPaused(ports.get(1)) && isPaused(ports.get(2)));
      for (int port : ports) {
        assertThat(Query.masterPort(port)).contains(before);
      }

      assertThat(Query.text(ports.get(2), "SENTINEL", "RESUME", ProcessGroup.NAME))
          .contains("Resumed at ");
      assertThat(group.awaitSwitch(WAIT_MILLIS)).isNotEqualTo(before);
    }
  }

  private static boolean isPaused(int supervisor) throws IOException {
    String reason = Query.master(supervisor).get("failover-paused-reason");
    return ("paused by an operator: " + REASON).equals(reason);
  }
}
