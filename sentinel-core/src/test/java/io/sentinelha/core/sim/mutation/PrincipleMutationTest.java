package io.sentinelha.core.sim.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks each principle of a failover or a standby, and checks that its scripted test fails. */
@Computes
final class PrincipleMutationTest {

  private static final String FORGED = "forgedHellosChangeNothingUnderRandomFaults";

  private static Arguments mutation(
      String name,
      String type,
      String original,
      String replacement,
      String test,
      Object... arguments) {
    return Arguments.of(
        name, SourceMutation.engine(name, test, type, original, replacement), arguments);
  }

  static Stream<Arguments> mutations() {
    return Stream.of(
        mutation(
            "one order: unknown counts as empty",
            "DataOrder",
            "? AHEAD : UNKNOWN;",
            "? AHEAD : EMPTY;",
            "RoutinesTest.supervisorsFollowServersThatStartInTheirFirstRoles",
            false),
        mutation(
            "rank: a doubt excludes",
            "failover.ReplicaSelection",
            "if (c.occasion() == Occasion.PLANNED) {",
            "if (c.now() > 0) {",
            "FailoverDelayTest.aFormerMasterTakesOverWhenItsSuccessorDiesBeforeItsFullSync"),
        mutation(
            "rank: an operator cannot override an exclusion",
            "failover.ReplicaSelection",
            "c.occasion() == Occasion.FORCED",
            "c.now() < 0",
            "FailoverDelayTest.anOperatorPromotesAReplicaThatLostItsMasterLongBeforeTheSupervisorsStarted"),
        mutation(
            "wait: an error is taken for silence",
            "failover.ReplicatedWrites",
            "&& (!link.view().isRefusing(ctx.now) || link.isAuthRejected())",
            "",
            "FailoverDelayTest.aMasterThatAnswersWithAnErrorIsNotAwaited"),
        mutation(
            "wait: expiries count as writes",
            "model.WriteProgress",
            "changes + expired",
            "changes",
            "FailoverDelayTest.expiriesAreNoClientWrites"),
        mutation(
            "proof: key counts decide",
            "DataOrder",
            "if (!data.startedEmpty() || data.keys().isEmpty()) {",
            "if (data.keys().isPresent()) { return 2 * data.keys().getAsLong() < other.keys().orElse(0); } else if (data.keys().isEmpty()) {",
            "AnsweringMasterTest.aMasterWhoseKeysExpiredDuringItsRestartStays"),
        mutation(
            "proof: no pause before the decision",
            "failover.RoleReconciler",
            "pause(current);",
            "",
            "AnsweringMasterTest.aMasterThatLostItsDataAcknowledgesNothingWhileTheLeaderIsSlow"),
        mutation(
            "operator: an import is cut short",
            "watch.DownDetection",
            "&& master.topology.importer().isEmpty()",
            "",
            "ManualRoleChangeTest.aMasterThatImportsFromAnotherServerIsLeftAloneAsLongAsByRedisSentinel"),
        mutation(
            "operator: no adoption",
            "model.SelectionContext",
            "return adopted.equals(Optional.of(node.address()));",
            "return false;",
            "ManualRoleChangeTest.theNodeFromWhichAllOthersReplicateIsAdoptedWhateverItsPriority",
            false),
        mutation(
            "gate: any new master counts as current",
            "failover.Takeover",
            "if (hasAllWrites || isComplete(chosen)) {",
            "if (hasAllWrites || chosen != null) {",
            "BetterCopyTest.aStaleReplicaTakesOverButErasesNoCopyThatReturns",
            1),
        mutation(
            "gate: a stale record is believed",
            "model.GroupCopies",
            "&& (isFromFile || (master.isDown() && peer.reportedDown()))",
            "&& isFromFile && peer == null",
            "BetterCopyTest.aStaleReplicaTakesOverButErasesNoCopyThatReturns",
            1),
        mutation(
            "gate: a standalone server is a member",
            "model.ProvenanceRules",
            "hasKeys && hasOtherData(node)",
            "node == null",
            "BetterCopyTest.aStandaloneServerAtAReplicasAddressKeepsItsKeys"),
        ofHellos(
            "signatures are not required",
            "HelloAuthenticator",
            "|| !auth.isRequired()",
            "|| true",
            FORGED),
        ofHellos(
            "any MAC is accepted",
            "HelloAuthenticator",
            "!signer.isValid(message)",
            "false",
            FORGED),
        ofHellos(
            "a copy counts again",
            "HelloSession",
            "message.sequence() <= last",
            "last < 0",
            FORGED),
        ofHellos(
            "no nonce is repeated",
            "HelloSession",
            "!message.answers().contains(nonce)",
            "false",
            "aRemovedSupervisorDoesNotReturnWithItsOldHellos"),
        ofHellos(
            "a hello counts on any server",
            "HelloAuthenticator",
            "|| !SignedHello.namesNode(message, session.node())",
            "",
            "aClientCannotJoinTwoGroupsThatShareTheNameAndTheSecret"),
        mutation(
            "hellos: any master is followed",
            "watch.HelloFilter",
            "if (master.topology.has(named)) {",
            "if (named.isReachable()) {",
            "ForeignHelloTest.anotherGroupsMasterIsReportedAndNotFollowed",
            false),
        mutation(
            "isolation: the successor needs no replica",
            "failover.IsolatedMaster",
            "healthy.size() > master",
            "healthy.size() >= master",
            "GrayFailureTest.theOnlyReplicaIsNotPromotedBecauseItWouldRefuseWritesToo"),
        mutation(
            "fence: replicas go on acknowledging",
            "stock.Fences",
            "|| !(node.info().masterLostWrites()",
            "|| !(true",
            "LosslessRedisTest.fencedReplicaHasNoServerToConnectTo"),
        mutation(
            "identity: a server is its address",
            "model.Topology",
            "learnAlias(node, before);",
            "",
            "RoutinesTest.supervisorsThatKnowTheMasterByTwoAddressesFailItOverTogether"),
        mutation(
            "reconciler: non-voters confirm",
            "model.MonitoredMaster",
            "isVoter(o) && condition",
            "condition",
            "LeftAloneTest.aNonVoterDoesNotConfirmTheConfigurationForAnEarlyDemotion"),
        ofLink(
            "a failover may lose nothing",
            "SyncRule",
            "kept >= data.floor()",
            "kept >= data.latest().orElseThrow().offset()",
            "theStandbyFollowsAFailoverThatLosesTheLastWrites"),
        ofLink(
            "an old survey suffices",
            "SyncRule",
            "new Row(!isSurveyNewer,",
            "new Row(false,",
            "aHeadThatWasPromotedByHandGetsNoOlderCopyFromALaggingReplica"),
        ofLink(
            "a stopped source replaces newer data",
            "SyncRule",
            "new Row(isStopped,",
            "new Row(false,",
            "supervisorsWithAStateFromBeforeTheSwitchoverEraseNothing"),
        mutation(
            "standby: a lost link stays unknown",
            "standby.LinkWatch",
            "info.upstream().link().master().ifPresent(this::recognizeLink);",
            "",
            "StandbyScenarioTest.supervisorsThatHaveLostTheLinkWithTheirStateLearnItFromAProxy"),
        mutation(
            "standby: a replica is compared with an older INFO of the head",
            "standby.ModeChange",
            "master.node().infoRequestedAt() < ahead.get().info().receivedAt()",
            "false",
            "StandbyScenarioTest.aRepeatedPromotionLeavesThePromotedHeadInPlace"),
        ofLink(
            "the role is not checked",
            "SyncVerdict",
            "!isMaster || server.isMaster()",
            "true",
            "theLinkDoesNotReturnToAReplicaThatHasBecomeAGuardedMaster"),
        ofLink(
            "the snapshot is not checked",
            "SyncVerdict",
            "return snapshot.history().equals(least.history()) && snapshot.offset() >= least.offset();",
            "return true;",
            "aSourceThatRestartsEmptyBetweenTwoSurveysErasesNothing"),
        mutation(
            "standby: a stopped source resumes in a failover",
            "model.MonitoredMaster",
            "return mode.stopsWrites() ?",
            "return mode.version < 0 ?",
            "StandbyScenarioTest.aStoppedSourceStaysStoppedInAFailover"));
  }

  private static Arguments ofHellos(
      String name, String type, String original, String replacement, String scenario) {
    String test = "SignedHelloTest." + scenario;
    String qualified = "io.sentinelha.core.hello." + type;
    return Arguments.of(
        "hellos: " + name,
        new SourceMutation(name, test, qualified, original, replacement),
        new Object[0]);
  }

  private static Arguments ofLink(
      String name, String type, String original, String replacement, String scenario) {
    return Arguments.of(
        "standby: " + name,
        StandbyMutations.link(name, "StandbyScenarioTest." + scenario, type, original, replacement),
        new Object[0]);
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
    String[] test = mutation.breaks().split("\\.", 2);
    assertThat(Mutant.of(mutation).fails("io.sentinelha.core.sim." + test[0], test[1], arguments))
        .as(name)
        .isTrue();
  }
}
