package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.lifecycle.NodeAddress;
import io.sentinelha.core.lifecycle.NodeAnswer;
import io.sentinelha.core.lifecycle.NodeFiles;
import io.sentinelha.core.lifecycle.NodeStart;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.testkit.Computes;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts in a lossless group of Redis servers. */
@Computes
final class StockRestartTest {

  private final LosslessGroup group = LosslessGroup.of(3);
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  private void start(String persistence) {
    for (SimulatedDataServer server : world.servers()) {
      server.isAlwaysRedis = true;

      server.isAppendOnly = !persistence.equals("snapshot");
      server.syncsEveryWrite = persistence.equals("always");
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world
        .servers()
        .forEach(server ->
            server.startsWithoutRole = startRole(server.address) == NodeAnswer.Kind.UNASSIGNED);
    for (int i = 0; i < 10; i++) {
      group.writes.writeUntilAcknowledged(first);
    }
    world.scheduler.runUntil(16_000); // The servers have just saved, and do so every 5 s.
  }

  private NodeAnswer.Kind startRole(Endpoint server) {
    SimulatedSupervisor asked = world.supervisor(1);
    Confirmations known =
        new Confirmations(
            asked.master(SimulationRun.MASTER), Confirmations.Evidence.NONE, asked.localNow());
    return new NodeStart(known, new NodeAddress(server), NodeFiles.NONE, Optional.empty(), 0)
        .answer()
        .kind();
  }

  private static void restart(SimulatedDataServer server, StartupData with) {
    server.kill();
    server.restart(with);
  }

  private void assertWaits() {
    group.writes.assertNoneIsAcknowledgedFor(15_000);
    assertThat(world.servers()).allMatch(server -> server.promotions == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "everysec"})
  void aMasterThatRestartsIsReplacedBeforeDownAfter(String persistence) {
    start(persistence);
    group.writeWithout(first, third);
    restart(first, StartupData.OLD);

    world.runUntil("a replica takes over", () -> second.isMaster() && third.isLinked(), 900);
    group.assertRecovers();
  }

  @ParameterizedTest
  @CsvSource({
    "always,EMPTY,true",
    "always,OLD,true",
    "snapshot,OLD,true",
    "always,EMPTY,false",
    "everysec,OLD,false",
    "snapshot,OLD,false"
  })
  void theOnlyCopyOutlastsTheWaitForAStoppedReplica(
      String persistence, String data, boolean startWithRole) {
    start(persistence);
    world.servers().forEach(server -> server.startsWithoutRole = !startWithRole);
    first.refusesClientList = true; // So the stopped replica stays a member.
    third.kill();
    world.run(10_000);
    group.writes.writeUntilAcknowledged(first);
    first.kill();
    world.run(3_000);
    first.restart(StartupData.valueOf(data));

    assertWaits();
    group.assertRecovers();
  }

  @Test
  void aReplicaIsNoWitnessUntilItsPartialSyncHasCaughtUp() {
    start("snapshot");
    group.writeWithout(first, third);
    second.streamDelayMillis = 60_000;
    restart(second, StartupData.OLD);
    world.runUntil("its link is up", second::isLinked, 5_000);
    world.run(1_100);
    world.isolate(first);

    assertWaits();
    second.streamDelayMillis = 0;
    group.assertRecovers();
  }

  @Test
  void aReplicaThatHasCaughtUpIsAWitnessAgain() {
    start("snapshot");
    restart(second, StartupData.OLD);
    world.runUntil("its link is up", second::isLinked, 5_000);
    first.kill();

    group.awaitEvent("+switch-master");
    group.assertRecovers();
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "everysec", "always"})
  void everythingRestartsWithItsDisk(String persistence) {
    start(persistence);
    group.writeWithout(first, third);
    world.allHosts().forEach(SimulatedHost::powerOff);

    group.assertRecovers();
  }

  @Test
  void aCompleteFileIsPreferredToAWitnessThatMayLag() {
    start("always");
    first.refusesInfo = true; // Its offset would show that the witness lags.
    group.writeWithout(first, third);
    first.refusesInfo = false;
    restart(first, StartupData.DATA);
    restart(second, StartupData.DATA);

    group.assertRecovers();
  }

