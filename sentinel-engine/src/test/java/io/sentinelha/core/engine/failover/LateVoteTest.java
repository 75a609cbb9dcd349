package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An election among three members in which the votes arrive late. */
final class LateVoteTest {

  private static final List<String> PEERS = List.of("a".repeat(40), "b".repeat(40));

  private final EngineFixture subject = new EngineFixture(state());
  private final List<Event> late = new ArrayList<>();
  private int seen;

  private static DurableState state() {
    List<DurableState.Peer> peers =
        PEERS.stream()
            .map(id -> new DurableState.Peer(id, new Endpoint("10.0.1." + id.charAt(0), 26379)))
            .toList();
    return EngineFixture.state(PrimarySettings.defaults(2).withDownAfterMillis(1_000), peers);
  }

  private void agreeOn(long version, String... more) {
    List<String> voters = new ArrayList<>(PEERS);
    voters.add(EngineFixture.ME);
    voters.addAll(List.of(more));
    subject.feed(
        new Event.Voters(new Electorate(version, Epoch.ZERO, voters, List.of(), 2, false)));
  }

  private void answer(Effect effect) {
    if (effect instanceof Effect.Open open) {
      subject.feed(
          open.audience() == Effect.Audience.DATA_NODE
              ? new Event.ChannelClosed(
                  open.link(), open.kind(), open.attempt(), Event.Cause.REFUSED)
              : new Event.ChannelOpened(open.link(), open.kind(), open.attempt(), "10.0.1.9"));
    } else if (effect instanceof Effect.Send send && send.request() instanceof LinkRequest.Ping) {
      subject.feed(new Event.PingAnswered(send.link(), send.attempt(), Event.PingReply.PONG));
    } else if (effect instanceof Effect.Send send
        && send.request() instanceof LinkRequest.IsDown question) {
      boolean isVote = question.candidate().isPresent();
      Event answer =
          new Event.IsDownAnswered(
              send.link(),
              send.attempt(),
              question.masterId(),
              true,
              isVote ? EngineFixture.ME : "*",
              isVote ? question.epoch() : 0);
      if (isVote) {
        late.add(answer);
      } else {
        subject.feed(answer);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void votesOfAnEarlierMemberListAreNotCounted(boolean othersVote) {
    agreeOn(3);
    while (late.size() < PEERS.size()) {
      subject.advance(1);
      while (seen < subject.effects.size()) {
        answer(subject.effects.get(seen++));
      }
    }
    if (othersVote) {
      agreeOn(4, "c".repeat(40));
      agreeOn(5);
    }
    late.forEach(subject::feed);
    subject.advance(1);
    assertThat(subject.announced().stream().anyMatch(n -> n.startsWith("+elected-leader")))
        .isEqualTo(!othersVote);
  }
}
