package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import org.junit.jupiter.api.Test;

/** The master's container is killed, disconnected or paused. */
final class MasterFaultTest {

  private static final int DOWN_AFTER_MILLIS = 2_000;
  private static final int FAILOVER_MILLIS = 60_000;

  @Test
  void aKilledMasterIsReplacedAndComesBackAsAReplica() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          old.kill();
          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);
          old.restart();
          group.awaitHealthy(master);
        });
  }

  @Test
  void anUnpluggedMasterIsReplacedAndComesBackAsAReplica() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          old.unplug();
          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);
          old.plug();
          group.awaitHealthy(master);
        });
  }

  @Test
  void aResumedMasterIsNeverReportedAgainAndRefusesWritesAsAReplica() throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          old.pause();
          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS);
          old.unpause();

          Await.until(
              "the former master follows",
              FAILOVER_MILLIS,
              () -> {
                for (ContainerNode supervisor : group.supervisors()) {
                  assertThat(group.masterAt(supervisor).name).isEqualTo(master.name);
                }
                return old.isFollowing(master);
              });

          Await.until(
              "the former master has answered a write",
              FAILOVER_MILLIS,
              () -> {
                // Retried, because each supervisor that sends REPLICAOF also disconnects the
                // clients.
                try (RespClient client = old.connect()) {
                  RespValue reply = client.call("SET", "late", "1");
                  assertThat(reply.toString()).contains("READONLY");
                  return true;
                }
              });
          group.awaitHealthy(master);
        });
  }
}
