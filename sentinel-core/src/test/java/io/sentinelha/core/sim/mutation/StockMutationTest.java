package io.sentinelha.core.sim.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sentinelha.testkit.Slow;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Removes each part of the rule for lossless stock servers, and checks that its scenario fails. */
final class StockMutationTest {

  private static Arguments mutation(
      String name,
      String type,
      String original,
      String replacement,
      String test,
      Object... arguments) {
    return Arguments.of(
        name,
        new SourceMutation(
            name, test, "sentinel-core", "io.sentinelha.core." + type, original, replacement),
        arguments);
  }

  static Stream<Arguments> mutations() {
    return Stream.of(
        mutation(
            "servers start with a role",
            "lifecycle.NodeStart",
            "if (startsWithoutRole())",
            "if (false)",
            "aMasterThatRestartsIsReplacedBeforeDownAfter",
            "everysec"),
        mutation(
            "a link that is up makes a witness",
            "engine.model.WitnessState",
            "&& own.offset() >= wanted.offset()",
            "",
            "aReplicaIsNoWitnessUntilItsPartialSyncHasCaughtUp"),
        mutation(
            "a witness stays one in a restart",
            "engine.model.WitnessState",
            "hasCaughtUp = false;",
            "",
            "aReplicaIsNoWitnessUntilItsPartialSyncHasCaughtUp"),
        mutation(
            "one witness is a quorum",
            "engine.failover.RedisQuorum",
            "covered.size() >= needed(master)",
            "!covered.isEmpty()",
            "aReplicaIsNoWitnessUntilItsPartialSyncHasCaughtUp"),
        mutation(
            "no replica is fenced",
            "engine.failover.RedisFences",
            "&& !refusesMaster",
            "&& refusesMaster",
            "theOnlyCopyOutlastsTheWaitForAStoppedReplica",
            "always",
            "OLD",
            true),
        mutation(
            "a master that starts with its role is trusted",
            "engine.failover.RedisWitnesses",
            "return !node.witness.hasCaughtUp()",
            "return node.witness.hasCaughtUp()",
            "theOnlyCopyOutlastsTheWaitForAStoppedReplica",
            "always",
            "OLD",
            true),
        mutation(
            "replicas are attached without a majority",
            "engine.failover.ConfigCommit",
            "o.hasAccepted(master.configEpoch, since)",
            "true",
            "aMasterThatOnlyItsLeaderKnowsGetsNoReplica"),
        mutation(
            "a later vote is ignored",
            "engine.model.PeerState",
            "&& lastVote <= config.value()",
            "",
            "aLeaderWhosePeersHaveVotedAgainAttachesNoReplica"),
        mutation(
            "a switchover relies on its pause",
            "engine.failover.FencedSelectionStrategy",
            "fence(servers, stage); if (quorum.allows(target))",
            "new RedisQuorum(master, servers); if (quorum.allows(target))",
            "aMasterConfirmsNothingWhenThePauseOfASwitchoverExpires"),
        mutation(
            "a complete file is passed over",
            "engine.failover.RedisRecovery",
            "&& node.witness.syncsEveryWrite",
            "&& false",
            "aCompleteFileIsPreferredToAWitnessThatMayLag"),
        mutation(
            "any file counts as complete",
            "engine.failover.RedisRecovery",
            "&& node.witness.syncsEveryWrite",
            "",
            "aWitnessIsPreferredToAFileThatMayBeShort"),
        mutation(
            "a new supervisor trusts its list",
            "engine.failover.RedisQuorum",
            "master.stock.hasReplicaList &&",
            "",
            "aNewSupervisorDoesNotTakeTwoServersForTheWholeGroup"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutations")
  void matchesItsSource(String name, SourceMutation mutation) {
    assertThatCode(() -> Mutant.mutated(mutation)).as(name).doesNotThrowAnyException();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutations")
  @Slow
  void isCaught(String name, SourceMutation mutation, Object[] arguments)
      throws ReflectiveOperationException {
    assertThat(
            Mutant.of(mutation)
                .fails("io.sentinelha.core.sim.StockRestartTest", mutation.breaks(), arguments))
        .as(name)
        .isTrue();
  }
}
