package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class NodeInfoTest {

  @Test
  void theChangeCounterAndAPendingFailoverAreRead() {
    NodeInfo info =
        NodeInfo.parse("rdb_changes_since_last_save:7\r\nmaster_failover_state:waiting-for-sync");

    assertThat(info.keyspace().changes()).isEqualTo(7);
    assertThat(info.replication().isFailingOver()).isTrue();
    assertThat(NodeInfo.parse("master_failover_state:no-failover").replication().isFailingOver())
        .isFalse();
  }

  private static NodeInfo parse(String... lines) {
    return NodeInfo.parse(String.join("\r\n", lines));
  }

  @Test
  void parsesTheReplicasOfAMaster() {
    NodeInfo info =
        parse(
            "# Server",
            "run_id:abc",
            "# Replication",
            "role:master",
            "connected_slaves:3",
            "slave0:ip=10.0.0.2,port=6379,state=online,offset=14,lag=1",
            "slave1:10.0.0.3,6380,online",
            "slave2:ip=10.0.0.4,port=6379,state=send_bulk,offset=0,lag=0,type=rdb-channel",
            "min_slaves_good_slaves:2",
            "master_replid:r1",
            "master_replid2:r0",
            "master_repl_offset:14",
            "second_repl_offset:-1");

    assertThat(info.runId()).isEqualTo("abc");
    assertThat(info.replication().role()).contains(Role.PRIMARY);
    assertThat(info.replication().attached().all())
        .containsExactly(new Endpoint("10.0.0.2", 6379), new Endpoint("10.0.0.3", 6380));
    assertThat(info.replication().attached().good()).isEqualTo(2);
    assertThat(info.history()).contains(new History("r1", "r0", 14, -1));
  }

  @Test
  void findsTheReplicasInAFullSync() {
    NodeInfo info =
        parse(
            "slave0:ip=10.0.0.2,port=1,state=online",
            "slave1:ip=10.0.0.3,port=1,state=wait_bgsave");

    assertThat(info.replication().attached().synchronizing())
        .containsExactly(new Endpoint("10.0.0.3", 1));
  }

  @Test
  void parsesTheMasterOfAFencedReplica() {
    NodeInfo info = parse("role:slave", "master_host:127.0.0.1", "master_port:0");

    assertThat(info.upstream().link().master()).contains(new Endpoint("127.0.0.1", 0));
  }

  @Test
  void parsesTheMasterAndOffsetOfAReplica() {
    NodeInfo info =
        parse(
            "role:slave",
            "master_host:10.0.0.1",
            "master_port:6379",
            "master_link_status:down",
            "master_link_down_since_seconds:-1",
            "slave_priority:0",
            "slave_repl_offset:77",
            "replica_announced:0");

    assertThat(info.replication().role()).contains(Role.REPLICA);
    assertThat(info.upstream().link().master()).contains(new Endpoint("10.0.0.1", 6379));
    assertThat(info.upstream().link().up()).contains(false);
    assertThat(info.upstream().link().downSeconds()).isEqualTo(-1);
    assertThat(info.upstream().priority()).isEqualTo(OptionalInt.of(0));
    assertThat(info.upstream().offset()).isEqualTo(OptionalLong.of(77));
    assertThat(info.upstream().announced()).contains(false);
  }

  @Test
  void malformedLinesAreSkipped() {
    NodeInfo info =
        parse(
            "no colon",
            ":nothing",
            "role:sorcerer",
            "slave0:",
            "slave1:ip=,port=1",
            "slave2:ip=10.0.0.2,port=x",
            "slave3:ip=10.0.0.2,port=0",
            "slavery:ip=1,port=1",
            "slave_priority:high",
            "master_host:10.0.0.1",
            "master_port:99999",
            "slave_repl_offset:1e3",
            "master_repl_offset:x");

    assertThat(info.replication().role()).isEmpty();
    assertThat(info.replication().attached().all()).isEmpty();
    assertThat(info.upstream().priority()).isEqualTo(OptionalInt.empty());
    assertThat(info.upstream().link().master()).isEqualTo(Optional.empty());
    assertThat(info.upstream().offset()).isEqualTo(OptionalLong.empty());
    assertThat(info.history()).isEmpty();
  }

  @Test
  void anEmptyReplyHasNoFields() {
    NodeInfo info = NodeInfo.NONE;

    assertThat(info.runId()).isEmpty();
    assertThat(info.replication().role()).isEmpty();
    assertThat(info.upstream().link().downSeconds()).isZero();
  }
}
