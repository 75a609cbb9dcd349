package io.sentinelha.it.chaos;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.resp.client.RespClient;
import org.junit.jupiter.api.Test;

/** The master's container is killed, disconnected or paused. */
final class MasterFaultTest {

  private static final int DOWN_AFTER_MILLIS = 2_000;

  /** One group for all faults, because starting it takes longer than a failover. */
  @Test
  void aFailedMasterIsReplacedAndComesBackAsAReplica() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          kill(group);
          unplug(group);
          pause(group);
        });
  }

  private static void kill(ContainerGroup group) {
    ContainerNode old = group.master();
    old.kill();
    ContainerNode master = group.awaitOtherPrimary(old, WAIT_MILLIS);
    old.restart();
    group.awaitHealthy(master);
  }

  private static void unplug(ContainerGroup group) {
    ContainerNode old = group.master();
    old.unplug();
    ContainerNode master = group.awaitOtherPrimary(old, WAIT_MILLIS);
    old.plug();
    group.awaitHealthy(master);
  }

  /** The resumed master is never reported again, and refuses writes as a replica. */
  private static void pause(ContainerGroup group) {
    ContainerNode old = group.master();
    old.pause();
    ContainerNode master = group.awaitOtherPrimary(old, WAIT_MILLIS);
    old.unpause();

    until(
        "the former master follows",
        () -> {
          for (ContainerNode supervisor : group.supervisors()) {
            assertThat(group.masterAt(supervisor).name).isEqualTo(master.name);
          }
          return old.isFollowing(master);
        });
    until(
        "the former master has answered a write",
        () -> {
          // Each supervisor that sends REPLICAOF also disconnects the clients.
          try (RespClient client = old.connect()) {
            assertThat(client.call("SET", "late", "1").toString()).contains("READONLY");
            return true;
          }
        });
    group.awaitHealthy(master);
  }
}
