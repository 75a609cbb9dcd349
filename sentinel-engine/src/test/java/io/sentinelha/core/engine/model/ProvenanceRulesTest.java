package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.account.FailoverRecorder;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.engine.machine.Protocols;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ProvenanceRulesTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);

  private final DurableState state = EngineFixture.state(1_000);
  private final MonitoredMaster master =
      new MasterRegistry(new EngineContext(state, 26379, new SplittableRandom(1)), new Protocols())
          .add(state.primaries().get(0), FailoverRecorder::new);

  @Test
  void anUnrelatedReplicaStaysUnrelatedWhileItsLinkIsDown() {
    master.addReplica(REPLICA);
    DataNode replica = master.replica(REPLICA).orElseThrow();
    report(master.node(), "role:master\nmaster_replid:ours");
    report(replica, replicaOf("10.9.9.9", "up"));
    assertThat(master.topology.isUnrelated(replica)).isTrue();

    report(replica, replicaOf("10.9.9.9", "down"));
    assertThat(master.topology.isUnrelated(replica)).isTrue();

    report(replica, replicaOf(master.address().host(), "down"));
    assertThat(master.topology.isUnrelated(replica)).isFalse();
  }

  private static String replicaOf(String host, String link) {
    return "role:slave\nmaster_replid:other\nmaster_host:%s\nmaster_port:6379\nmaster_link_status:%s"
        .formatted(host, link);
  }

  private void report(DataNode node, String lines) {
    master.topology.applyInfo(node, NodeInfo.parse(lines + "\n# Keyspace\ndb0:keys=5\n"), 1);
  }
}
