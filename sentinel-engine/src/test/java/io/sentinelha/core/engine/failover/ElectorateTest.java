package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.CandidateId;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** In a cluster only members vote, and never in an epoch of an earlier member list. */
final class ElectorateTest {

  private static final String ALICE = "a".repeat(40);
  private static final String BOB = "b".repeat(40);

  private final EngineFixture subject = EngineFixture.fresh();

  private void agreeOn(long version, long floor, boolean isChanging, String... voters) {
    subject.feed(
        new Event.Voters(
            new Electorate(version, new Epoch(floor), List.of(voters), List.of(), 2, isChanging)));
  }

  private Optional<EngineReply> ask(String candidate, long epoch, long electorate) {
    return subject.ask(
        id -> new Event.IsDownAsked(id, "10.0.0.1", 6379, epoch, candidate, electorate, false));
  }

  private static Optional<EngineReply> vote(String leader, long epoch) {
    return Optional.of(new EngineReply.DownState(false, leader, epoch));
  }

  @Test
  void onlyMembersAreVotedFor() {
    agreeOn(3, 0, false, EngineFixture.ME, ALICE);
    assertThat(ask(BOB, 5, 3)).isEqualTo(vote("*", 0));
    assertThat(ask(ALICE, 6, 3)).isEqualTo(vote(ALICE, 6));
  }

  @Test
  void theCandidateMustUseTheSameMemberList() {
    agreeOn(3, 0, false, EngineFixture.ME, ALICE);
    assertThat(ask(ALICE, 5, 2)).isEqualTo(vote("*", 0));
    assertThat(ask(ALICE, 5, 0)).isEqualTo(vote("*", 0));
    assertThat(ask(ALICE, 5, 3)).isEqualTo(vote(ALICE, 5));
  }

  @Test
  void noVoteInAnEpochOfAnEarlierMemberList() {
    agreeOn(3, 7, false, EngineFixture.ME, ALICE);
    assertThat(subject.view().currentEpoch()).isEqualTo(new Epoch(7));
    assertThat(ask(ALICE, 7, 3)).isEqualTo(vote("*", 0));
    assertThat(ask(ALICE, 8, 3)).isEqualTo(vote(ALICE, 8));
  }

  @Test
  void noVoteWhileTheMemberListIsChanging() {
    agreeOn(3, 0, true, EngineFixture.ME, ALICE);
    assertThat(ask(ALICE, 5, 3)).isEqualTo(vote("*", 0));
  }

  @Test
  void aNonMemberLeadsNoFailover() {
    agreeOn(3, 0, false, ALICE, BOB);
    assertThat(subject.ask(id -> new Event.ForceFailover(id, EngineFixture.NAME)))
        .get()
        .asString()
        .contains("NOQUORUM");
    assertThat(subject.view().checkQuorum(subject.master()).usable()).isZero();
  }

  @Test
  void membersNeverSeenCountTowardTheMajority() {
    agreeOn(3, 0, false, EngineFixture.ME, ALICE, BOB);
    QuorumCheck check = subject.view().checkQuorum(subject.master());
    assertThat(check.usable()).isEqualTo(1);
    assertThat(check.majority()).isFalse();
  }

  private void greet(String who, int host) {
    subject.feed(
        new Event.HelloTold(
            "10.0.1." + host + ",26379," + who + ",0," + EngineFixture.NAME + ",10.0.0.1,6379,0"));
  }

  private QuorumCheck check() {
    return subject.view().checkQuorum(subject.master());
  }

  @Test
  void aResetKeepsTheVoters() {
    agreeOn(3, 0, false, EngineFixture.ME, ALICE, BOB);
    greet(ALICE, 1);
    greet(BOB, 2);
    assertThat(check()).isEqualTo(new QuorumCheck(3, true, true, Optional.empty()));
    subject.ask(id -> new Event.Reset(id, List.of(EngineFixture.NAME)));
    assertThat(subject.master().peers()).isEmpty();
    assertThat(check()).isEqualTo(new QuorumCheck(1, false, false, Optional.empty()));
  }

  @Test
  void aHelloDoesNotMakeAVoter() {
    agreeOn(3, 0, false, EngineFixture.ME, ALICE);
    greet(ALICE, 1);
    for (int i = 0; i < 5; i++) {
      greet(Integer.toString(i).repeat(39) + "f", 10 + i);
    }
    assertThat(check()).isEqualTo(new QuorumCheck(2, true, true, Optional.empty()));
    greet("e".repeat(40), 1); // At a member's address.
    assertThat(check()).isEqualTo(new QuorumCheck(1, false, false, Optional.empty()));
    assertThat(ask("e".repeat(40), 5, 3)).isEqualTo(vote("*", 0));
  }

  @Test
  void aMemberThatWasReplacedIsForgottenAndARedisSentinelIsNot() {
    meet(ALICE, "10.0.1.2");
    agreeOn(3, 0, false, EngineFixture.ME, ALICE);
    meet(BOB, "10.0.1.3");
    agreeOn(4, 0, false, EngineFixture.ME, "c".repeat(40));
    assertThat(subject.master().peers())
        .extracting(SupervisorView.PeerView::runId)
        .containsExactly(BOB);
  }

  /** A supervisor that has just started reports no member list, like a redis-sentinel. */
  private void meet(String id, String host) {
    subject.feed(
        new Event.HelloTold(
            host + ",26379," + id + ",0," + EngineFixture.NAME + ",10.0.0.1,6379,0"));
    Endpoint peer = new Endpoint(host, 26379);
    subject.connect(peer);
    subject.answerInfo(peer, "redis_mode:sentinel");
  }

  @Test
  void aCandidateSendsItsMemberListVersion() {
    assertThat(new CandidateId(ALICE, 12)).hasToString(ALICE + "/12");
    assertThat(CandidateId.parse(ALICE + "/12")).isEqualTo(new CandidateId(ALICE, 12));
    assertThat(CandidateId.parse(ALICE)).isEqualTo(new CandidateId(ALICE, 0));
    for (long version : List.of(0L, 12L)) {
      CandidateId ordered = new CandidateId(ALICE, version, true);
      assertThat(CandidateId.parse(ordered.toString())).isEqualTo(ordered);
    }
    assertThat(CandidateId.parse("*")).isEqualTo(new CandidateId("*", 0));
  }

  /** Otherwise redis-sentinels would keep counting it. */
  @Test
  void aFormerMemberSendsNoHellos() {
    agreeOn(3, 0, false, ALICE, BOB);
    subject.connect(EngineFixture.MASTER);
    subject.advance(5_000);
    assertThat(hellos()).isZero();
    agreeOn(4, 0, false, EngineFixture.ME, ALICE, BOB);
    subject.advance(5_000);
    assertThat(hellos()).isPositive();
  }

  private long hellos() {
    return subject.effects.stream()
        .filter(effect -> effect instanceof Effect.Send)
        .map(effect -> ((Effect.Send) effect).request())
        .filter(LinkRequest.Hello.class::isInstance)
        .count();
  }
}
