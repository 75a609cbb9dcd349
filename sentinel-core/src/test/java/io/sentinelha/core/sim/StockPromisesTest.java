package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.StatusJson;
import io.sentinelha.core.whatif.WhatIf;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of docs/failover.md, each in a situation that Redis Sentinel has been seen in. */
final class StockPromisesTest {

  private static final long DELAY_MILLIS = 20_000;

  /** One ping period, down-after-milliseconds, and an election. */
  private static final long FAILOVER_MILLIS = 2_000;

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withMaxFailoverDelayMillis(DELAY_MILLIS);

  private SimulationRun world = SimulationRun.of(1, 0, 0, SETTINGS);

  private SimulatedDataServer start(int replicas, PrimarySettings settings) {
    world = SimulationRun.of(1, 3, replicas, settings);
    world.configureReplication(60_000, 300, 1_000);
    world.addClient(MASTER, true, 100);
    world.run(25_000);
    return world.data(1);
  }

  private void awaitMaster(SimulatedDataServer node, long millis) {
    world.runUntil(
        node + " is the master", () -> node.isMaster() && world.allAgreeOn(node), millis);
  }

  private void awaitAnotherMaster(long millis) {
    world.runUntil(
        "a replica is the master",
        () -> world.servers().stream().skip(1).anyMatch(world::allAgreeOn),
        millis);
  }

  private List<String> events() {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(n -> n.event() + " " + n.details())
        .toList();
  }

  private String status() {
    SimulatedSupervisor supervisor = world.supervisor(1);
    return StatusJson.of(HealthReport.of(supervisor.view(), supervisor.localNow()), "", 0);
  }

  private void force() {
    List<EngineReply> replies = new ArrayList<>();
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.runUntil("the supervisor replies", () -> !replies.isEmpty(), 1_000);
    assertThat(replies).containsExactly(EngineReply.OK);
  }

  /** The replicas keep their data, as while they wait for a full sync. */
  private void cutReplicas() {
    world.servers().stream().skip(1).forEach(r -> world.network.cut(r, world.data(1)));
  }

  private void keepExpiring(SimulatedDataServer master) {
    master.expire(1);
    world.scheduler.in(50, () -> keepExpiring(master));
  }

  /** A pair in which only the master has the data, and is dead. */
  private SimulatedDataServer cacheThatRestartedEmpty(PrimarySettings settings) {
    start(1, settings).kill();
    world.data(2).kill();
    world.data(2).restart(StartupData.EMPTY);
    return world.data(2);
  }

  // A failover waits only while that can help.

  @Test
  void aMasterThatAnswersWithAnErrorIsNotAwaited() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.cannotSave = true;
    for (int i = 1; i < 200; i++) {
      world.scheduler.in(50L * i, () -> master.addExpiringKeys(1)); // As a script's effects would.
    }

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatAnswersWithAnErrorIsNotAwaitedEvenIfNoReplicaIsInSync() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.data(2).kill();
    cutReplicas();
    world.data(2).restart();
    master.cannotSave = true;

    awaitAnotherMaster(2 * FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatCannotSaveIsDemotedOnlyOnceItCan() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.cannotSave = true;
    awaitAnotherMaster(FAILOVER_MILLIS);
    world.run(20_000);
    assertThat(master.isMaster()).as("as a replica, Redis would exit on the first write").isTrue();

    master.cannotSave = false;
    world.run(15_000);
    assertThat(master.isMaster()).isFalse();
  }

  @Test
  void expiriesAreNoClientWrites() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.addExpiringKeys(500);
    world.isolate(world.clients().get(0));
    keepExpiring(master);
    world.run(11_000);
    world.members().forEach(member -> world.network.cut(member, master));

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  @Test
  void aLeaderDoesNotAwaitThePromotionOfAProcessThatIsGone() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer chosen = world.data(2);
    chosen.setPriority(1);
    world.run(11_000);
    master.kill();
    while (events().stream().noneMatch(e -> e.startsWith("+selected-slave"))) {
      world.run(1);
    }

    chosen.kill();
    chosen.restart();