  @Test
  void anOperatorChoosesBetweenAWitnessAndAFileThatMayBeShort() {
    start("everysec");
    group.writes.writeUntilAcknowledged(first);
    restart(first, StartupData.OLD);
    restart(second, StartupData.OLD);
    assertWaits();

    group.keep(third);
    group.writes.assertAllSurvive();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterAPowerCutOneReplicaNeedNotReturn(boolean isRefused) {
    start("always");
    group.writeWithout(first, second);
    world.allHosts().forEach(isRefused ? SimulatedHost::kill : SimulatedHost::powerOff);
    world.network.heal();
    world.allHosts().stream().filter(host -> host != third).forEach(SimulatedHost::restart);

    group.writes.writeUntilAcknowledged(first);
    group.writes.assertAllAreOn(first);
  }

  @Test
  void aMasterThatGoesOnFromItsCompleteFileIsNotRecordedAsALoss() {
    start("always");
    world.servers().forEach(SimulatedHost::kill);
    List.of(first, second).forEach(SimulatedHost::restart);
    group.writes.writeUntilAcknowledged(first);
    world.run(10_000);

    assertThat(world.supervisors())
        .flatExtracting(supervisor -> supervisor.failoverRecords)
        .extracting(Account::cause)
        .isNotEmpty()
        .doesNotContain(Account.Cause.WENT_BACK);
  }

  @Test
  void emptyServersWithoutRolesFormAGroup() {
    start("everysec");
    world.allHosts().forEach(SimulatedHost::kill);
    world.servers().forEach(server -> server.restart(StartupData.EMPTY));
    world.supervisors().forEach(SimulatedHost::restart);

    new AcknowledgedWrites(world).assertAllSurvive();
    assertThat(first.isMaster()).isTrue();
  }

  @Test
  void aSwitchoverNeedsOnlyTheMasterAndItsTarget() {
    start("everysec");
    third.kill();
    world.run(3_000);

    assertThat(group.switchOver(Optional.of(second))).isEqualTo(EngineReply.OK);
    group.writes.writeUntilAcknowledged(second);
    group.assertRecovers();
  }

  @Test
  void statusNamesTheAwaitedServerAndAnOperatorCanEndTheWait() {
    start("everysec");
    third.kill();
    restart(first, StartupData.EMPTY);
    assertWaits();

    SimulatedSupervisor supervisor = world.supervisor(1);
    assertThat(StatusJson.of(HealthChecks.report(supervisor.view(), supervisor.localNow()), "", 0))
        .contains("waits for " + third.address + ",", "left only on " + third.address);
    group.forceFailover();
    group.awaitEvent("+failover-unsafe");
    group.writes.writeUntilAcknowledged(second);
    group.writes.assertAllAreOn(second);
  }

  @ParameterizedTest
  @CsvSource({"false, passed the lossless check", "true, acknowledged writes may be lost"})
  void theRecordSaysWhetherTheQuorumRuleAllowedThePromotion(boolean isForced, String verdict) {
    start("everysec");
    first.kill();
    if (isForced) {
      third.kill();
      world.run(5_000);
      group.forceFailover();
    }
    group.awaitEvent("+promoted-slave");
    world.run(5_000);

    assertThat(world.supervisors().stream().flatMap(one -> one.failoverRecords.stream()))
        .filteredOn(
            record -> record.standing() == Account.Standing.LEADER && record.to().isPresent())
        .isNotEmpty()
        .allMatch(record -> record.reason().startsWith(verdict));
  }

  @Test
  void anUnknownServerStartsAsAReplicaSoThatItIsDiscovered() {
    start("everysec");

    assertThat(startRole(new Endpoint("10.0.0.9", 6379))).isEqualTo(NodeAnswer.Kind.REPLICA);
  }

  @Test
  void aMasterThatOnlyItsLeaderKnowsGetsNoReplica() {
    start("everysec");
    world.isolate(first);
    SimulatedSupervisor leader = group.awaitEvent("+selected-slave");
    world.supervisors().stream().filter(peer -> peer != leader).forEach(world::isolate);
    group.writeEverywhere(15_000);
    leader.powerOff();
    world.supervisors().forEach(supervisor -> world.network.restore(supervisor, first));
    world.run(10_000);
    world.network.heal();
    group.writeEverywhere(15_000);

    group.assertRecovers();
  }

  @Test
  void aLeaderWhosePeersHaveVotedAgainAttachesNoReplica() {
    start("everysec");
    first.kill();
    SimulatedSupervisor leader = group.awaitEvent("+selected-slave");
    world.supervisors().stream()
        .filter(peer -> peer != leader)
        .forEach(peer ->
            peer.ask(
                id ->
                    new Event.IsDownAsked(
                        id,
                        first.address.host(),
                        first.address.port(),
                        9,
                        "f".repeat(40),
                        0,
                        false),
                reply -> {}));

    group.writes.assertNoneIsAcknowledgedFor(700);
    assertThat(group.events()).contains("+switch-master");
    group.assertRecovers();
  }

  @Test
  void aMasterConfirmsNothingWhenThePauseOfASwitchoverExpires() {
    start("everysec");
    world
        .supervisor(1)
        .ask(
            id ->
                new Event.Switchover(id, SimulationRun.MASTER, Optional.of(second.address), 5_000),
            reply -> {});
    group.awaitEvent("+selected-slave");
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      world.network.cut(supervisor, first);
      world.network.cut(supervisor, third);
    }
    group.writeEverywhere(10_000);

    group.assertRecovers();
  }

  @Test
  void aNewSupervisorDoesNotTakeTwoServersForTheWholeGroup() {
    start("everysec");
    group.switchOver(Optional.of(second));
    world.run(3_000);
    group.writeWithout(second, first);
    second.kill();
    SimulatedSupervisor added = world.addSupervisor(LosslessGroup.SETTINGS);
    world.isolate(third);
    world.begin(added);
    world.run(60_000);

    assertThat(added.notices).anyMatch(notice -> notice.event().equals("+elected-leader"));
    assertThat(first.isMaster()).isFalse();
    group.assertRecovers();
  }

  @Test
  void aFormerMastersUnconfirmedWritesDoNotOutrankItsSuccessors() {
    start("everysec");
    world.isolate(first);
    for (int i = 0; i < 500; i++) {
      group.writes.write(first);
    }
    world.run(5_000);
    SimulatedDataServer successor = second.isMaster() ? second : third;
    group.writes.writeUntilAcknowledged(successor);
    restart(successor, StartupData.EMPTY);

    group.assertRecovers();
  }

  /** If most supervisors have lost their state, the group may keep all copies and ask. */
  private static boolean waitsAfterLossOfState(RunOutcome run) {
    return StockFaults.losesState(run.seed()) && run.rule().equals(Optional.of(StockRun.RECOVERS));
  }

  @Test
  void drawnFaultsLoseNoWrite() {
    assertThat(
            LongStream.rangeClosed(1, 60)
                .mapToObj(StockRun::of)
                .filter(run -> !run.hasPassed() && !waitsAfterLossOfState(run))
                .map(RunOutcome::message))
        .isEmpty();
  }
}
