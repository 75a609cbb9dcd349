package io.sentinelha.core.engine.failover;

import static io.sentinelha.core.engine.failover.ThreeNodeFixture.FIRST;
import static io.sentinelha.core.engine.failover.ThreeNodeFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which history is the group's, when the master's last INFO and its replicas disagree. */
final class GroupDataTest {

  private static final History REPORTED = new History("b", "a", 900, 801);
  private static final History UNRELATED = new History("z", "", 5_000, -1);

  private final EngineFixture subject = new EngineFixture(EngineFixture.state(60_000));

  @BeforeEach
  void theMasterWasPromotedFromHistoryA() {
    subject.connect(EngineFixture.MASTER);
    masterReports();
    subject.connect(FIRST);
    subject.connect(SECOND);
    subject.advance(100);
  }

  @Test
  void aLinkedReplicaShowsThatTheMasterHasBegunANewHistory() {
    linked(FIRST, new History("c", "b", 950, 901));
    linked(SECOND, REPORTED);

    assertThat(withoutDoubt()).containsExactly(FIRST);
  }

  @Test
  void theHistoryThatTheMasterHasLeftIsNoNewOne() {
    linked(FIRST, new History("a", "", 1_000, -1));
    linked(SECOND, REPORTED);

    assertThat(withoutDoubt()).containsExactly(SECOND);
  }

  @Test
  void anUnrelatedHistoryCountsOnlyUntilAReplicaConfirmsTheReportedOne() {
    linked(FIRST, UNRELATED);
    assertThat(withoutDoubt()).containsExactly(FIRST);

    linked(SECOND, REPORTED);
    assertThat(withoutDoubt()).containsExactly(SECOND);
  }

  @Test
  void aLaterInfoOfTheMasterOverridesItsReplicas() {
    linked(FIRST, UNRELATED);
    subject.advance(100);
    masterReports();

    assertThat(withoutDoubt()).doesNotContain(FIRST);
  }

  @Test
  void theFurthestReplicaStandsInForAMasterWhoseHistoryIsUnknown() {
    subject.answerInfo(EngineFixture.MASTER, "role:master");
    String unlinked = "master_link_status:down master_link_down_since_seconds:5";
    replica(FIRST, unlinked, REPORTED);
    replica(SECOND, unlinked, new History("z", "", 100, -1));

    assertThat(withoutDoubt()).containsExactly(FIRST);
  }

  private List<Endpoint> withoutDoubt() {
    PrimaryView group = subject.master();
    return group.replicas().stream()
        .filter(replica ->
            replica.info().receivedAt() >= 0 && group.eligibilityOf(replica).doubt().isEmpty())
        .map(NodeView::address)
        .toList();
  }

  private void masterReports() {
    answer(
        EngineFixture.MASTER,
        "role:master slave0:ip=10.0.0.2,port=6379 slave1:ip=10.0.0.3,port=6379",
        REPORTED);
  }

  private void linked(Endpoint replica, History history) {
    replica(replica, "master_link_status:up", history);
  }

  private void replica(Endpoint replica, String link, History history) {
    answer(
        replica,
        "role:slave master_host:10.0.0.1 master_port:6379 slave_repl_offset:%d %s"
            .formatted(history.offset(), link),
        history);
  }

  private void answer(Endpoint node, String fields, History history) {
    String stream =
        " master_replid:%s master_replid2:%s master_repl_offset:%d second_repl_offset:%d"
            .formatted(history.id(), history.previousId(), history.offset(), history.forkedAt());
    subject.answerInfo(node, (fields + stream).replace(" ", "\r\n"));
  }
}
