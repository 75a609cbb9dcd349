package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The network between the supervisors drops 30% of the packets. */
final class PacketLossTest {

  private static final int DOWN_AFTER_MILLIS = 5_000;
  private static final long WATCHED_NANOS = TimeUnit.SECONDS.toNanos(Soak.choose(10, 120));
  private static final int FAILOVER_MILLIS = 90_000;
  private static final double SHARE = 0.3;

  @Test
  void lostPacketsAmongSupervisorsCauseNoFailoverAndDoNotPreventOne() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode[] all = group.supervisors().toArray(ContainerNode[]::new);
          for (ContainerNode supervisor : all) {
            supervisor.losePacketsFrom(SHARE, all);
          }
          ContainerNode old = group.servers().get(0);
          long end = System.nanoTime() + WATCHED_NANOS;
          Await.until(
              "the observation period ends",
              2 * (int) TimeUnit.NANOSECONDS.toMillis(WATCHED_NANOS),
              () -> {
                assertUndisturbed(group, old);
                return System.nanoTime() > end;
              });

          old.kill();
          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);

          for (ContainerNode supervisor : all) {
            supervisor.heal();
          }
          old.restart();
          group.awaitHealthy(master);
        });
  }

  private static void assertUndisturbed(ContainerGroup group, ContainerNode master)
      throws IOException {
    for (ContainerNode supervisor : group.supervisors()) {
      Map<String, String> view = ContainerScenarios.masterView(supervisor);
      assertThat(view)
          .as(supervisor.name)
          .containsEntry("ip", master.address)
          .containsEntry("flags", "master")
          .containsEntry("config-epoch", "0");
    }
  }
}
