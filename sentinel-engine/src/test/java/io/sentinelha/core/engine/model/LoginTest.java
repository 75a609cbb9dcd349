package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a link reconnects because of its credentials or renamed commands. */
final class LoginTest {

  private static final int RETRY_MILLIS = 1_000;
  private static final String PEER = "1".repeat(40);

  private final EngineFixture subject = new EngineFixture(EngineFixture.state(10_000));

  @Test
  void anAuthenticationErrorCausesAReconnect() {
    Effect.Open first = lastOpen(ChannelKind.COMMAND);
    opened(first);
    opened(lastOpen(ChannelKind.PUBSUB));
    answered(first, Event.PingReply.LOCKED_OUT);
    assertThat(isLost()).isTrue();

    subject.advance(2 * RETRY_MILLIS);
    Effect.Open second = lastOpen(ChannelKind.COMMAND);
    assertThat(second.attempt()).isEqualTo(first.attempt() + 1);
    opened(second);
    assertThat(lastOpen(ChannelKind.PUBSUB).attempt()).isEqualTo(2);
    assertThat(isLost()).as("before it has served").isTrue();

    answered(second, Event.PingReply.PONG);
    assertThat(isLost()).isFalse();
    subject.advance(2 * RETRY_MILLIS);
    assertThat(lastOpen(ChannelKind.COMMAND)).isEqualTo(second);
  }

  @Test
  void aSlowAnswerToTheNewLoginIsWaitedFor() {
    Effect.Open first = lastOpen(ChannelKind.COMMAND);
    opened(first);
    answered(first, Event.PingReply.LOCKED_OUT);
    subject.advance(2 * RETRY_MILLIS);
    Effect.Open second = lastOpen(ChannelKind.COMMAND);
    opened(second);

    subject.advance(2 * RETRY_MILLIS);

    assertThat(lastOpen(ChannelKind.COMMAND)).isEqualTo(second);
  }

  @Test
  void aRenamedCommandAppliesFromTheNextRequest() {
    Effect.Open first = lastOpen(ChannelKind.COMMAND);
    opened(first);
    answered(first, Event.PingReply.PONG);
    subject.advance(2 * RETRY_MILLIS);

    set("rename-command", "ping", "XPING");

    assertThat(lastOpen(ChannelKind.COMMAND).attempt()).isEqualTo(first.attempt() + 1);
    assertThat(lastOpen(ChannelKind.COMMAND).renamedCommands()).containsEntry("PING", "XPING");
    long commands = opens();
    set("rename-command", "ping", "XPING");
    assertThat(opens()).as("nothing changed").isEqualTo(commands);
  }

  @Test
  void aPeerWithoutAHelloIsSilentSinceItsDiscovery() {
    DurableState plain = EngineFixture.state(10_000);
    DurableState.Primary master = plain.primaries().get(0);
    EngineFixture restarted =
        new EngineFixture(
            new DurableState(
                plain.myId(),
                plain.currentEpoch(),
                plain.identity(),
                List.of(
                    new DurableState.Primary(
                        master.name(),
                        master.address(),
                        master.configEpoch(),
                        master.leaderEpoch(),
                        master.settings(),
                        List.of(),
                        List.of(new DurableState.Peer(PEER, new Endpoint("10.0.0.7", 26379)))))));

    restarted.advance(5_000);

    assertThat(restarted.master().peers())
        .singleElement()
        .satisfies(peer -> assertThat(peer.heardAt()).isZero());
  }

  private void set(String... options) {
    Optional<EngineReply> answer =
        subject.ask(id -> new Event.Set(id, EngineFixture.NAME, List.of(options)));
    assertThat(answer).contains(EngineReply.OK);
  }

  private boolean isLost() {
    return subject.master().node().link().isLost(subject.now());
  }

  private void opened(Effect.Open open) {
    subject.feed(new Event.ChannelOpened(open.link(), open.kind(), open.attempt(), "10.0.0.9"));
  }

  private void answered(Effect.Open open, Event.PingReply reply) {
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), reply));
  }

  private long opens() {
    return subject.effects.stream().filter(Effect.Open.class::isInstance).count();
  }

  private Effect.Open lastOpen(ChannelKind kind) {
    return subject.effects.stream()
        .filter(Effect.Open.class::isInstance)
        .map(Effect.Open.class::cast)
        .filter(open -> open.kind() == kind)
        .reduce((before, last) -> last)
        .orElseThrow();
  }
}
