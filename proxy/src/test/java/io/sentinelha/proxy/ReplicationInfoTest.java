package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicationInfoTest {
  private static final String INFO =
      """
      # Replication
      role:master
      connected_slaves:4
      slave0:ip=Redis-1.test,port=6379,state=online,offset=120,lag=0
      slave1:ip=::1,port=6380,state=online,offset=90,lag=0,type=replica
      slave2:ip=10.0.0.3,port=6379,state=bg_transfer,offset=120,lag=0,type=main-channel
      slave3:ip=10.0.0.4,port=6379,state=online,offset=0,lag=0
      master_replid:abc
      master_replid2:def
      master_repl_offset:157
      """
          .replace("\n", "\r\n");

  @Test
  void onlyAnOnlineReplicaThatHasAcknowledgedTheOffsetHasAWrite() {
    ReplicationInfo info = ReplicationInfo.parse(INFO).orElseThrow();

    assertThat(info.replicationId()).isEqualTo("abc");
    assertThat(info.offset()).isEqualTo(157);
    assertThat(info.replicasAt(121)).isEmpty();
    assertThat(info.replicasAt(120)).containsExactly("redis-1.test:6379");
    assertThat(info.replicasAt(0)).containsExactly("redis-1.test:6379", "0:0:0:0:0:0:0:1:6380");
  }

  @Test
  void aSilentConnectionOrASnapshotChannelHoldsNoAddressBack() {
    assertThat(behind("state=online,offset=90,lag=1")).containsExactly("a:1");
    assertThat(behind("state=online,offset=90,lag=3")).isEmpty();
    assertThat(behind("state=online,offset=0,lag=0,type=rdb-channel")).isEmpty();
    assertThat(behind("state=wait_bgsave,offset=0,lag=0")).isEmpty();
  }

  private static List<String> behind(String connection) {
    String text = "role:master\r\nslave0:ip=a,port=1," + connection + "\r\nmaster_repl_offset:157";
    return ReplicationInfo.parse(text).orElseThrow().replicasBefore(120);
  }

  @Test
  void aReplicaOrAnErrorProvesNothing() {
    assertThat(ReplicationInfo.parse(INFO.replace("role:master", "role:slave"))).isEmpty();
    assertThat(ReplicationInfo.parse("BUSY Redis is busy running a script")).isEmpty();
  }
}
