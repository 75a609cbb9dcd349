package io.sentinelha.core.engine.machine;

import static io.sentinelha.core.engine.machine.EngineFixture.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FailoverInTiltTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final String REPLICA_INFO =
      "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\nmaster_link_status:up";

  private final EngineFixture subject = group();
  private int served;

  private static EngineFixture group() {
    EngineFixture group =
        new EngineFixture(
            EngineFixture.state(
                PrimarySettings.defaults(1).withDownAfterMillis(15_000), List.of()));
    group.connect(MASTER);
    group.answerInfo(MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    group.connect(REPLICA);
    return group;
  }

  /** The replica answers, and the master does not. */
  private void run(long millis) {
    Effect.Open channel = subject.channel(REPLICA);
    for (long end = subject.now() + millis; subject.now() < end; subject.advance(50)) {
      while (served < subject.effects.size()) {
        if (subject.effects.get(served++) instanceof Effect.Send send
            && send.link().equals(channel.link())) {
          if (send.request() instanceof LinkRequest.Ping) {
            subject.feed(new Event.PingAnswered(send.link(), send.attempt(), Event.PingReply.PONG));
          } else if (send.request() instanceof LinkRequest.Info) {
            subject.answerInfo(REPLICA, REPLICA_INFO);
          }
        }
      }
    }
  }

  private Optional<EngineReply> force() {
    return subject.ask(id -> new Event.ForceFailover(id, EngineFixture.NAME));
  }

  private void assertRefused(String reason) {
    assertThat(force()).get().asString().contains(reason);
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+try-failover"));
  }

  @Test
  void onlyAnOperatorsFailoverIsCarriedOut() {
    run(10_500);
    subject.stall(10_000);
    assertRefused("TILT");
    run(5_000);
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+sdown"));

    assertThat(force()).contains(EngineReply.OK);
    run(1_000);

    assertThat(subject.view().tiltSince()).isPositive();
    assertThat(subject.announced())
        .anyMatch(line -> line.startsWith("+failover-state-wait-promotion"));
  }

  @Test
  void anAcceptedFailoverGoesOnAfterAStall() {
    run(10_500);
    assertThat(force()).contains(EngineReply.OK);

    subject.stall(2_500);
    run(3_000);

    assertThat(subject.announced())
        .anyMatch(line -> line.startsWith("+failover-state-wait-promotion"));
  }

  @Test
  void aSupervisorThatCannotSaveRefuses() {
    run(1_000);
    subject.withSlowDisk().ask(Event.FlushConfig::new);
    subject.saveFailed();

    assertRefused("cannot save");
  }
}
