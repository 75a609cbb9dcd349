package io.sentinelha.quorum.roster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.roster.SmallWorld.Plan;
import io.sentinelha.quorum.roster.SmallWorld.VoteRule;
import io.sentinelha.testkit.Slow;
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
final class SmallWorldTest {

  private static final VoteRule OURS = Ledger::mayVote;

  private static final Change ADD_D = new Change.Add(SmallWorld.member("d"));
  private static final Change ADD_E = new Change.Add(SmallWorld.member("e"));
  private static final Change REMOVE_C = new Change.Remove("c", Removal.FORCED);

  private static SmallWorld world(
      int members, Map<String, Change> changes, Set<String> candidates, VoteRule rule) {
    return new SmallWorld(
        new Plan(5, SmallWorld.roster(members), new TreeMap<>(changes), candidates, 1), rule);
  }

  static Stream<Arguments> worlds() {
    return Stream.of(
        Arguments.of(3, Map.of("a", ADD_D, "b", REMOVE_C, "c", ADD_E), Set.of()),
        Arguments.of(3, Map.of("a", ADD_D), Set.of("a", "b", "c")),
        Arguments.of(3, Map.of("a", REMOVE_C, "b", ADD_D), Set.of("c")),
        Arguments.of(3, Map.of("a", ADD_D, "d", ADD_E), Set.of("b", "d")),
        Arguments.of(4, Map.of("a", REMOVE_C), Set.of("a", "c")));
  }

  @ParameterizedTest
  @MethodSource("worlds")
  void thereIsOneListAndOneLeader(
      int members, Map<String, Change> changes, Set<String> candidates) {
    SmallWorld world = world(members, changes, candidates, OURS);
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
    assertBreaks(
        (ledger, voter, candidate, electorate, epoch) ->
            ledger.mayVote(voter, candidate, ledger.roster().electorate(), epoch)
                || (ledger.roster().has(voter) && !epoch.isAfter(ledger.roster().floor())));
  }

  private static void assertBreaks(VoteRule rule) {
    Map<String, Change> changes = Map.of("a", ADD_D, "d", ADD_E);
    SmallWorld world = world(3, changes, Set.of("b", "d"), rule);
    assertThat(world.explore()).get().asString().startsWith("two leaders in epoch 1");
  }
}
