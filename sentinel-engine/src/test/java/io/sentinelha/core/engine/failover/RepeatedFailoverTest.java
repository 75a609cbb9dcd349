package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After several failovers, the replicas report different replication IDs and fork offsets. */
final class RepeatedFailoverTest {
  private static final Endpoint FIRST = new Endpoint("10.0.0.2", 6379);
  private static final Endpoint SECOND = new Endpoint("10.0.0.3", 6379);
  private static final String UNLINKED =
      "master_host:10.0.0.1 master_link_status:down master_link_down_since_seconds:0";

  private final EngineFixture subject = EngineFixture.fresh();

  @BeforeEach
  void theMasterWasPromotedFromHistoryB() {
    subject.connect(EngineFixture.MASTER);
    answer(
        EngineFixture.MASTER,
        "role:master slave0:ip=10.0.0.2,port=6379 slave1:ip=10.0.0.3,port=6379",
        new History("c", "b", 900, 801));
    subject.connect(FIRST);
    subject.connect(SECOND);
    subject.advance(1_100); // It does not answer pings, so it is down.
  }

  @Test
  void theOldHistoryOfAReplicaThatWasJustRepointedIsNotTakenForANewOne() {
    History missedBoth = new History("a", "", 500, -1);
    replica(FIRST, "master_host:10.0.0.9 master_link_status:up", missedBoth);
    subject.advance(100);
    replica(FIRST, UNLINKED, missedBoth);
    replica(
        SECOND,
        "master_host:10.0.0.8 master_link_status:down master_link_down_since_seconds:1",
        new History("b", "a", 800, 501));

    assertThat(subject.verdicts().get(0).replica()).isEqualTo(SECOND);
  }

  /** A replica reports the offset at which it reconnected as the fork. */
  @Test
  void replicasAtTheSameOffsetOfOneHistoryAreEqualWhereverTheyJoinedIt() {
    String elsewhere =
        "master_host:10.0.0.8 master_link_status:down master_link_down_since_seconds:1";
    replica(FIRST, elsewhere + " slave_priority:100", new History("d", "b", 850, 801));
    replica(SECOND, elsewhere + " slave_priority:1", new History("d", "b", 850, 301));

    assertThat(subject.verdicts().get(0).replica()).isEqualTo(SECOND);
  }

  private void replica(Endpoint node, String fields, History history) {
    Effect.Open open = subject.channel(node);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
    answer(
        node,
        "role:slave master_port:6379 slave_repl_offset:%d %s".formatted(history.offset(), fields),
        history);
  }

  private void answer(Endpoint node, String fields, History history) {
    String stream =
        " master_replid:%s master_replid2:%s master_repl_offset:%d second_repl_offset:%d"
            .formatted(history.id(), history.previousId(), history.offset(), history.forkedAt());
    subject.answerInfo(node, (fields + stream).replace(" ", "\r\n"));
  }
}
