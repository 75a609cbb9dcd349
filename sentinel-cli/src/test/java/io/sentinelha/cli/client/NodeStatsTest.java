package io.sentinelha.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NodeStatsTest {

  @Test
  void readsTheLinesThatRepeat() {
    NodeStats stats =
        NodeStats.parse(
            String.join(
                "\r\n",
                "# Replication",
                "connected_slaves:3",
                "slave0:ip=10.0.0.2,port=6379,state=online,offset=9,lag=4",
                "slave1:ip=10.0.0.3,port=6379,state=online,offset=9,lag=40",
                "slave2:ip=10.0.0.4,port=6379,state=wait_bgsave,offset=0,lag=0",
                "module:name=search,ver=1",
                "module:name=ReJSON,ver=2",
                "db0:keys=5,expires=0",
                "db12:keys=7,expires=1"));

    assertThat(stats.replicas()).isEqualTo(3);
    assertThat(stats.responsiveReplicas()).isEqualTo(1);
    assertThat(stats.modules()).containsExactly("search", "ReJSON");
    assertThat(stats.keysIn(Optional.empty())).isEqualTo(12);
    assertThat(stats.keysIn(Optional.of(12))).isEqualTo(7);
    assertThat(stats.keysIn(Optional.of(1))).isZero();
    assertThat(stats.maxMemory()).isZero();
  }

  @Test
  void theLinkOfAStandbyIsNoReplica() {
    NodeStats stats =
        NodeStats.parse(
            """
            connected_slaves:2
            slave0:ip=a,port=-1,state=online,offset=0,lag=0
            slave1:ip=b,port=6379,state=online,offset=9,lag=0
            """);

    assertThat(stats.replicas()).isEqualTo(1);
    assertThat(stats.responsiveReplicas()).isEqualTo(1);
  }
}
