package io.sentinelha.cli.hook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TallyTest {

  private static final List<String> OK = List.of("OK");

  @ParameterizedTest(name = "{0} named, {1} peers, {2} votes")
  @CsvSource({
    // Machines were retired since the installation.
    "4, 2, 2, true",
    "6, 2, 2, true",
    // Machines were added.
    "3, 4, 2, false",
    "3, 4, 3, true",
    // The supervisors that answer have lost their state.
    "3, 0, 1, false",
    "5, 1, 2, false",
    "3, 0, 2, true",
    "1, 0, 1, true",
    "1, 1, 1, false"
  })
  void theMajorityIsThatOfTodaysSupervisors(int named, int peers, int votes, boolean isEnough) {
    Tally tally = new Tally(named);
    tally.addPeerCount(peers);
    for (int i = 0; i < votes; i++) {
      tally.addVote("id" + i, OK);
    }

    assertThat(tally.answer()).isEqualTo(isEnough ? OK : List.of());
  }

  @Test
  void aSupervisorWithTwoAddressesVotesOnce() {
    Tally tally = new Tally(3);
    tally.addVote("one", OK);
    tally.addVote("one", OK);

    assertThat(tally.canAgree()).isFalse();
  }

  @Test
  void aMachineThatIsOffIsAwaitedOnlyIfItsVoteCouldCount() {
    Tally tally = new Tally(3);
    tally.addUndecided("one", "wait");
    assertThat(tally.dependsOn(1)).as("whether a majority runs is open").isTrue();

    tally.addUndecided("two", "wait");
    assertThat(tally.dependsOn(1)).isFalse();
  }

  @Test
  void redisSentinelsMatterOnlyWithoutAMajorityOfSupervisors() {
    Tally tally = new Tally(3);
    tally.addRedisSentinel("one", "10.0.0.1:26379");
    assertThat(tally.needsRedisSentinels()).isFalse();

    tally.addUndecided("two", "wait");
    assertThat(tally.needsRedisSentinels()).isTrue();

    tally.addUndecided("three", "wait");
    assertThat(tally.needsRedisSentinels()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"replica, true", "master, false"})
  void aVoteForAReplicaAlsoAllowsAStartWithoutARole(String role, boolean starts) {
    Tally three = new Tally(3);
    three.addVote("a", List.of("replica", "4", "127.0.0.1", "0", "unassigned"));
    three.addVote("b", List.of(role, "4", "10.0.0.1", "6379"));

    assertThat(three.answer().contains("unassigned")).isEqualTo(starts);
  }

  @Test
  void answersWithoutARoleAgreeAcrossEpochs() {
    Tally three = new Tally(3);
    three.addVote("a", List.of("replica", "4", "127.0.0.1", "0", "unassigned"));
    three.addVote("b", List.of("replica", "5", "127.0.0.1", "0", "unassigned"));

    assertThat(three.answer()).containsSequence("127.0.0.1", "0");
  }
}
