package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover does not wait for a silent master on evidence that only resembles a reason. */
final class NeedlessWaitTest {
  private static final String HELD_BACK = "+failover-held-back";
  private static final String STARTED = "+try-failover";

  private final ThreeNodeFixture group = new ThreeNodeFixture("none");

  @ParameterizedTest
  @CsvSource({"1000, " + STARTED, "9000, " + HELD_BACK})
  void writesCountOnlyIfNoOtherReplicaHadThemBefore(long from, String expected) {
    for (int step = 0; step < 25; step++) {
      group.subject.advance(100);
      report(ThreeNodeFixture.FIRST, "10.0.0.1", 5_000, "master_replid:" + "b".repeat(40));
      report(
          ThreeNodeFixture.SECOND,
          "10.0.0.1",
          from + 10L * step,
          "master_replid:" + "b".repeat(40));
    }

    assertThat(group.events())
        .filteredOn(List.of(HELD_BACK, STARTED)::contains)
        .first()
        .isEqualTo(expected);
  }

  /** The master has restarted from a snapshot at another address. It last reported offset 1000. */
  @ParameterizedTest
  @CsvSource({"1000, " + STARTED, "500, " + HELD_BACK})
  void replicasOfAnotherServerEndTheWaitIfTheyHaveAllThatTheMasterReported(
      long snapshot, String expected) {
    String history =
        "master_replid:c master_replid2:%s second_repl_offset:%d"
            .formatted("b".repeat(40), snapshot + 1);
    for (int step = 0; step < 25; step++) {
      group.subject.advance(100);
      ThreeNodeFixture.REPLICAS.forEach(replica -> report(replica, "10.0.0.9", 2_000, history));
    }

    assertThat(group.events())
        .filteredOn(List.of(HELD_BACK, STARTED)::contains)
        .first()
        .isEqualTo(expected);
  }

  /** The master was promoted from that history, and may have taken writes since its last INFO. */
  @Test
  void replicasThatAreStillInThePreviousHistoryDoNotEndTheWait() {
    group.subject.answerInfo(
        EngineFixture.MASTER,
        "role:master master_replid:c master_replid2:b master_repl_offset:1000 second_repl_offset:1001"
            .replace(" ", "\r\n"));
    for (int step = 0; step < 25; step++) {
      group.subject.advance(100);
      ThreeNodeFixture.REPLICAS.forEach(
          replica -> report(replica, "10.0.0.9", 2_000, "master_replid:b"));
    }

    assertThat(group.events()).contains(HELD_BACK).doesNotContain(STARTED);
  }

  private void report(Endpoint replica, String master, long offset, String history) {
    String fields =
        "role:slave master_host:%s master_port:6379 master_link_status:up slave_repl_offset:%d master_repl_offset:%d rdb_changes_since_last_save:%d %s"
            .formatted(master, offset, offset, offset / 10, history);
    group.pong(replica, Event.PingReply.PONG);
    group.subject.answerInfo(replica, fields.replace(" ", "\r\n"));
  }
}
