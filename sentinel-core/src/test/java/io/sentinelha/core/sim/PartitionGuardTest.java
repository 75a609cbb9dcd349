package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer.WriteResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Without a level, a master refuses writes only while a split brain is possible. */
final class PartitionGuardTest extends StockScenario {

  /** Until the peers' last hellos are too old, and the master's INFO has been read. */
  private static final long BOUND_MILLIS = 6_500;

  private static final long LONG_MILLIS = 30_000;

  private SimulatedDataServer master() {
    return world.data(1);
  }

  private boolean takesWrites(SimulatedDataServer server) {
    return server.write(world.newWrite()) == WriteResult.TAKEN;
  }

  /** Separates the master and the first supervisor from all other servers and supervisors. */
  private void partition() {
    for (SimulatedHost inside : List.of(master(), world.supervisor(1))) {
      world.servers().stream().skip(1).forEach(other -> world.network.cut(inside, other));
      world.supervisors().stream().skip(1).forEach(other -> world.network.cut(inside, other));
    }
  }

  private void killReplicas() {
    world.servers().stream().skip(1).forEach(SimulatedHost::kill);
  }

  private void killPeers() {
    world.supervisors().stream().skip(1).forEach(SimulatedHost::kill);
  }

  private void loseOtherMachines() {
    killReplicas();
    killPeers();
    world.run(BOUND_MILLIS + 1_000);
    assertThat(takesWrites(master())).isFalse();
  }

  private void assertNeverGuarded(SimulatedDataServer server) {
    for (long waited = 0; waited < LONG_MILLIS; waited += 100) {
      world.run(100);
      assertThat(server.guard().isOn()).isFalse();
    }
    assertThat(takesWrites(server)).isTrue();
  }

  @Test
  void aPartitionedMasterRefusesWritesUntilItIsAReplica() {
    start(2, SETTINGS).config.startFromFile(Map.of());
    partition();
    world.run(BOUND_MILLIS);
    assertThat(takesWrites(master())).isFalse();
    world.run(LONG_MILLIS);

    world.network.heal();
    while (master().isMaster()) {
      assertThat(takesWrites(master())).isFalse();
      world.run(5);
    }
    world.run(15_000);

    assertThat(master().guard()).isEqualTo(Guard.OFF);
    assertThat(master().config.savedGuard()).isEqualTo(Guard.OFF);
    assertThat(events())
        .anyMatch(event -> event.startsWith("+partition-guard master"))
        .anyMatch(event -> event.startsWith("-partition-guard slave"));
  }

  @Test
  void tiltModeDoesNotSuspendTheGuard() {
    start(2, SETTINGS);
    world.supervisor(1).pause();
    world.run(3_000);
    world.supervisor(1).resume();
    world.run(1_000);
    assertThat(events()).anyMatch(event -> event.startsWith("+tilt"));
    assertThat(takesWrites(master())).isTrue();

    partition();
    world.run(BOUND_MILLIS);

    assertThat(takesWrites(master())).isFalse();
  }

  @Test
  void peersLiftTheGuardOfADeadSupervisorAndKeepTheOperatorsLag() {
    start(2, SETTINGS).setGuard(new Guard(0, 7));
    loseOtherMachines();
    world.supervisor(1).kill();

    world.supervisor(2).restart();
    world.supervisor(3).restart();
    world.run(15_000);

    assertThat(master().guard()).isEqualTo(new Guard(0, 7));
  }

  @Test
  void aRestartedSupervisorKeepsTheGuardUntilAReplicaReturns() {
    start(2, SETTINGS);
    loseOtherMachines();
    world.supervisor(1).kill();
    world.supervisor(1).restart();
    for (int i = 0; i < 200; i++) {
      world.run(50);
      assertThat(takesWrites(master())).isFalse();
    }

    world.data(2).restart();

    world.runUntil("the guard is lifted", () -> !master().guard().isOn(), 3_000);
  }

  @Test
  void aSupervisorThatHasLostItsStateKeepsTheGuard() {
    start(2, SETTINGS);
    loseOtherMachines();
    world.supervisor(1).kill();
    world.supervisor(1).restartWithFirstState();
    world.run(LONG_MILLIS);

    assertThat(takesWrites(master())).isFalse();
  }

  @Test
  void anOperatorLiftsTheGuardForOnePartition() {
    start(2, SETTINGS);
    loseOtherMachines();
    world.run(2_000);

    master().setGuard(Guard.OFF);
    assertNeverGuarded(master());

    world.data(2).restart();
    world.run(15_000);
    loseOtherMachines();
  }

