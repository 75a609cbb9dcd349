package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failure detection by refused connections, with a period of 300 ms. */
final class ConnectionRefusedTest {

  private static final int PERIOD_MILLIS = 300;

  private final EngineFixture subject = new EngineFixture(state());

  private static DurableState state() {
    PrimarySettings settings =
        PrimarySettings.defaults(2)
            .withDownAfterMillis(5_000)
            .withRefusedDownAfterMillis(PERIOD_MILLIS);
    return EngineFixture.state(settings, List.of());
  }

  @Test
  void continuousRefusalsForThePeriodMarkTheMasterDown() {
    serveOnceAndReset();

    refuseFor(PERIOD_MILLIS - 50);
    assertThat(subject.master().status()).isEqualTo("ok");
    refuseFor(150);
    assertThat(subject.master().status()).isEqualTo("sdown");
  }

  @Test
  void aResetProvesNothingWhileTheNextConnectionIsBeingMade() {
    serveOnceAndReset();

    subject.advance(10 * PERIOD_MILLIS);

    assertThat(subject.master().status()).isEqualTo("ok");
  }

  @Test
  void aResetProvesNothingWhileTheNextConnectionHasNotAnsweredYet() {
    serveOnceAndReset();

    subject.opened(subject.channel(EngineFixture.MASTER));
    subject.advance(10 * PERIOD_MILLIS);

    assertThat(subject.master().status()).isEqualTo("ok");
  }

  private void serveOnceAndReset() {
    Effect.Open first = subject.channel(EngineFixture.MASTER);
    subject.opened(first);
    subject.feed(new Event.PingAnswered(first.link(), first.attempt(), Event.PingReply.PONG));
    subject.advance(2_000);
    subject.feed(new Event.PingAnswered(first.link(), first.attempt(), Event.PingReply.PONG));
    subject.closed(first, Event.Cause.RESET);
  }

  private void refuseFor(int millis) {
    long refused = -1;
    for (int i = 0; i < millis; i++) {
      Effect.Open open = subject.channel(EngineFixture.MASTER);
      if (open.attempt() != refused) {
        refused = open.attempt();
        subject.closed(open, Event.Cause.REFUSED);
      }
      subject.advance(1);
    }
  }
}
