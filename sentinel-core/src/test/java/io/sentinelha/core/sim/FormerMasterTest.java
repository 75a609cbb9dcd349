package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.check.WriteLedger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the effects that a former master can have after a failover, at write-safety none. */
final class FormerMasterTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);

  private final SimulationRun world = SimulationRun.of(7, 3, 3, SETTINGS);
  private final SimulatedDataServer former = world.data(1);
  private final SimulatedDataServer successor = world.data(2);

  @BeforeEach
  void start() {
    successor.setPriority(1);
    world.addClient(MASTER, true, 100);
    world.run(15_000);
  }

  private void failOver() {
    former.kill();
    world.runUntil("the successor is master", () -> world.allAgreeOn(successor), 15_000);
  }

  @Test
  void aCrashedMasterThatReturnsWithinDownAfterIsFenced() {
    SimulationRun group =
        SimulationRun.of(
            7, 3, 1, SETTINGS.withDownAfterMillis(30_000).withRefusedDownAfterMillis(50));
    SimulatedDataServer crashed = group.data(1);
    group.run(15_000);
    crashed.kill();
    group.runUntil("the replica is master", () -> group.allAgreeOn(group.data(2)), 1_000);
    group.run(500);

    crashed.restart();
    group.run(1_500);

    assertThat(group.supervisors())
        .flatExtracting(supervisor -> supervisor.notices)
        .extracting(Notice::event)
        .contains("+fence");
    group.runUntil("it is a replica", () -> !crashed.isMaster(), 4_000);
  }

  @Test
  void aMasterThatIsReplacedWhileItLoadsIsFencedBeforeItServes() {
    SimulationRun group =
        SimulationRun.of(
            7, 3, 1, SETTINGS.withDownAfterMillis(30_000).withRebootDownAfterMillis(500));
    SimulatedDataServer restarted = group.data(1);
    group.run(15_000);
    restarted.kill();
    restarted.restart();
    restarted.loadFor(5_000);
    group.runUntil("the replica is master", () -> group.allAgreeOn(group.data(2)), 3_000);

    group.runUntil("it has loaded", () -> !restarted.isLoading(), 5_000);

    assertThat(group.supervisors())
        .flatExtracting(supervisor -> supervisor.notices)
        .extracting(Notice::event)
        .contains("+fence");
    group.runUntil("it is a replica", () -> !restarted.isMaster(), 2_000);
  }

  @Test
  void aDelayedReplyThatTheFormerMasterIsDownDoesNotCountAgainstItsSuccessor() {
    SimulatedSupervisor asker = world.supervisor(1);
    SimulatedSupervisor peer = world.supervisor(2);
    Map<TunablePeriod, Long> keepLinks = Map.of(TunablePeriod.MIN_LINK_RECONNECT_PERIOD, 60_000L);
    asker.ask(id -> new Event.Retune(id, keepLinks), reply -> {});
    world.network.cut(peer, former);
    world.run(2_000);
    world.network.cutOneWay(peer, asker);
    world.network.cut(asker, former);
    world.run(2_000);
    failOver();
    asker.notices.clear();
    world.network.cut(asker, successor);
    world.runUntil(
        "it marks the successor down", () -> asker.master(MASTER).node().isDown(), 3_000);

    world.network.restoreOneWay(peer, asker);
    world.run(3_000);

    assertThat(asker.notices).extracting(Notice::event).doesNotContain("+odown");
  }

  @Test
  void aReplicaOfPriorityZeroWithMoreDataDoesNotPutAStaleReplicaBeforeTheFormerMaster() {
    SimulatedDataServer stale = world.data(4);
    world.data(3).setPriority(0);
    stale.kill();
    world.run(5_000);
    failOver();
    world.run(5_000);
    world.supervisors().forEach(SimulatedSupervisor::kill);
    successor.kill();
    world.network.cut(stale, former);

    former.restart();
    stale.restart(StartupData.OLD);
    world.supervisors().forEach(SimulatedSupervisor::restart);

    world.runUntil("the former master is master again", () -> world.allAgreeOn(former), 90_000);
    assertThat(stale.promotions).isZero();
  }

  @Test
  void aWriteToAFormerMasterThatAnOperatorPromotedIsCountedAsLostToASplitBrain() {
    WriteLedger ledger = new WriteLedger(world);
    world.clients().forEach(SimulatedClient::kill);
    world.run(100);
    world.observe(ledger);
    failOver();
    former.restart();
    world.runUntil("it is a replica", former::isLinked, 30_000);

    former.promoteByHand();
    int write = world.newWrite();
    former.write(write);
    ledger.acknowledged(write);
    world.runUntil("it is a replica again", former::isLinked, 30_000);

    assertThat(ledger.close())
        .extracting(WriteLedger.Lost::cause)
        .isEqualTo(List.of(WriteLedger.Cause.SPLIT_BRAIN));
  }
}
