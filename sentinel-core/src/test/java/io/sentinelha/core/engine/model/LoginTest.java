package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.machine.Subject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a link reconnects because of its credentials or renamed commands. */
final class LoginTest {

  private static final int RETRY_MILLIS = 1_000;
  private static final String PEER = "1".repeat(40);

  private final Subject subject = new Subject(Subject.state(10_000));

  @Test
  void anAuthenticationErrorCausesAReconnect() {
    Effect.Open first = lastOpen(ChannelKind.COMMAND);
    opened(first);
    opened(lastOpen(ChannelKind.PUBSUB));
    answered(first, Event.PingReply.LOCKED_OUT);
    assertThat(isLost()).isTrue();

    subject.pass(2 * RETRY_MILLIS);
    Effect.Open second = lastOpen(ChannelKind.COMMAND);
    assertThat(second.attempt()).isEqualTo(first.attempt() + 1);
    opened(second);
    assertThat(lastOpen(ChannelKind.PUBSUB).attempt()).isEqualTo(2);
    assertThat(isLost()).as("before it has served").isTrue();

    answered(second, Event.PingReply.PONG);
    assertThat(isLost()).isFalse();
    subject.pass(2 * RETRY_MILLIS);
    assertThat(lastOpen(ChannelKind.COMMAND)).isEqualTo(second);
  }

  @Test
  void aSlowAnswerToTheNewLoginIsWaitedFor() {
    Effect.Open first = lastOpen(ChannelKind.COMMAND);
    opened(first);
    answered(first, Event.PingReply.LOCKED_OUT);
    subject.pass(2 * RETRY_MILLIS);
    Effect.Open second = lastOpen(ChannelKind.COMMAND);
    opened(second);

    subject.pass(2 * RETRY_MILLIS);

    assertThat(lastOpen(ChannelKind.COMMAND)).isEqualTo(second);
  }

  @Test
  void aRenamedCommandAppliesFromTheNextRequest() {
    Effect.Open first = lastOpen(ChannelKind.COMMAND);
    opened(first);
    answered(first, Event.PingReply.PONG);
    subject.pass(2 * RETRY_MILLIS);

    set("rename-command", "ping", "XPING");

    assertThat(lastOpen(ChannelKind.COMMAND).attempt()).isEqualTo(first.attempt() + 1);
    assertThat(lastOpen(ChannelKind.COMMAND).renamedCommands()).containsEntry("PING", "XPING");
    long commands = opens();
    set("rename-command", "ping", "XPING");
    assertThat(opens()).as("nothing changed").isEqualTo(commands);
  }

  @Test
  void aPeerWithoutAHelloIsSilentSinceItsDiscovery() {
    DurableState plain = Subject.state(10_000);
    DurableState.Primary primary = plain.primaries().get(0);
    Subject restarted =
        new Subject(
            new DurableState(
                plain.myId(),
                plain.currentEpoch(),
                plain.identity(),
                List.of(
                    new DurableState.Primary(
                        primary.name(),
                        primary.address(),
                        primary.configEpoch(),
                        primary.leaderEpoch(),
                        primary.settings(),
                        List.of(),
                        List.of(new DurableState.Peer(PEER, new Endpoint("10.0.0.7", 26379)))))));

    restarted.pass(5_000);

    assertThat(restarted.primary().peers())
        .singleElement()
        .satisfies(peer -> assertThat(peer.heardAt()).isZero());
  }

  private void set(String... options) {
    Optional<Reply> answer = subject.ask(id -> new Event.Set(id, Subject.NAME, List.of(options)));
    assertThat(answer).contains(Reply.OK);
  }

  private boolean isLost() {
    return subject.primary().node().link().isLost(subject.now());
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
