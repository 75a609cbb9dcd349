package io.sentinelha.quorum.view.check;

import static io.sentinelha.quorum.view.check.Action.CHANGE_ROLE;
import static io.sentinelha.quorum.view.check.Action.CRASH;
import static io.sentinelha.quorum.view.check.Action.CUT;
import static io.sentinelha.quorum.view.check.Action.FETCH;
import static io.sentinelha.quorum.view.check.Action.FORGET;
import static io.sentinelha.quorum.view.check.Action.INTERRUPTED_SYNC;
import static io.sentinelha.quorum.view.check.Action.LOSE_DISK;
import static io.sentinelha.quorum.view.check.Action.PROPOSE;
import static io.sentinelha.quorum.view.check.Action.REBOOT;
import static io.sentinelha.quorum.view.check.Action.REMEMBER;
import static io.sentinelha.quorum.view.check.Action.RESTART_ALL;
import static io.sentinelha.quorum.view.check.Action.SAVE;
import static io.sentinelha.quorum.view.check.Action.SLOW_REWRITE;
import static io.sentinelha.quorum.view.check.Action.SWAP;
import static io.sentinelha.quorum.view.check.Action.WRITE;
import static io.sentinelha.quorum.view.check.Bounds.group;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The bounds that CI checks. {@link LargeBounds} has those that take minutes. */
@Computes
final class ProtocolCheckTest {

  static Stream<Arguments> bounds() {
    Bounds competing = group(3, 1).leaders(2, 3).allow(WRITE);
    Bounds single = group(3, 1).leaders(2).allow(WRITE);
    return Stream.of(
        arguments(competing.allow(WRITE), 13_000),
        arguments(competing.allow(LOSE_DISK), 43_000),
        arguments(competing.allow(REBOOT), 28_000),
        arguments(competing.allow(INTERRUPTED_SYNC), 19_000),
        arguments(competing.allow(CHANGE_ROLE), 16_000),
        arguments(competing.leaders(2, 2).allow(LOSE_DISK), 9_000),
        arguments(competing.fromEmptyServers().leaders(1, 2).allow(LOSE_DISK), 7_500),
        arguments(single.fromEmptyServers().leaders(1, 2).allow(REMEMBER), 1_500),
        arguments(single.withEmptySpare().allow(FORGET, LOSE_DISK), 35_000),
        arguments(single.allow(WRITE, CUT), 4_500),
        arguments(single.allow(FETCH, REBOOT), 18_000),
        arguments(single.allow(FETCH, LOSE_DISK), 16_000),
        arguments(single.allow(PROPOSE, LOSE_DISK, LOSE_DISK), 140_000),
        arguments(single.withSpare().allow(PROPOSE), 42_000),
        arguments(group(4, 1).leaders(2).allow(WRITE, LOSE_DISK), 3_700),
        arguments(group(2, 1).leaders(2, 3).allow(WRITE, PROPOSE, LOSE_DISK), 30_000),
        arguments(group(3, 2).leaders(2).allow(WRITE, REBOOT, LOSE_DISK), 10_000),
        arguments(group(3, 2).leaders(2).allow(WRITE, PROPOSE, LOSE_DISK), 30_000),
        arguments(competing.allow(SLOW_REWRITE, CRASH), 190_000),
        arguments(competing.allow(SAVE, RESTART_ALL), 50_000),
        arguments(single.allow(SWAP, LOSE_DISK), 17_000),
        arguments(single.allow(SWAP, REBOOT), 17_000),
        arguments(group(2, 1).leaders(2).allow(WRITE, SWAP, PROPOSE, LOSE_DISK), 11_000),
        arguments(single.leaders(2, 3, 4), 80_000),
        arguments(group(2, 1).leaders(2, 3, 4).allow(WRITE, CRASH), 20_000));
  }

  @Test
  void twoCompetingLeadersLoseNoWriteAcrossACrash() {
    noReachableStateViolatesAGuarantee(group(3, 1).leaders(2, 3).allow(WRITE, CRASH), 10_000);
  }

  @Test
  void aGroupIsCreatedAgainIfAMajorityOfSupervisorsForgetsIt() {
    Bounds bounds = group(3, 1).withEmptySpare().leaders(2).allow(WRITE, LOSE_DISK, FORGET, FORGET);

    assertThat(ModelChecker.checkSafety(bounds).violation().orElse("")).startsWith("G1");
  }

  @Slow
  @ParameterizedTest
  @MethodSource("bounds")
  void noReachableStateViolatesAGuarantee(Bounds bounds, int minimumStates) {
    ModelChecker.Result result = ModelChecker.check(bounds);

    assertThat(result.violation()).isEmpty();
    assertThat(result.states()).isGreaterThan(minimumStates);
  }

  @Slow
  @ParameterizedTest
  @EnumSource
  void theCheckCatchesTheMutation(ProtocolMutation mutation, @TempDir Path directory)
      throws Exception {
    assertThat(ProtocolMutant.check(mutation, directory)).containsPattern("^(G1|two masters)");
  }
}
