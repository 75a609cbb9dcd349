package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;

/** An INFO that was requested before a command does not show whether the command succeeded. */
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
    Effect.Open open = subject.channel(REPLICA);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
    subject.advance(200); // The master is down, and the replica was sent INFO.
    subject.ask(id -> new Event.ForceFailover(id, EngineFixture.NAME));
    subject.advance(200);
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+selected-slave"));

    subject.answerInfo(REPLICA, CLAIM);
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+promoted-slave"));

    subject.answerInfo(REPLICA, CLAIM);
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+promoted-slave"));
  }
}
