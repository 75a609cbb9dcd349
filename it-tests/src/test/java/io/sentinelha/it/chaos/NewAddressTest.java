package io.sentinelha.it.chaos;

import io.sentinelha.group.ContainerNode;
import org.junit.jupiter.api.Test;

/** Containers are replaced by new ones with the same names at other addresses. */
final class NewAddressTest {

  private static final int DOWN_AFTER_MILLIS = 2_000;
  private static final int FAILOVER_MILLIS = 60_000;

  @Test
  void serversAreFoundByNameAndASupervisorRejoinsWhileTheOldMasterIsDown() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          group.replace(group.servers().get(1));
          group.awaitHealthy(old);

          old.close();
          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);
          group.replace(group.supervisors().get(0));
          group.awaitOtherPrimary(old, FAILOVER_MILLIS);

          group.replace(old);
          group.awaitHealthy(master);
        },
        ContainerScenarios.MEMBERS);
  }
}
