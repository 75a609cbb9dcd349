package io.sentinelha.core.sim.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Removes each part of the rule for lossless stock servers, and checks that its scenario fails. */
@Computes
final class StockMutationTest {

  private static Arguments mutation(
      String name,
      String type,
      String original,
      String replacement,
      String test,
      Object... arguments) {
    String prefix = type.startsWith("quorum.") ? "io.sentinelha." : "io.sentinelha.core.";
    return Arguments.of(
        name, new SourceMutation(name, test, prefix + type, original, replacement), arguments);
  }

  static Stream<Arguments> mutations() {
    return Stream.of(
        mutation(
            "a stopped replica may have confirmed anything",
            "quorum.stock.Proofs",
            "hasAllSinceStop(server, other))",
            "false)",
            "theOnlyCopyOutlastsTheWaitForAStoppedReplica",
            "always",
            "OLD",
            true),
        mutation(
            "an election interrupts a copy",
            "engine.stock.CopyStep",
            "return isNeeded;",
            "return false;",
            "StockFilesTest#aLongCopyIsNotInterrupted"),
        mutation(
            "a member leaves before another has its writes",
            "engine.stock.InSyncReplicas",
            "&& at.offset() >= target.offset()",
            "",
            "StockReplicaSetTest#aReplicaThatMayAloneHaveAWriteIsAwaited"),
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
            "a replica that has copied another stays a witness",
            "engine.stock.Witnesses",
            "isChained(node) ||",
            "",
            "StockMembersTest#aReplicaThatHasCopiedALaggingOneIsNoWitness"),
        mutation(
            "a fence hides a full sync",
            "engine.stock.Witnesses",
            "|| hasSyncedBeforeFence(node, before)",
            "",
            "StockMembersTest#aReplicaThatHasCopiedALaggingOneIsNoWitness"),
        mutation(
            "one witness is a quorum",
            "quorum.stock.Proofs",
            "covered >= set.witnessesNeeded()",
            "covered > 0",
            "aReplicaIsNoWitnessUntilItsPartialSyncHasCaughtUp"),
        mutation(
            "no replica is fenced",
            "engine.stock.Fences",
            "|| !(node.info().masterLostWrites()",
            "|| (node.info().masterLostWrites()",
            "theOnlyCopyOutlastsTheWaitForAStoppedReplica",
            "always",
            "OLD",
            true),
        mutation(
            "a master that starts with its role is trusted",
            "engine.stock.Witnesses",
            "return !node.witness.hasCaughtUp()",
            "return node.witness.hasCaughtUp()",
            "theOnlyCopyOutlastsTheWaitForAStoppedReplica",
            "always",
            "OLD",
            true),
        mutation(
            "a key count outranks a saved run ID",
            "engine.stock.Witnesses",
            "isSaved(node) && !node.witness.hasRestarted()",
            "false",
            "StockEmptyMasterTest#aMasterWithASavedRunIdHasNotRestarted"),
        mutation(
            "gaps are not saved",
            "engine.model.GroupSkips",
            ".ifPresent(node.skips::restore)",
            "",
            "StockGapsTest#aGapOutlastsAResetAndARestartOfAllSupervisors"),
        mutation(
            "replicas are attached without a majority",
            "engine.stock.MajorityCheck",
            "return isLeader() && master.hasMajority(",
            "return isLeader() || master.hasMajority(",
            "aMasterThatOnlyItsLeaderKnowsGetsNoReplica"),
        mutation(
            "a later vote is ignored",
            "engine.stock.MajorityCheck",
            "vote.epoch() == epoch.value() && vote.candidate().equals(ctx.myId)",
            "true",
            "aLeaderWhosePeersHaveVotedAgainAttachesNoReplica"),
        mutation(
            "a switchover relies on its pause",
            "engine.stock.StockSelectionStrategy",
            "fenceStage().begin(stage, Optional.of(target));",
            "new ReplicaPromotion(ctx, master).begin(stage, target);",
            "aMasterConfirmsNothingWhenThePauseOfASwitchoverExpires"),
        mutation(
            "a complete file is passed over",
            "engine.model.FileState",
            "? Server.File.COMPLETE",
            "? Server.File.PARTIAL",
            "aCompleteFileIsPreferredToAWitnessThatMayLag"),
        mutation(
            "any file counts as complete",
            "engine.model.FileState",
            "return settings.syncsEveryWrite() &&",
            "return",
            "anOperatorChoosesBetweenAWitnessAndAFileThatMayBeShort"),
        mutation(
            "a new supervisor trusts its list",
            "engine.stock.GroupFacts",
            "&& !mayLackThird",
            "",
            "StockMemoryTest#supervisorsWithoutStateDoNotTakeTwoServersForTheWholeGroup"),
        mutation(
            "peers' servers are ignored",
            "engine.stock.GroupSummaries",
            "summary.replicas().forEach(this::addReplica);",
            "",
            "StockMemoryTest#aLeaderCountsAServerThatJoinedWhileItWasDown",
            1,
            true),
        mutation(
            "a reset leaves no record",
            "engine.model.ReleasedNodes",
            "forget(replica);",
            "master.removeReplica(replica);",
            "StockMemoryTest#aPeerDoesNotBringBackAServerThatWasSplitOff"),
        mutation(
            "a supervisor without state vouches",
            "engine.model.StockState",
            "saved.stock();",
            "saved.stock().vouching(true);",
            "StockMemoryTest#aMajorityWithoutStateDoesNotReturnToAReplacedMaster",
            false),
        mutation(
            "a higher epoch is always a later one",
            "engine.stock.MasterTrust",
            "named.equals(master.address())",
            "true",
            "StockMemoryTest#aHigherEpochFromBeforeTheLossOfStateDoesNotUndoAFailover"),
        mutation(
            "the succession is not saved",
            "engine.model.StockState",
            "saved.stock();",
            "saved.stock().withSuccession(Optional.empty());",
            "StockMemoryTest#theOrderOfTwoMastersWithoutACommonIdOutlastsItToo"),
        mutation(
            "witnesses are not saved",
            "engine.model.StockState",
            "saved.stock();",
            "saved.stock().withWitnesses(java.util.List.of());",
            "StockMemoryTest#serversWithSnapshotsStayWitnessesInARestartOfAllSupervisors"),
        mutation(
            "a former master is not fenced",
            "engine.stock.Fences",
            "|| !(node.info().masterLostWrites()",
            "|| !(!node.info().isReplica() || node.info().masterLostWrites()",
            "StockPromotionTest#aDelayedDemotionDoesNotGiveAReplacedMasterAReplica"),
        mutation(
            "an unknown history is an earlier one",
            "quorum.stock.Proofs",
            "last.closed().contains(position.id())",
            "true",
            "StockPromotionTest#aServerThatWasPromotedTwiceUnseenIsNotTakenForAnOldOne"),
        mutation(
            "promotions are not saved",
            "engine.model.StockState",
            "saved.stock();",
            "saved.stock().with(StockMemory.NONE.forks());",
            "StockPromotionTest#aServerThatWasPromotedTwiceTakesOverAfterARestartOfAllSupervisors"),
        mutation(
            "a server without keys has no history",
            "engine.NodeData",
            "offset > 1 &&",
            "false &&",
            "StockPromotionTest#aFencedMasterWithoutKeysIsNotTakenForANewDisk"),
        mutation(
            "a server that was seen empty stays so",
            "engine.LastInfo",
            "own.forkedAt() > 1",
            "false",
            "io.sentinelha.core.engine.LastInfoTest#aServerThatHasSyncedUnseenKeepsItsAncestry"),
        mutation(
            "an old file is the only copy",
            "engine.failover.CopyTracker",
            "replica.hasKeysUnlike(node) && !node.info().isReplica()",
            "replica.hasKeysUnlike(node)",
            "StockFilesTest#aReplicaWithDeletedKeysGetsItsRoleBack"),
        mutation(
            "a replica does not show its master's new ID",
            "engine.stock.Histories",
            ": hasCopiedMaster(node, closing)",
            ": false",
            "StockPromotionTest#aMasterThatWentOnFromItsFileFailsBeforeItReportsItsNewId"),
        mutation(
            "every promotion may have been committed",
            "quorum.stock.Proofs",
            ", ifUncommitted(server, own)",
            "",
            "StockUncommittedTest#twoReplicasWerePromotedAtTheSameOffset"),
        mutation(
            "an unfenced replica names no candidate",
            "quorum.stock.Commit",
            "unfenced >= set.confirmations()",
            "false",
            "StockUncommittedTest#aReplicaThatMissedASwitchoverConfirmsNothingForItsFormerMaster",
            false),
        mutation(
            "any answer confirms a fence",
            "engine.model.ServerFence",
            "if (!isInfoCurrent) { return; } if (!isFenced) { lose(); } else if (step == Step.ANSWERED)",
            "if (step != Step.NONE)",
            "StockLateReplyTest#theAnswerToAnEarlierFenceDoesNotConfirmALaterOne"),
        mutation(
            "an outdated file is promoted",
            "quorum.stock.Successor",
            "&& !isRewriting(server)",
            "",
            "StockFilesTest#allServersCrashSoonAfterAFullSyncAndAFailover"),
        mutation(
            "a stopped file is no file",
            "engine.model.FileState",
            "return Defect.STOPPED;",
            "return Defect.NONE;",
            "StockFileRepairTest#aReplicaWithAStoppedFileIsPassedOver"),
        mutation(
            "a snapshot of the dual channel is a complete file",
            "engine.model.FileState",
            "? Defect.GAP",
            "? Defect.NONE",
            "StockFileRepairTest#theWritesThatTheDualChannelLeftOutSurviveAPowerCut"),
        mutation(
            "a failed rewrite is awaited",
            "quorum.stock.Successor",
            "!= Server.File.FAILING",
            "!= null",
            "StockFileRepairTest#aReplicaWhoseRewriteFailsPassesOnItsWrites"),
        mutation(
            "a file without keys is a new disk",
            "engine.stock.GroupFacts",
            "case WRITES -> Server.Content.DATA;",
            "case WRITES -> node.data().hasKeys() ? Server.Content.DATA : Server.Content.BLANK;",
            "StockFilesTest#deletedKeysDoNotReturnFromALaggingReplica"));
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
    String[] test =
        (mutation.breaks().contains("#")
                ? mutation.breaks()
                : "StockRestartTest#" + mutation.breaks())
            .split("#", 2);
    String type = test[0].contains(".") ? test[0] : "io.sentinelha.core.sim." + test[0];
    assertThat(Mutant.of(mutation).fails(type, test[1], arguments)).as(name).isTrue();
  }
}
