package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import org.junit.jupiter.api.Test;

/**
 * When a node is shown as disconnected. Clients then avoid it and may not check again, so a brief
 * reconnect must not show.
 */
final class LostLinkTest {

  private static final int RENEWAL_MILLIS = 1_000;

  private final EngineFixture subject =
      new EngineFixture(EngineFixture.state(Epoch.ZERO, Epoch.ZERO));
  private final Effect.Open first = subject.channel(EngineFixture.MASTER);

  @Test
  void aLinkIsNotLostBeforeItsFirstAttemptHasFailed() {
    assertThat(isLost()).isFalse();

    subject.closed(first, Event.Cause.OTHER);

    assertThat(isLost()).isTrue();
  }

  @Test
  void aLinkThatCannotBeMadeIsLost() {
    EngineFixture nowhere = new EngineFixture(EngineFixture.state(new Endpoint("10.0.0.1", 0)));

    assertThat(nowhere.master().node().link().isLost(nowhere.now())).isTrue();
  }

  @Test
  void anAttemptThatTakesForeverIsALossAfterASecond() {
    subject.advance(RENEWAL_MILLIS - 1);
    assertThat(isLost()).isFalse();

    subject.advance(1);
    assertThat(isLost()).isTrue();
  }

  @Test
  void aConnectionClosedBeforeAnyReplyIsLost() {
    subject.opened(first);
    subject.closed(first, Event.Cause.RESET);

    assertThat(isLost()).isTrue();
  }

  @Test
  void aQuickReconnectIsNotALoss() {
    served(first);
    subject.advance(RENEWAL_MILLIS);
    subject.closed(first, Event.Cause.RESET);
    assertThat(isLost()).isFalse();

    subject.advance(RENEWAL_MILLIS - 1);
    assertThat(isLost()).isFalse();
    subject.opened(subject.channel(EngineFixture.MASTER));
    subject.advance(RENEWAL_MILLIS);

    assertThat(isLost()).isFalse();
  }

  @Test
  void aFailedReconnectIsALoss() {
    served(first);
    subject.advance(RENEWAL_MILLIS);
    subject.closed(first, Event.Cause.RESET);

    subject.closed(subject.channel(EngineFixture.MASTER), Event.Cause.REFUSED);

    assertThat(isLost()).isTrue();
  }

  @Test
  void aStuckConnectionIsLost() {
    subject.opened(first);
    long given = subject.effects.stream().filter(Effect.Close.class::isInstance).count();

    subject.advance(60_000);

    assertThat(subject.effects.stream().filter(Effect.Close.class::isInstance).count())
        .isGreaterThan(given);
    assertThat(isLost()).isTrue();
  }

  private boolean isLost() {
    return subject.master().node().link().isLost(subject.now());
  }

  private void served(Effect.Open open) {
    subject.opened(open);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
  }
}
