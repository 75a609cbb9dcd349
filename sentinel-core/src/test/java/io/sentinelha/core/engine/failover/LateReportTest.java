package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.Subject;
import org.junit.jupiter.api.Test;

/** An INFO that was requested before a command does not show whether the command succeeded. */
final class LateReportTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String CLAIM = "role:master";

  private final Subject subject = Subject.fresh();

  @Test
  void onlyAnInfoRequestedAfterTheCommandConfirmsAPromotion() {
    subject.connect(Subject.PRIMARY);
    subject.tell(
        Subject.PRIMARY, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0");
    subject.connect(REPLICA);
    subject.tell(REPLICA, "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379");
    Effect.Open lost = subject.channel(Subject.PRIMARY);
    subject.feed(
        new Event.ChannelClosed(lost.link(), lost.kind(), lost.attempt(), Event.Cause.REFUSED));
    subject.pass(900);
    Effect.Open open = subject.channel(REPLICA);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
    subject.pass(200); // The master is down, and the replica was sent INFO.
    subject.ask(id -> new Event.ForceFailover(id, Subject.NAME));
    subject.pass(200);
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+selected-slave"));

    subject.tell(REPLICA, CLAIM);
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+promoted-slave"));

    subject.tell(REPLICA, CLAIM);
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+promoted-slave"));
  }
}
