package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeClockTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String REPLICA_INFO =
      "run_id:a\r\nrole:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\nmaster_link_status:";
  private static final String DOWN = "down\r\nmaster_link_down_since_seconds:";

  private final NodeClock clock = new NodeClock();

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void aReplicaIsPassedOverOnlyIfItsLinkWasNotSeenUp(boolean wasSeenUp, boolean isPassedOver) {
    EngineFixture subject = new EngineFixture(EngineFixture.state(5_000));
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    subject.connect(REPLICA);
    subject.answerInfo(REPLICA, REPLICA_INFO + (wasSeenUp ? "up" : DOWN + 3_599));
    subject.advance(1_000);

    subject.answerInfo(REPLICA, REPLICA_INFO + DOWN + 3_600);

    assertThat(subject.verdicts().get(0).toString().contains("for too long"))
        .isEqualTo(isPassedOver);
  }

  private long downSeconds(String link, long notBefore, long now) {
    return clock
        .correct(NodeInfo.parse(REPLICA_INFO + link), notBefore, now)
        .upstream()
        .link()
        .downSeconds();
  }

  @Test
  void aStepInEitherDirectionIsCorrectedAndTheTimeGoesOn() {
    downSeconds("up", 1_000, 1_000);

    assertThat(downSeconds(DOWN + 1, 3_000, 3_000)).isEqualTo(1);
    assertThat(downSeconds(DOWN + 3_602, 4_000, 4_000)).isEqualTo(3);
    assertThat(downSeconds(DOWN + -3_597, 5_000, 5_000)).isEqualTo(4);
    assertThat(downSeconds(DOWN + 600, 602_000, 602_000)).isEqualTo(600);
  }

  @Test
  void aReplyThatWasReadLateProvesOnlyTheTimeOfItsRequest() {
    downSeconds("up", 1_000, 100_000);

    assertThat(downSeconds(DOWN + 98, 100_000, 100_000)).isEqualTo(98);
  }

  @Test
  void aProcessIsNoOlderThanTheLastReplyOfItsPredecessor() {
    NodeInfo restarted = NodeInfo.parse("run_id:b\r\nuptime_in_seconds:3600");
    assertThat(
            clock
                .correct(NodeInfo.parse("run_id:a\r\nuptime_in_seconds:3600"), 1, 1)
                .server()
                .isSettled())
        .isTrue();

    assertThat(clock.correct(restarted, 5_000, 5_000).server().isSettled()).isFalse();
    assertThat(clock.correct(restarted, 61_000, 61_000).server().isSettled()).isTrue();
  }
}
