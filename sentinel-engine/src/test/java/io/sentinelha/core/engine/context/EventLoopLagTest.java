package io.sentinelha.core.engine.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;

/** An overloaded supervisor does not mistake its own lag for a node timeout. */
final class EventLoopLagTest {

  private final EngineFixture subject = EngineFixture.fresh();
  private final Effect.Open open =
      subject.effects.stream()
          .filter(Effect.Open.class::isInstance)
          .map(Effect.Open.class::cast)
          .filter(o -> o.kind() == ChannelKind.COMMAND)
          .findFirst()
          .orElseThrow();

  EventLoopLagTest() {
    subject.feed(new Event.ChannelOpened(open.link(), open.kind(), open.attempt(), "10.0.0.9"));
    pong();
  }

  private void pong() {
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG));
  }

  /** The event loop has no lag, and the master may or may not answer. */
  private void live(int millis, boolean answers) {
    for (int i = 0; i < millis; i += 50) {
      subject.advance(50);
      subject.feed(new Event.Heard(subject.now()));
      if (answers) {
        pong();
      }
    }
  }

  @Test
  void queuedRepliesDoNotCountAsATimeout() {
    live(1_000, true);

    subject.advance(1_900); // No input is processed for longer than down-after.
    assertThat(subject.master().status()).isEqualTo("ok");
    pong();
    subject.feed(new Event.Heard(subject.now()));
    live(500, true);

    assertThat(subject.announced()).noneMatch(a -> a.startsWith("+sdown"));
  }

  @Test
  void aTimeoutCountsOnlyUpToTheProcessedInput() {
    live(1_000, true);

    live(950, false);
    assertThat(subject.master().status()).isEqualTo("ok");
    live(300, false);

    assertThat(subject.master().status()).isEqualTo("sdown");
  }

  @Test
  void aSilentNodeIsMarkedDownOnceTheLagEnds() {
    live(1_000, true);

    subject.advance(1_900);
    subject.feed(new Event.Heard(subject.now()));
    subject.advance(100);

    assertThat(subject.master().status()).isEqualTo("sdown");
  }
}
