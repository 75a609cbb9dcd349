package io.sentinelha.it.chaos;

import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import org.junit.jupiter.api.Test;

/** Containers are replaced by new ones with the same names at other addresses. */
final class NewAddressTest {

  private static final int DOWN_AFTER_MILLIS = 2_000;
  private static final int FAILOVER_MILLIS = 60_000;

  @Test
  void serversAreRediscoveredByHostName() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          old.close();
          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);
          group.replace(old);
          group.awaitHealthy(master);

          ContainerNode replica =
              group.servers().get(1) == master ? group.servers().get(2) : group.servers().get(1);
          group.replace(replica);
          group.awaitHealthy(master);
        },
        ContainerGroup.BY_NAME);
  }

  @Test
  void aReplacedSupervisorRejoinsWhileTheOldMasterIsDown() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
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
