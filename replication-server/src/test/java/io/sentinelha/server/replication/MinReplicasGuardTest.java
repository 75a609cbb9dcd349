package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.ViewChange;
import io.sentinelha.testkit.RawClient;
import org.junit.jupiter.api.Test;

/** min-replicas-to-write while a view change has disconnected the replicas. */
final class MinReplicasGuardTest extends ManagedGroupFixture {

  @Test
  void writesWaitForTheReplicasOfANewMaster() throws Exception {
    b.line("CONFIG SET min-replicas-to-write 1 min-replicas-max-lag 3600");
    group.lead(group.promise(b, a, c), b);

    try (RawClient plain = new RawClient(b.port());
        RawClient script = new RawClient(b.port())) {
      plain.send("SET", "plain", "v");
      script.send("EVAL", "return redis.call('SET', 'script', 'v')", "0");
      until(() -> b.number("blocked_clients") == 2 || plain.hasReply());
      assertThat(b.line("EXISTS plain script")).isEqualTo(":0\r\n");
      assertThat(b.line("PUBLISH hello supervisors")).isEqualTo(":0\r\n");

      group.attach(b, c);

      assertThat(plain.receive()).isEqualTo(OK);
      assertThat(script.receive()).isEqualTo(OK);
    }
  }

  @Test
  void theOldMasterNeitherRefusesNorRunsAWriteAfterItsPromise() throws Exception {
    a.line("CONFIG SET min-replicas-to-write 1 min-replicas-max-lag 3600");
    ViewChange change = group.promise(a, b, c);
    until(() -> a.number("connected_slaves") == 0);

    try (RawClient client = new RawClient(a.port())) {
      client.send("SET", "late", "v");
      until(() -> a.number("blocked_clients") == 1 || client.hasReply());
      group.lead(change, b, a);

      assertThat(client.receive()).startsWith("-READONLY");
    }
  }

  @Test
  void writesAreRefusedIfNoReplicaReturnsWithinTheLag() throws Exception {
    b.line("CONFIG SET min-replicas-to-write 1 min-replicas-max-lag 1");
    group.lead(group.promise(b, a, c), b);

    assertThat(b.line("SET late v")).startsWith("-NOREPLICAS");
    assertThat(b.line("EXISTS late")).isEqualTo(":0\r\n");
  }
}
