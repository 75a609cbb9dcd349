package io.sentinelha.quorum.roster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.roster.RosterModel.Plan;
import io.sentinelha.quorum.roster.RosterModel.VoteRule;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Model-checks the roster protocol, and shows that each voting rule is necessary. */
@Slow
final class RosterModelTest {

  private static final VoteRule OURS = AcceptorState::mayVote;

  private static final RosterChange ADD_D = new RosterChange.Add(RosterModel.member("d"));
  private static final RosterChange ADD_E = new RosterChange.Add(RosterModel.member("e"));
  private static final RosterChange REMOVE_C = new RosterChange.Remove("c", RemovalReason.FORCED);

  private static RosterModel world(
      int members, Map<String, RosterChange> changes, Set<String> candidates, VoteRule rule) {
    return new RosterModel(
        new Plan(5, RosterModel.roster(members), new TreeMap<>(changes), candidates, 1), rule);
  }

  static Stream<Arguments> worlds() {
    // Three concurrent changes have several times the states of all other cases together.
    Map<String, RosterChange> concurrent =
        Soak.choose(
            Map.of("a", ADD_D, "b", REMOVE_C), Map.of("a", ADD_D, "b", REMOVE_C, "c", ADD_E));
    return Stream.of(
        Arguments.of(3, concurrent, Set.of()),
        Arguments.of(3, Map.of("a", ADD_D), Set.of("a", "b", "c")),
        Arguments.of(3, Map.of("a", REMOVE_C, "b", ADD_D), Set.of("c")),
        Arguments.of(3, Map.of("a", ADD_D, "d", ADD_E), Set.of("b", "d")),
        Arguments.of(4, Map.of("a", REMOVE_C), Set.of("a", "c")));
  }

  @ParameterizedTest
  @MethodSource("worlds")
  void thereIsOneListAndOneLeader(
      int members, Map<String, RosterChange> changes, Set<String> candidates) {
    RosterModel world = world(members, changes, candidates, OURS);
    assertThat(world.explore()).isEmpty();
    assertThat(world.states()).isGreaterThan(100);
  }

  @Test
  void withoutTheFloorTwoLeadInOneEpoch() {
    VoteRule noFloor =
        (ledger, voter, candidate, electorate, epoch) ->
            !ledger.isChanging()
                && ledger.roster().has(voter)
                && electorate == ledger.roster().electorate();
    assertBreaks(noFloor);
  }

  @Test
  void withoutTheElectorateTwoLeadInOneEpoch() {
    assertBreaks((ledger, voter, candidate, electorate, epoch) ->
        ledger.mayVote(voter, candidate, ledger.roster().electorate(), epoch)
            || (ledger.roster().has(voter) && !epoch.isAfter(ledger.roster().floor())));
  }

  private static void assertBreaks(VoteRule rule) {
    Map<String, RosterChange> changes = Map.of("a", ADD_D, "d", ADD_E);
    RosterModel world = world(3, changes, Set.of("b", "d"), rule);
    assertThat(world.explore()).get().asString().startsWith("two leaders in epoch 1");
  }
}
