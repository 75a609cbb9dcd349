package io.sentinelha.quorum.view;

import static io.sentinelha.quorum.view.Fixtures.A;
import static io.sentinelha.quorum.view.Fixtures.B;
import static io.sentinelha.quorum.view.Fixtures.C;
import static io.sentinelha.quorum.view.Fixtures.FIRST;
import static io.sentinelha.quorum.view.Fixtures.NEW_B;
import static io.sentinelha.quorum.view.Fixtures.SECOND;
import static io.sentinelha.quorum.view.Fixtures.at;
import static io.sentinelha.quorum.view.Fixtures.member;
import static io.sentinelha.quorum.view.Fixtures.set;
import static io.sentinelha.quorum.view.Fixtures.view;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ServerStateTest {

  private final View first = view(FIRST, set(1, A, B, C));
  private final View second = view(SECOND, set(1, A, B, C));
  private final ServerState replica = member(B, first);
  private final ServerState waiting = replica.promise(SECOND).orElseThrow();
  private final ServerState promoted = replica.continueAt(at(15), new Position("next", 15));
  private final ServerState master = waiting.lead(second, true, at(10)).orElseThrow();

  @Test
  void promisesOnlyANewEpochOrTheSameTermAgain() {
    assertThat(waiting.promise(SECOND)).contains(waiting);
    assertThat(waiting.promise(FIRST)).isEmpty();
    assertThat(waiting.promise(new Term(2, 6))).isEmpty();
  }

  @Test
  void aMasterStopsLeadingOnANewPromiseARestartOrReplicaof() {
    assertThat(master.promise(SECOND).orElseThrow().leading()).isTrue();
    assertThat(master.promise(new Term(3, 1)).orElseThrow().leading()).isFalse();
    assertThat(master.restart(at(10), true).leading()).isFalse();
    assertThat(master.stepDown().leading()).isFalse();
  }

  @Test
  void leadsOnlyThePromisedTermOnceAndWithTheChosenData() {
    assertThat(replica.lead(second, true, at(10))).isEmpty();
    assertThat(waiting.lead(second, false, at(10))).isEmpty();
    assertThat(master.stepDown().lead(second, true, at(10))).isEmpty();
  }

  /** B has led the term and lost its disk. Its successor receives PROMISE and LEAD once more. */
  @Test
  void aRepeatedLeadDoesNotMakeASecondMasterAfterALostDisk() {
    ServerState successor = member(NEW_B, first).promise(SECOND).orElseThrow();

    assertThat(successor.lead(second, true, at(10))).isEmpty();
  }

  @Test
  void replicatesOnlyFromThePromisedTermOrLaterOfItsOwnEra() {
    View otherEra = new View(8, SECOND, 0, second.sets());

    assertThat(replica.mayFollow(second)).isTrue();
    assertThat(waiting.mayFollow(second)).isTrue();
    assertThat(waiting.mayFollow(first)).isFalse();
    assertThat(waiting.mayFollow(otherEra)).isFalse();
    assertThat(ServerState.initial("d").mayFollow(otherEra)).isTrue();
  }

  @Test
  void theRankGrowsWithTheOffsetUntilTheDataLeaveTheHistory() {
    assertThat(replica.rankAt(at(15))).isEqualTo(new Rank(7, FIRST, 15));
    assertThat(promoted.rankAt(new Position("next", 20))).isEqualTo(new Rank(7, FIRST, 15));
  }

  @Test
  void aRebootEndsBeingAWitnessUntilAMasterCatchesTheServerUp() {
    ServerState rebooted = replica.restart(at(12), false);

    assertThat(replica.restart(at(12), true).witness()).isTrue();
    assertThat(rebooted.witness()).isFalse();
    assertThat(rebooted.restart(at(12), true).witness()).isFalse();
    assertThat(rebooted.rankAt(at(12))).isEqualTo(new Rank(7, FIRST, 12));
    assertThat(rebooted.follow(first, 20, at(20)).witness()).isTrue();
  }

  @Test
  void aRestartWithoutTheDataOfTheRankKeepsThePromiseButNotTheRank() {
    ServerState restarted = waiting.restart(at(9), false);

    assertThat(restarted.promised()).isEqualTo(SECOND);
    assertThat(restarted.rankAt(at(9))).isEqualTo(Rank.NONE);
  }

  @Test
  void anOldFileHasItsOwnRankAndMakesNoWitness() {
    Position led = new Position("next", 15);
    ServerState leader =
        promoted.promise(SECOND).orElseThrow().lead(second, true, led).orElseThrow();

    assertThat(leader.restart(led, true).witness()).isTrue();
    assertThat(leader.restart(at(12), true).witness()).isFalse();
    assertThat(leader.restart(at(12), true).rankAt(at(12))).isEqualTo(new Rank(7, FIRST, 12));
  }

  @Test
  void theFileOfAFullSyncBelongsToTheTermOfItsLink() {
    ServerState joined = ServerState.initial("d").follow(first, 30, at(40));

    assertThat(joined.restart(at(30), false).rankAt(at(30))).isEqualTo(new Rank(7, FIRST, 30));
  }

  @Test
  void aFullSyncFromAnEarlierSnapshotLowersTheRank() {
    Report report = replica.continueAt(at(20), at(15)).report(at(15));

    assertThat(report.rank()).isEqualTo(new Rank(7, FIRST, 15));
    assertThat(report.witness()).isFalse();
  }

  @Test
  void repeatedRestartsFromOneSnapshotKeepItsRank() {
    ServerState state = replica;
    for (int i = 0; i < 2 * RankHistory.MAX_ENTRIES; i++) {
      state = state.restart(at(12), false).continueAt(at(12), new Position("run" + i, 12));
    }

    assertThat(state.rankAt(at(12))).isEqualTo(new Rank(7, FIRST, 12));
    assertThat(state.ranks().entries()).hasSize(RankHistory.MAX_ENTRIES);
  }
}
