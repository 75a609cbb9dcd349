package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;

/** The leader decides by INFO replies that are newer than what they must show. */
final class StaleInfoTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String CLAIM = "role:master";

  private final EngineFixture subject = EngineFixture.fresh();

  @Test
  void onlyAnInfoRequestedAfterTheCommandConfirmsAPromotion() {
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER,
        "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0");
    subject.connect(REPLICA);
    subject.answerInfo(REPLICA, "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379");
    Effect.Open lost = subject.channel(EngineFixture.MASTER);
    subject.feed(
        new Event.ChannelClosed(lost.link(), lost.kind(), lost.attempt(), Event.Cause.REFUSED));
    subject.advance(900);
    answerPing(REPLICA);
    subject.advance(200); // The master is down, and the replica was sent INFO.
    subject.ask(id -> new Event.ForceFailover(id, EngineFixture.NAME));
    subject.advance(200);
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+selected-slave"));

    subject.answerInfo(REPLICA, CLAIM);
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+promoted-slave"));

    subject.answerInfo(REPLICA, CLAIM);
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+promoted-slave"));
  }

  @Test
  void theLeaderAwaitsTheInfoOfAReplicaThatHasJustComeBack() {
    Endpoint preferred = new Endpoint("10.0.0.3", 6379);
    String replica = "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\nslave_priority:";
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER,
        "role:master\r\nslave0:ip=10.0.0.2,port=6379\r\nslave1:ip=10.0.0.3,port=6379");
    subject.connect(REPLICA);
    subject.connect(preferred);
    subject.answerInfo(REPLICA, replica + 100);
    subject.answerInfo(preferred, replica + 1);
    subject.advance(900);
    answerPing(REPLICA);
    subject.advance(200); // The master and the preferred replica are down.
    answerPing(preferred);

    subject.ask(id -> new Event.ForceFailover(id, EngineFixture.NAME));
    subject.answerInfo(REPLICA, replica + 100);
    subject.advance(50);
    subject.answerInfo(preferred, replica + 1);

    assertThat(subject.announced())
        .anyMatch(line -> line.startsWith("+selected-slave slave " + preferred));
  }

  private void answerPing(Endpoint node) {
    Effect.Open open = subject.channel(node);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
  }
}