  @Test
  void aMasterThatRestartsInThePartitionIsGuardedAgain() {
    start(2, SETTINGS).config.startFromFile(Map.of());
    loseOtherMachines();
    world.run(2_000);

    master().kill();
    master().restart();

    world.runUntil("the guard is set", () -> master().guard().isOn(), 3_000);
  }

  @Test
  void theLevelNoneLiftsTheGuard() {
    start(2, SETTINGS);
    loseOtherMachines();

    world
        .supervisor(1)
        .ask(id -> new Event.Set(id, MASTER, List.of("write-safety", "none")), _ -> {});
    world.run(2_000);

    assertNeverGuarded(master());
  }

  @Test
  void theLevelNoneNeverGuards() {
    start(2, SETTINGS.withWriteSafety(WriteSafety.NONE));
    partition();

    assertNeverGuarded(master());
    assertThat(master().config.requests).isZero();
  }

  @Test
  void anOperatorsOwnGuardIsNeverChanged() {
    start(2, SETTINGS).setGuard(new Guard(1, 50));
    partition();
    world.run(LONG_MILLIS);
    assertThat(master().guard()).isEqualTo(new Guard(1, 50));

    world.network.heal();
    world.run(LONG_MILLIS);
    assertThat(master().guard()).isEqualTo(new Guard(1, 50));
  }

  @Test
  void withAMajorityAMasterWithoutReplicasKeepsWriting() {
    start(2, SETTINGS);
    killReplicas();
    world.supervisor(3).kill();

    assertNeverGuarded(master());
  }

  /** Each is recreated with another address and ID, as by a deployment without a volume. */
  private void replacePeers() {
    for (int peer = 2; peer <= 3; peer++) {
      world.supervisor(peer).kill();
      world.begin(world.addSupervisor(SETTINGS));
      world.run(15_000);
    }
    assertThat(world.supervisor(1).master(SimulationRun.MASTER).peers()).hasSize(4);
  }

  @Test
  void replacedSupervisorsCauseNoGuard() {
    start(1, SETTINGS);
    replacePeers();
    killReplicas();
    world.supervisor(5).kill();

    assertNeverGuarded(master());
  }

  @Test
  void replacedSupervisorsPreventNoGuard() {
    start(1, SETTINGS);
    replacePeers();

    loseOtherMachines();
  }

  /** As by a peer that lists fewer supervisors, and so reaches a majority. */
  @Test
  void aGuardThatIsLiftedAtOnceIsNotSetAgain() {
    start(2, SETTINGS);
    killReplicas();
    killPeers();
    world.runUntil("the guard is set", () -> master().guard().isOn(), LONG_MILLIS);
    world.run(50);

    master().setGuard(Guard.OFF);

    assertNeverGuarded(master());
  }

  @Test
  void peersThatReachTheMasterCountAsReached() {
    start(2, SETTINGS);
    killReplicas();
    world.network.cut(world.supervisor(1), world.supervisor(2));
    world.network.cut(world.supervisor(1), world.supervisor(3));

    assertNeverGuarded(master());
  }

  @Test
  void aMasterThatNeverHadAReplicaKeepsWriting() {
    start(0, SETTINGS);
    killPeers();

    assertNeverGuarded(master());
  }

  @Test
  void aMasterWhoseReplicasOnlyTheSupervisorMissesKeepsWriting() {
    start(2, SETTINGS);
    killPeers();
    world.network.cut(world.supervisor(1), world.data(2));
    world.network.cut(world.supervisor(1), world.data(3));

    assertNeverGuarded(master());
  }

  @Test
  void supervisorsThatAreTooFewForAFailoverCauseNoGuard() {
    for (int supervisors = 1; supervisors <= 2; supervisors++) {
      PrimarySettings settings = SETTINGS.withQuorum(1);
      world = SimulationRun.of(1, supervisors, 1, settings);
      world.run(25_000);
      killReplicas();
      killPeers();

      assertNeverGuarded(master());
    }
  }

  @Test
  void theLastServerKeepsWritingAfterAForcedFailover() {
    start(2, SETTINGS.withMaxFailoverDelayMillis(0));
    killPeers();
    master().kill();
    world.data(3).kill();
    world.run(3_000);

    force();
    world.runUntil("the replica is promoted", world.data(2)::isMaster, 10_000);

    assertNeverGuarded(world.data(2));
  }
}