    awaitMaster(world.data(3), 2 * FAILOVER_MILLIS);
  }

  @Test
  void anEmptyNodeThatWasPromotedByHandDoesNotEndTheWaitForAnotherReplica() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.servers().forEach(SimulatedHost::kill);
    world.data(2).restart(StartupData.EMPTY);
    world.data(3).restart();
    world.run(3_000);

    world.data(2).promoteByHand();
    world.run(DELAY_MILLIS / 2);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  // All waits share one deadline, and an operator can end them.

  @ParameterizedTest
  @ValueSource(longs = {0, DELAY_MILLIS})
  void anEmptyReplicaTakesOverAtTheDeadline(long delay) {
    SimulatedDataServer replica =
        cacheThatRestartedEmpty(SETTINGS.withMaxFailoverDelayMillis(delay));
    world.run(delay);
    assertThat(replica.isMaster()).isFalse();

    awaitMaster(replica, FAILOVER_MILLIS);
    assertThat(events())
        .anyMatch(e -> e.matches("\\+failover-overrides .*by=\"max-failover-delay\".*empty.*"));
  }

  @Test
  void statusWhatIfAndTheLogShowTheSameWaitAndTheCommandThatEndsIt() {
    SimulatedDataServer replica = cacheThatRestartedEmpty(SETTINGS);
    world.run(6_000);
    SimulatedSupervisor supervisor = world.supervisor(1);
    Restraint wait = supervisor.master(MASTER).restraint().orElseThrow();
    long left = wait.until() - supervisor.localNow();

    assertThat(status())
        .contains(wait.reason(), "another " + left / 1_000 + " s", "sentinel failover p");
    assertThat(WhatIf.of(supervisor.view(), MASTER, supervisor.localNow()).orElseThrow().obstacle())
        .contains(new Restraint(left, wait.reason()));
    assertThat(events())
        .anyMatch(e -> e.contains(wait.reason()) && e.endsWith("command=\"sentinel failover p\""));

    force();
    awaitMaster(replica, FAILOVER_MILLIS);
    assertThat(events())
        .anyMatch(e -> e.matches("\\+failover-overrides .*by=\"an operator\".*empty.*"));
  }

  @Test
  void thePeersKnowTheEpochOfAForcedFailoverBeforeTheyCanSeeItsPromotion() {
    SimulatedDataServer replica = cacheThatRestartedEmpty(SETTINGS);
    world.run(6_000);

    force();
    world.runUntil("the replica is promoted", replica::isMaster, FAILOVER_MILLIS);

    assertThat(world.supervisors()).allMatch(s -> s.view().currentEpoch().value() == 1);
  }

  @Test
  void aSecondReasonToWaitDoesNotExtendTheDeadline() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.members().forEach(member -> world.network.cut(member, master));
    world.run(DELAY_MILLIS / 2);
    master.kill();
    world.data(2).kill();
    world.data(2).restart();

    awaitMaster(world.data(2), DELAY_MILLIS / 2 + FAILOVER_MILLIS);
  }

  @Test
  void theDeadlineCountsFromWhenAReplicaIsBack() {
    SimulatedDataServer master = start(1, SETTINGS);
    world.servers().forEach(SimulatedHost::kill);
    world.run(10 * DELAY_MILLIS);
    world.data(2).restart();
    world.run(DELAY_MILLIS / 2);
    master.restart();
    world.run(DELAY_MILLIS);

    assertThat(world.allAgreeOn(master)).isTrue();
  }

  @Test
  void aFormerMasterTakesOverWhenItsSuccessorDiesBeforeItsFullSync() {
    SimulatedDataServer former = start(1, SETTINGS);
    former.pause();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    former.failSyncs(SimulatedDataServer.SyncFault.ENDLESS);
    former.resume();
    former.write(world.newWrite());
    world.runUntil("it is demoted", () -> !former.isMaster(), 5_000);
    world.run(2_000);
    world.data(2).kill();

    awaitMaster(former, DELAY_MILLIS + FAILOVER_MILLIS);
  }

  @Test
  void anOperatorPromotesAReplicaThatLostItsMasterLongBeforeTheSupervisorsStarted() {
    start(1, SETTINGS).kill();
    world.supervisors().forEach(SimulatedHost::kill);
    world.run(60_000);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(5_000);
    assertThat(status()).contains("for too long", "sentinel failover p");

    force();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
  }

  // A master that answers is replaced only on proof.

  @Test
  void aMasterWhoseKeysExpiredDuringItsRestartStays() {
    SimulatedDataServer master = start(2, SETTINGS);
    master.isAppendOnly = true;
    master.addExpiringKeys(5_000);
    world.run(11_000);
    cutReplicas();
    master.kill();
    master.restart();
    master.expire(5_000);
    world.run(10_000);

    assertThat(events()).noneMatch(e -> e.startsWith("+sdown master"));
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, true"})
  void replicasThatRestartedWithTheirFilesReplaceAMasterThatLostItsDisk(
      boolean isAppendOnly, boolean supervisorsRestart) {
    SimulatedDataServer master = start(2, SETTINGS);
    long keys = master.data().keys();
    world.servers().forEach(server -> server.isAppendOnly = isAppendOnly);
    world.servers().forEach(SimulatedHost::kill);
    if (supervisorsRestart) {
      world.supervisors().forEach(SimulatedHost::kill);
      world.supervisors().forEach(SimulatedHost::restart);
    }
    cutReplicas();
    world.run(3_000);
    world.servers().stream().skip(1).forEach(SimulatedDataServer::restart);
    master.restart(StartupData.EMPTY);

    awaitAnotherMaster(FAILOVER_MILLIS);
    world.network.heal();
    world.run(10_000);
    assertThat(world.servers()).allMatch(server -> server.data().keys() >= keys);
  }

  @Test
  void aMasterThatLostItsDataAcknowledgesNothingWhileTheLeaderIsSlow() {
    SimulatedDataServer master = start(2, SETTINGS);
    cutReplicas();
    world.supervisors().forEach(s -> s.delayDisk(500));
    master.kill();
    master.restart(StartupData.EMPTY);
    world.runUntil(
        "it is marked as down", () -> world.supervisor(1).master(MASTER).node().isDown(), 1_000);
    world.run(10);

    assertThat(master.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.WAITS);
    awaitAnotherMaster(5_000);
  }

  @Test
  void aMasterThatStaysIsResumedEvenIfAnElectionIsStillOpen() {
    SimulatedDataServer master = start(2, SETTINGS);
    cutReplicas();
    world.supervisors().forEach(s -> s.failDisk(true));
    master.kill();
    master.restart(StartupData.EMPTY);
    world.runUntil(
        "all are candidates",
        () -> world.supervisors().stream().allMatch(s -> s.isFailingOver(MASTER)),
        3_000);

    world.network.heal();
    world.runUntil(
        "it is up",
        () -> world.supervisors().stream().noneMatch(s -> s.master(MASTER).node().isDown()),
        5_000);
    world.run(50);

    assertThat(master.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);
  }

  // What an operator did to the servers stands.

  @Test
  void aNodeThatWasPromotedWhileTheMasterWorkedDoesNotCostAReplicaItsPriority() {
    SimulatedDataServer master = start(3, SETTINGS);
    SimulatedDataServer preferred = world.data(3);
    preferred.setPriority(1);
    world.run(11_000);
    world.network.cut(master, preferred);
    world.run(300);
    world.data(2).promoteByHand();
    world.run(1_000);

    master.kill();

    awaitMaster(preferred, 2 * FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatImportsFromAnotherServerIsLeftAloneAsLongAsByRedisSentinel() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.addGroup("outside", 0);
    master.replicaOf(Optional.of(world.dataOf("outside").get(0).address));

    world.run(SETTINGS.downAfterMillis() + 20_000);
    assertThat(events()).noneMatch(e -> e.startsWith("+sdown master"));
    world.run(DELAY_MILLIS);
    assertThat(events()).noneMatch(e -> e.startsWith("+try-failover"));
  }

  @Test
  void anImportThroughAnotherNodeOfTheGroupIsLeftAloneToo() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.addGroup("outside", 0);
    world.data(2).replicaOf(Optional.of(world.dataOf("outside").get(0).address));
    master.replicaOf(Optional.of(world.data(2).address));

    world.run(SETTINGS.downAfterMillis() + 20_000);

    assertThat(events()).noneMatch(e -> e.startsWith("+selected-slave"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theNodeFromWhichAllOthersReplicateIsAdoptedWhateverItsPriority(boolean masterIsDead) {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer chosen = world.data(3);
    chosen.setPriority(0);
    world.run(11_000);
    chosen.promoteByHand();
    if (masterIsDead) {
      master.kill();
    }
    world.data(masterIsDead ? 2 : 1).replicaOf(Optional.of(chosen.address));

    awaitMaster(chosen, 10_000 + FAILOVER_MILLIS);
    assertThat(world.data(2).promotions).isZero();
  }

  // No REPLICAOF erases what nothing else has.

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOnlyCopyIsLeftAloneUntilOneCommandDecides(boolean keepsOldData) {
    SimulatedDataServer successor = cacheThatRestartedEmpty(SETTINGS);
    SimulatedDataServer former = world.data(1);
    awaitMaster(successor, DELAY_MILLIS + FAILOVER_MILLIS);
    world.run(120_000); // The successor has more keys by now.
    former.restart();
    world.run(30_000);
    assertThat(former.data().contains(1)).isTrue();
    assertThat(former.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.WAITS);
    assertThat(status())
        .contains("left-alone", "REPLICAOF 10.0.0.1 6379", "REPLICAOF 10.0.0.2 6379");

    SimulatedDataServer kept = keepsOldData ? former : successor;
    (keepsOldData ? successor : former).replicaOf(Optional.of(kept.address));
    world.run(15_000);

    assertThat(world.allAgreeOn(kept)).isTrue();
    assertThat(world.servers()).allMatch(server -> server.data().contains(1) == keepsOldData);
    assertThat(kept.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);
    assertThat(status()).doesNotContain("left-alone");
  }

  @Test
  void theOnlyCopyIsRememberedOnAMasterThatWasOnceAReplica() {
    SimulatedDataServer first = start(1, SETTINGS);
    SimulatedDataServer second = world.data(2);
    force();
    awaitMaster(second, FAILOVER_MILLIS);
    world.run(5_000);
    second.kill();
    first.kill();
    first.restart(StartupData.EMPTY);
    awaitMaster(first, DELAY_MILLIS + FAILOVER_MILLIS);
    world.run(120_000);
    second.restart();
    world.run(30_000);

    assertThat(second.data().contains(1)).isTrue();
  }

  @Test
  void aReplicaThatHangsIsNotSentToAnEmptyMasterBeforeItsDataIsKnown() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer hanging = world.data(2);
    hanging.pause();
    master.kill();
    world.data(3).kill();
    world.data(3).restart(StartupData.EMPTY);
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    awaitMaster(world.data(3), DELAY_MILLIS + FAILOVER_MILLIS);
    world.run(100);

    hanging.resume();
    world.run(30_000);

    assertThat(hanging.data().contains(1)).isTrue();
  }

  @Test
  void aReplicaThatRestartsAfterAnUnconfirmedPromotionIsStillAMember() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    master.kill();
    while (events().stream().noneMatch(e -> e.startsWith("+selected-slave"))) {
      world.run(1);
    }
    world.isolate(replica);
    replica.promoteByHand(); // As if only the reply were lost.
    replica.kill();
    master.restart();
    world.run(5_000);
    world.network.heal();
    assertThat(world.allAgreeOn(master)).isTrue();

    replica.restart();

    world.runUntil("it is a replica again", replica::isLinked, 30_000);
  }

  @Test
  void aFormerMasterThatReturnsFromItsAppendOnlyFileIsDemoted() {
    SimulatedDataServer former = start(1, SETTINGS);
    former.isAppendOnly = true;
    former.kill();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    former.restart();

    world.runUntil("it replicates", former::isLinked, 5_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUnrelatedServerAtAReplicasAddressIsNeitherPausedNorErasedNorPromoted(
      boolean supervisorsRestart) {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer other = world.data(2);
    other.setPriority(1);
    other.kill();
    world.run(4_000);
    other.giveAddressAway();
    if (supervisorsRestart) {
      world.supervisors().forEach(SimulatedHost::kill);
      world.supervisors().forEach(SimulatedHost::restart);
    }
    world.run(30_000);
    assertThat(status()).contains("left-alone", "remove-replica");

    master.kill();
    awaitMaster(world.data(3), FAILOVER_MILLIS);
    world.run(30_000);

    assertThat(other.isUnrelated()).isTrue();
    assertThat(other.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);
  }

  @Test
  void aReplicaThatCopiedAnUnrelatedServerNeitherEndsTheWaitNorMakesThatServerAMember() {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer other = world.data(2);
    SimulatedDataServer replica = world.data(3);
    other.kill();
    other.giveAddressAway();
    world.run(3_000);
    replica.replicaOf(Optional.of(other.address));
    world.run(11_000);
    master.kill();
    replica.replicaOf(Optional.of(master.address));

    world.run(DELAY_MILLIS);
    assertThat(replica.isMaster()).isFalse();
    awaitMaster(replica, FAILOVER_MILLIS);
    world.run(30_000);

    assertThat(other.isMaster()).isTrue();
  }

  @Test
  void aServerThatSeemsUnrelatedIsTheLastResortAndTheFormerMasterIsThenKept() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer other = world.data(2);
    other.kill();
    other.giveAddressAway();
    world.run(3_000);
    master.kill();
    world.run(DELAY_MILLIS);
    assertThat(world.allAgreeOn(master)).isTrue();

    awaitMaster(other, FAILOVER_MILLIS);
    master.restart();
    world.run(30_000);
    assertThat(master.data().contains(1)).isTrue();
  }

  @Test
  void aMasterThatCannotSaveIsNotReplacedByAnUnrelatedServer() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer other = world.data(2);
    other.kill();
    other.giveAddressAway();
    world.run(3_000);
    master.cannotSave = true;
    world.run(2 * DELAY_MILLIS);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(events()).noneMatch(event -> event.startsWith("+selected-slave"));
  }

  @Test
  void anUnrelatedServerDoesNotBecomeAMemberByRestartingBeforeItIsRecognized() {
    SimulatedDataServer master = start(2, SETTINGS.withDownAfterMillis(5_000));
    SimulatedDataServer other = world.data(2);
    master.pause();
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);
    world.run(500);
    other.kill();
    other.giveAddressAway();
    world.run(1_500);
    other.kill();
    other.restart();
    world.run(1_500);
    master.resume();
    world.run(30_000);

    assertThat(other.isMaster()).isTrue();
  }

  @Test
  void theWritesOfAnEmptiedMasterAreKeptWhenAnEmptyReplicaReplacesIt() {
    SimulatedDataServer master = start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    master.kill();
    replica.kill();
    replica.restart(StartupData.EMPTY);
    world.supervisors().forEach(s -> world.network.cut(s, master));
    world.network.cut(replica, master);
    master.restart(StartupData.EMPTY);
    int write = world.newWrite();
    master.write(write);
    master.addExpiringKeys(100);
    awaitMaster(replica, DELAY_MILLIS + FAILOVER_MILLIS);
    world.network.heal();
    world.run(60_000);

    assertThat(master.data().contains(write)).isTrue();
  }

  @Test
  void aFormerMasterIsNotUnrelatedBecauseANewReplicaHasAttachedToIt() {
    SimulatedDataServer former = start(1, SETTINGS);
    former.isAppendOnly = true;
    world.run(11_000);
    former.kill();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    world.supervisors().forEach(s -> world.network.cut(s, former));
    world.addGroup("template", 0);
    world.dataOf("template").get(0).replicaOf(Optional.of(former.address));
    former.restart();
    world.run(3_000);
    world.network.heal();

    world.runUntil("it is a replica", former::isLinked, 20_000);
  }

  @Test
  void aReplicaThatForgotItsMasterIsNotUnrelatedBecauseOfItsOwnReplica() {
    start(1, SETTINGS);
    SimulatedDataServer replica = world.data(2);
    replica.isAppendOnly = true;
    world.run(11_000);
    world.addGroup("chained", 0);
    world.dataOf("chained").get(0).replicaOf(Optional.of(replica.address));
    replica.kill();
    replica.forgetMaster();
    replica.restart();

    world.runUntil("it is a replica again", replica::isLinked, 15_000);
  }

  @Test
  void aNonVoterDoesNotConfirmTheConfigurationForAnEarlyDemotion() {
    SimulatedDataServer former = start(1, SETTINGS);
    former.kill();
    awaitMaster(world.data(2), FAILOVER_MILLIS);
    SimulatedSupervisor voter = world.supervisor(1);
    Electorate voters =
        new Electorate(
            0,
            Epoch.ZERO,
            List.of(voter.runId(), "d".repeat(40), "e".repeat(40)),
            List.of(),
            0,
            false);
    voter.ask(id -> new Event.Voters(voters), reply -> {});
    former.restart();
    world.supervisors().stream().skip(1).forEach(s -> world.network.cut(s, former));
    world.run(7_000);

    assertThat(former.isMaster()).isTrue();
  }
}
