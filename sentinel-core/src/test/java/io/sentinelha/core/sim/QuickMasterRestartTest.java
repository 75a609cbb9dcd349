package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.check.ReplicationHistoryChecker;
import io.sentinelha.testkit.Slow;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a master that restarts quickly without its data, before its replicas resynchronize from it.
 */
final class QuickMasterRestartTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(5_000);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  private static SimulationRun restarted(long seed, StartupData with) {
    SimulationRun world = SimulationRun.of(seed, 3, 2, SETTINGS);
    world.configureReplication(6_000, 3_000, 1_000);
    world.addClient(MASTER, true, 20);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(12_000 + seed * 100);
    world.data(1).kill();
    world.run(100);
    world.data(1).restart(with);
    world.run(10_000);
    return world;
  }

  /** This races with the replicas' full sync, which starts within a second and may be instant. */
  @Test
  void aReplicaThatStillHasTheDataTakesOver() {
    long saved =
        seeds()
            .mapToObj(seed -> restarted(seed, StartupData.EMPTY))
            .filter(world -> world.dataOf(MASTER).stream().allMatch(s -> s.data().writes() > 500))
            .count();

    assertThat(saved).isGreaterThanOrEqualTo(18);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void masterThatRestartsWithItsDataStaysMaster(long seed) {
    SimulationRun world = restarted(seed, StartupData.DATA);

    assertThat(world.data(1).isMaster()).isTrue();
  }

  @Test
  void aMasterThatComesBackEmptyAsAReplicaIsNotRestoredOverTheData() {
    SimulationRun small =
        SimulationRun.of(3, 3, 1, PrimarySettings.defaults(2).withDownAfterMillis(1_000));
    small.addClient(SimulationRun.MASTER, true, 100);
    small.run(25_000);
    small.data(2).pause();
    small.data(1).kill();
    small.data(1).restart(SimulatedDataServer.StartupData.EMPTY);
    small.data(1).replicaOf(Optional.of(small.data(2).address));
    small.run(60_000);
    assertThat(small.data(1).isMaster()).isFalse();
    small.data(2).resume();
    small.runUntil("the replica takes over", () -> small.data(2).isMaster(), 400_000);
    assertThat(small.data(2).data().writes()).isGreaterThan(100);
  }

  /** The master takes another replication ID when its first replica attaches. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplicaThatHasCopiedTheRestartedMasterProvesNoLoss(boolean losesLinkAgain) {
    SimulationRun world = SimulationRun.of(1, 3, 1, SETTINGS);
    world.configureReplication(6_000, 100, 1_000);
    world.run(25_000);
    SimulatedDataServer master = world.data(1);
    SimulatedDataServer replica = world.data(2);
    world.network.cut(replica, master);
    world.servers().forEach(SimulatedDataServer::kill);
    world.supervisors().forEach(SimulatedSupervisor::kill);
    world.servers().forEach(server -> server.restart(StartupData.EMPTY));
    world.supervisors().forEach(SimulatedSupervisor::restart);
    world.run(2_000);
    IntStream.rangeClosed(1, 50).forEach(master::append);

    world.network.restore(replica, master);
    world.runUntil("the replica has synchronized", replica::isLinked, 3_000);
    if (losesLinkAgain) {
      world.network.cut(replica, master);
      replica.replication().stopFollowing();
    }
    world.run(20_000);

    assertThat(world.supervisors())
        .flatMap(supervisor -> supervisor.notices)
        .noneMatch(notice -> notice.event().equals("+fence"));
    assertThat(master.isMaster()).isTrue();
  }

  @Test
  void aSupervisorWhosePeersHaveJustDiedDoesNotPauseAMasterThatItCannotReplace() {
    SimulationRun world = SimulationRun.of(1, 3, 1, SETTINGS);
    world.addClient(MASTER, true, 100);
    world.run(25_000);
    world.network.cut(world.data(2), world.data(1));

    world.supervisors().stream().skip(1).forEach(SimulatedSupervisor::kill);
    world.data(1).kill();
    world.data(1).restart(StartupData.EMPTY);
    world.run(3_000);

    assertThat(world.supervisor(1).master(MASTER).node().isDown()).isTrue();
    assertThat(world.supervisor(1).notices).noneMatch(notice -> notice.event().equals("+fence"));
  }

  @Test
  void anEarlierRestartDoesNotUseUpTheProtection() {
    long saved =
        seeds()
            .mapToObj(seed -> restarted(seed, StartupData.DATA))
            .filter(world -> {
              world.run(12_000);
              world.data(1).kill();
              world.run(100);
              world.data(1).restart(StartupData.EMPTY);
              world.run(10_000);
              return !world.data(1).isMaster();
            })
            .count();
    assertThat(saved).isGreaterThanOrEqualTo(16);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void aReplicaThatReturnsLongAfterwardsDoesNotTakeOver(long seed) {
    SimulationRun world = SimulationRun.of(seed, 3, 1, SETTINGS);
    world.configureReplication(6_000, 3_000, 1_000);
    world.addClient(MASTER, true, 100);
    world.run(25_000);
    world.data(2).pause();
    world.data(1).kill();
    world.data(1).restart(StartupData.OLD);
    world.run(100_000);
    long written = world.data(1).data().writes();

    world.data(2).resume();
    world.run(30_000);

    assertThat(world.data(1).isMaster()).isTrue();
    assertThat(world.data(2).data().writes()).isGreaterThan(written);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void formerMasterIsNotPreferredAfterAPowerCut(long seed) {
    SimulationRun world = SimulationRun.of(seed, 3, 2, SETTINGS.withFailoverTimeoutMillis(10_000));
    world.data(2).setPriority(1);
    world.addClient(MASTER, true, 100);
    world.run(15_000);
    world.data(1).kill();
    world.run(30_000);
    world.supervisors().forEach(SimulatedSupervisor::kill);
    world.data(2).kill();
    world.data(3).kill();

    world.data(1).restart();
    world.data(3).restart();
    world.supervisors().forEach(SimulatedSupervisor::restart);
    world.run(40_000);

    assertThat(world.allAgreeOn(world.data(3))).isTrue();
  }

  /** The promotion gives the replica a new replication ID, but it still has the lost data. */
  @Test
  void aManuallyPromotedReplicaWithTheLostDataIsPreferredToACopyOfTheEmptiedMaster() {
    SimulationRun run = SimulationRun.of(1, 3, 2, SETTINGS.withDownAfterMillis(1_000));
    run.observe(new ReplicationHistoryChecker(run));
    run.configureReplication(6_000, 100, 1_000);
    run.addClient(MASTER, true, 100);
    run.run(25_000);
    SimulatedDataServer master = run.data(1);
    SimulatedDataServer holder = run.data(2);
    long written = holder.data().writes();
    // Without a quorum, the supervisors cannot act before the other replica has synchronized.
    run.network.cut(run.supervisor(1), run.supervisor(2));
    run.network.cut(run.supervisor(1), run.supervisor(3));
    run.network.cut(run.supervisor(2), run.supervisor(3));
    run.network.cut(master, holder);
    run.network.cut(master, run.data(3));
    master.kill();
    run.run(1_200);
    master.restart(StartupData.EMPTY);
    run.run(1_500);
    master.kill();
    master.restart(StartupData.DATA);
    run.run(1_000);
    run.network.restore(master, run.data(3));
    run.runUntil(
        "the other replica is emptied", () -> run.data(3).data().writes() < written, 10_000);
    run.run(500);

    master.kill();
    holder.promoteByHand();
    run.run(1_100);
    run.network.heal();

    run.runUntil("the replica with the data is the master", () -> run.allAgreeOn(holder), 60_000);
    assertThat(holder.data().writes()).isGreaterThanOrEqualTo(written);
  }
}
