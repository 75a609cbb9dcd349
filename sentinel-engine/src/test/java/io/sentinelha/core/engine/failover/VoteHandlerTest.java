package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class VoteHandlerTest {

  private static final String ALICE = "a".repeat(40);
  private static final String BOB = "b".repeat(40);

  private static Optional<EngineReply> vote(String leader, long epoch) {
    return Optional.of(new EngineReply.DownState(false, leader, epoch));
  }

  @Test
  void theFirstToAskInAnEpochGetsTheVoteAndKeepsIt() {
    EngineFixture subject = EngineFixture.fresh();

    assertThat(subject.askVote(5, ALICE)).isEqualTo(vote(ALICE, 5));
    assertThat(subject.askVote(5, BOB)).isEqualTo(vote(ALICE, 5));
    assertThat(subject.askVote(3, BOB)).isEqualTo(vote(ALICE, 5));
    assertThat(subject.askVote(6, BOB)).isEqualTo(vote(BOB, 6));
    assertThat(subject.announced())
        .containsSubsequence(
            "+new-epoch 5",
            "+vote-for-leader " + ALICE + " 5",
            "+new-epoch 6",
            "+vote-for-leader " + BOB + " 6");
  }

  @Test
  void aRestartedVoterRemembersThatItVotedThoughNotForWhom() {
    EngineFixture subject = new EngineFixture(EngineFixture.state(new Epoch(6), new Epoch(6)));

    assertThat(subject.askVote(6, ALICE)).isEqualTo(vote("*", 6));
    assertThat(subject.askVote(7, ALICE)).isEqualTo(vote(ALICE, 7));
  }

  @Test
  void aVoteIsSentOnlyAfterItIsSaved() {
    EngineFixture subject = EngineFixture.fresh().withSlowDisk();

    assertThat(subject.askVote(5, ALICE)).isEmpty();
    assertThat(subject.announced()).noneMatch(w -> w.startsWith("+vote-for-leader"));
    assertThat(subject.announced()).noneMatch(w -> w.startsWith("+new-epoch"));
    assertThat(subject.lastSave().state().currentEpoch()).isEqualTo(new Epoch(5));
    assertThat(subject.lastSave().state().primaries().get(0).leaderEpoch()).isEqualTo(new Epoch(5));

    subject.saved();

    assertThat(subject.answer(1)).isEqualTo(vote(ALICE, 5));
    assertThat(subject.announced()).contains("+vote-for-leader " + ALICE + " 5");
  }

  @Test
  void aVoteThatCannotBeSavedIsNotGivenAndNotGivenToAnotherEither() {
    EngineFixture subject = EngineFixture.fresh().withSlowDisk();
    subject.askVote(5, ALICE);

    subject.saveFailed();

    assertThat(subject.answer(1)).isEqualTo(vote("*", 0));
    subject.askVote(5, BOB);
    subject.advance(1_500);
    subject.saved();
    assertThat(subject.answer(2)).isEqualTo(vote(ALICE, 5));
  }

  @Test
  void aQueryWithoutACandidateChangesNeitherVoteNorEpoch() {
    EngineFixture subject = EngineFixture.fresh();

    assertThat(subject.askVote(9, "*")).isEqualTo(vote("*", 0));
    assertThat(subject.view().currentEpoch()).isEqualTo(Epoch.ZERO);
  }

  @Test
  void anUnknownMasterIsNotDownAndGetsNoVote() {
    EngineFixture subject = EngineFixture.fresh();

    Optional<EngineReply> reply =
        subject.ask(id -> new Event.IsDownAsked(id, "10.0.0.99", 6379, 5, ALICE, 0, false));

    assertThat(reply).isEqualTo(vote("*", 0));
    assertThat(subject.view().currentEpoch()).isEqualTo(Epoch.ZERO);
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 62, (1L << 32) + 1})
  void anImplausibleEpochIsIgnored(long epoch) {
    EngineFixture subject = EngineFixture.fresh();

    assertThat(subject.askVote(epoch, ALICE)).isEqualTo(vote("*", 0));
    assertThat(subject.view().currentEpoch()).isEqualTo(Epoch.ZERO);
    assertThat(subject.askVote(1, BOB)).isEqualTo(vote(BOB, 1));
  }

  @Test
  void votesForDifferentMastersAreIndependent() {
    DurableState one = EngineFixture.state(Epoch.ZERO, Epoch.ZERO);
    DurableState.Primary first = one.primaries().get(0);
    DurableState.Primary second =
        new DurableState.Primary(
            "q",
            new Endpoint("10.0.0.2", 6379),
            Epoch.ZERO,
            Epoch.ZERO,
            first.settings(),
            List.of(),
            List.of());
    EngineFixture subject =
        new EngineFixture(
            new DurableState(
                EngineFixture.ME,
                Epoch.ZERO,
                DurableState.Identity.DEFAULT,
                List.of(first, second)));

    assertThat(subject.askVote(5, ALICE)).isEqualTo(vote(ALICE, 5));
    assertThat(subject.ask(id -> new Event.IsDownAsked(id, "10.0.0.2", 6379, 5, BOB, 0, false)))
        .isEqualTo(vote(BOB, 5));
  }

  /** A vote request names only the address, so the first of its names records the vote. */
  @Test
  void aFailoverUnderASecondNameEndsTheWaitForItsLeaderUnderTheFirst() {
    Endpoint replica = new Endpoint("10.0.0.2", 6379);
    PrimarySettings settings = PrimarySettings.defaults(1).withDownAfterMillis(1_000);
    List<DurableState.Primary> names =
        Stream.of("first", "second")
            .map(name ->
                new DurableState.Primary(
                    name,
                    EngineFixture.MASTER,
                    Epoch.ZERO,
                    Epoch.ZERO,
                    settings,
                    List.of(replica),
                    List.of()))
            .toList();
    EngineFixture subject =
        new EngineFixture(
                new DurableState(
                    EngineFixture.ME, Epoch.ZERO, DurableState.Identity.DEFAULT, names))
            .alone();
    subject.askVote(1, ALICE);

    subject.feed(new Event.HelloTold("10.0.1.2,26379," + ALICE + ",1,second,10.0.0.2,6379,1"));
    subject.advance(3_000);

    assertThat(subject.announced()).contains("+try-failover master first 10.0.0.1 6379");
  }

  @Test
  void twoNamesForOneServerShareOneVote() {
    EngineFixture subject = EngineFixture.fresh().alone();
    subject.ask(id -> new Event.Monitor(id, "q", EngineFixture.MASTER, 1));
    subject.ask(id -> new Event.Set(id, "q", List.of("down-after-milliseconds", "100")));
    subject.advance(400);
    assertThat(subject.announced()).contains("+vote-for-leader " + EngineFixture.ME + " 1");

    subject.askVote(1, "a".repeat(40));

    assertThat(subject.announced()).filteredOn(e -> e.startsWith("+vote-for-leader")).hasSize(1);
  }
}
