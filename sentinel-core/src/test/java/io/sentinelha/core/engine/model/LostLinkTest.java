package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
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
  private final Effect.Open first = lastOpen();

  @Test
  void aLinkIsNotLostBeforeItsFirstAttemptHasFailed() {
    assertThat(isLost()).isFalse();

    closed(first, Event.Cause.OTHER);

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
    opened(first);
    closed(first, Event.Cause.RESET);

    assertThat(isLost()).isTrue();
  }

  @Test
  void aQuickReconnectIsNotALoss() {
    served(first);
    subject.advance(RENEWAL_MILLIS);
    closed(first, Event.Cause.RESET);
    assertThat(isLost()).isFalse();

    subject.advance(RENEWAL_MILLIS - 1);
    assertThat(isLost()).isFalse();
    opened(lastOpen());
    subject.advance(RENEWAL_MILLIS);

    assertThat(isLost()).isFalse();
  }

  @Test
  void aFailedReconnectIsALoss() {
    served(first);
    subject.advance(RENEWAL_MILLIS);
    closed(first, Event.Cause.RESET);

    closed(lastOpen(), Event.Cause.REFUSED);

    assertThat(isLost()).isTrue();
  }

  @Test
  void aStuckConnectionIsLost() {
    opened(first);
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
    opened(open);
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
  }

  private void opened(Effect.Open open) {
    subject.feed(new Event.ChannelOpened(open.link(), open.kind(), open.attempt(), "10.0.0.9"));
  }

  private void closed(Effect.Open open, Event.Cause cause) {
    subject.feed(new Event.ChannelClosed(open.link(), open.kind(), open.attempt(), cause));
  }

  private Effect.Open lastOpen() {
    return subject.effects.stream()
        .filter(Effect.Open.class::isInstance)
        .map(Effect.Open.class::cast)
        .filter(open -> open.kind() == ChannelKind.COMMAND)
        .reduce((before, last) -> last)
        .orElseThrow();
  }
}
