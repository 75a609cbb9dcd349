package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a lossless group whose master fails, and whose new master fails too before all servers
 * replicate from it.
 */
final class LosslessSecondFailureTest {

  private static final int LAST_OF_THE_FIRST = 4711;
  private static final int LAST_OF_THE_SECOND = 4712;

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(5_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  private SimulationRun world = bundled(3, 2);

  /** Every server has {@code sync-replicas} in its configuration. */
  private static SimulationRun bundled(int supervisors, int replicas) {
    SimulationRun made = SimulationRun.of(7, supervisors, replicas, SETTINGS);
    made.servers().forEach(server -> server.setGuard(SETTINGS.enforcedGuard()));
    return made;
  }

  private SimulatedDataServer first() {
    return world.data(1);
  }

  private SimulatedDataServer second() {
    return world.data(2);
  }

  private SimulatedDataServer third() {
    return world.data(3);
  }

  /** The first master dies with unacknowledged writes. */
  private void theFirstDies() {
    second().setPriority(1);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000);
    first().append(LAST_OF_THE_FIRST);
    world.run(100);
    world.servers().forEach(server -> world.network.cut(first(), server));
    for (int unconfirmed = 1; unconfirmed <= 50; unconfirmed++) {
      first().append(unconfirmed);
    }
    first().kill();
    world.servers().forEach(server -> world.network.restore(first(), server));
    world.runUntil("all name the second", () -> isNamed(second()), 5_000);
  }

  private void theThirdFollowsTheSecond() {
    world.runUntil("the third follows", third()::isLinked, 5_000);
    second().append(LAST_OF_THE_SECOND);
    world.run(11_000); // Wait until all supervisors have its INFO.
  }

  private boolean isNamed(SimulatedDataServer server) {
    return world.supervisors().stream()
        .allMatch(s -> s.addressOf(MASTER).equals(Optional.of(server.address)));
  }

  private void assertTakesOver(SimulatedDataServer heir, int lastWrite) {
    world.runUntil(heir + " takes over", () -> heir.isMaster() && isNamed(heir), 40_000);
    assertThat(heir.data().contains(lastWrite)).isTrue();
    assertThat(world.supervisors())
        .flatMap(s -> s.notices)
        .noneMatch(notice -> notice.event().equals("+failover-unsafe"));
  }

  @Test
  void theLastReplicaReplacesAnEmptySuccessorOnceTheFirstMasterIsBack() {
    theFirstDies();
    theThirdFollowsTheSecond();
    second().kill();
    second().restart(StartupData.EMPTY);
    world.run(10_000);
    assertThat(third().isMaster()).as("the first may have confirmed later writes").isFalse();

    first().restart();

    assertTakesOver(third(), LAST_OF_THE_SECOND);
  }

  @ParameterizedTest
  @EnumSource(names = {"DATA", "EMPTY"})
  void theFirstMasterCompletesTheQuorumOnlyIfItReturnsWithItsData(StartupData with) {
    theFirstDies();
    theThirdFollowsTheSecond();
    second().powerOff();
    world.run(10_000);
    assertThat(third().isMaster()).as("the first may have followed meanwhile").isFalse();

    first().restart(with);
    if (with == StartupData.EMPTY) {
      world.run(20_000);
      assertThat(third().isMaster()).as("the second alone may have later writes").isFalse();
      second().restart(StartupData.EMPTY);
    }

    assertTakesOver(third(), LAST_OF_THE_SECOND);
    world.runUntil("the first follows", first()::isLinked, 5_000);
  }

  @Test
  void firstMasterTakesOverAgainIfOnlyItHasTheLastWrites() {
    world.network.cut(second(), third());
    second().setPriority(1);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(5_000);
    world.network.cut(first(), third());
    first().append(LAST_OF_THE_FIRST);
    world.run(100);
    first().kill();
    world.runUntil("all name the second", () -> isNamed(second()), 5_000);
    world.run(1_000);
    second().kill();

    first().restart();

    assertTakesOver(first(), LAST_OF_THE_FIRST);
  }

  @ParameterizedTest
  @EnumSource(names = {"OLD", "EMPTY"})
  void theFirstOfTwoDoesNotCopyASuccessorThatCameBackWithLess(StartupData with) {
    LosslessGroup pair = LosslessGroup.of(2).start();
    world = pair.world;
    first().append(LAST_OF_THE_FIRST);
    assertThat(pair.switchOver(Optional.empty())).isEqualTo(EngineReply.OK);
    first().kill();
    world.run(500);
    second().kill();
    second().restart(with);
    assertThat(second().data().contains(LAST_OF_THE_FIRST)).isFalse();
    second().setGuard(Guard.OFF.withSyncReplicas(1));
    second().append(1); // A write that is never acknowledged.

    first().restart();

    assertTakesOver(first(), LAST_OF_THE_FIRST);
  }

  /**
   * The supervisors see the rejected sync, but never the data that the successor restarted with.
   */
  @Test
  void aRefusalOfTheFirstMasterDoesNotOutrankLaterWrites() {
    world.addClient(MASTER, true, 200);
    second().setPriority(1);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    world.network.cut(first(), second());
    world.supervisors().forEach(s -> world.network.cut(first(), s));
    world.network.cut(first(), third());
    world.runUntil("all name the second", () -> isNamed(second()), 8_000);
    world.supervisors().forEach(s -> world.network.restore(first(), s));
    world.runUntil("the first is demoted", () -> !first().isMaster(), 20_000);
    theThirdFollowsTheSecond();

    world.supervisors().forEach(s -> world.network.cut(second(), s));
    world.network.cut(second(), third());
    world.network.restore(first(), second());
    second().kill();
    second().restart(StartupData.EMPTY);
    first().replication().connect();

    assertTakesOver(third(), LAST_OF_THE_SECOND);
    assertThat(first().promotions).isZero();
  }

  /**
   * The first master is still fenced, so a supervisor could try to confirm the second as master.
   */
  @Test
  void aSuccessorWithAnOldFileStaysDownWhenTheLeaderDiesAfterThePromotion() {
    theFirstDies();
    world.runUntil("the third follows", third()::isLinked, 5_000);
    second().append(LAST_OF_THE_SECOND);
    world.run(100);
    world.supervisors().forEach(s -> s.notices.clear());
    first().restart();
    world.network.cut(first(), second());
    second().kill();
    second().restart(StartupData.OLD);
    assertThat(second().data().contains(LAST_OF_THE_SECOND)).isFalse();
    third().replication().stopFollowing();
    third().replication().connect();
    for (int millis = 0; millis < 20_000 && !third().isMaster(); millis++) {
      world.run(1);
    }
    SimulatedSupervisor leader =
        world.supervisors().stream()
            .filter(s -> s.notices.stream().anyMatch(n -> n.event().equals("+selected-slave")))
            .findFirst()
            .orElseThrow();

    leader.kill();
    world.network.restore(first(), second());
    world.run(10_000);
    leader.restart();

    assertTakesOver(third(), LAST_OF_THE_SECOND);
  }

  /**
   * Replicas that were fenced before it restarted never reject it; only their data shows the loss.
   */
  @Test
  void aMasterWithAnOldFileIsNotAffirmedWhileAReplicaIsWaitedFor() {
    world = bundled(5, 3);
    second().setPriority(1);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000);
    first().append(LAST_OF_THE_FIRST);
    world.run(100);
    SimulatedDataServer late = world.data(4);
    late.powerOff();
    world.network.cut(first(), late);
    first().powerOff();
    world.run(8_000);
    first().restart(StartupData.OLD);
    assertThat(first().data().contains(LAST_OF_THE_FIRST)).isFalse();
    world.run(8_000);

    late.restart();

    assertTakesOver(second(), LAST_OF_THE_FIRST);
    world.run(10_000);
    assertThat(isNamed(second())).isTrue();
  }

  @Test
  void aLeaderThatGivesWayForgetsItsChoice() {
    second().setPriority(1);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(11_000);
    first().kill();
    for (int millis = 0;
        millis < 5_000 && world.supervisors().stream().noneMatch(s -> isPromoting(s));
        millis++) {
      world.run(1);
    }
    SimulatedSupervisor leader =
        world.supervisors().stream()
            .filter(LosslessSecondFailureTest::isPromoting)
            .findAny()
            .orElseThrow();
    second().pause();
    Endpoint old = first().address;
    long later = leader.view().currentEpoch().value() + 1;

    leader.ask(
        id -> new Event.IsDownAsked(id, old.host(), old.port(), later, "f".repeat(40), 0, false),
        reply -> {});
    world.run(1);

    assertThat(leader.master(MASTER).isFailingOver()).isFalse();
    assertThat(isPromoting(leader)).isFalse();
  }

  private static boolean isPromoting(SimulatedSupervisor supervisor) {
    return supervisor.master(MASTER).replicas().stream()
        .anyMatch(each -> each.flags().beingPromoted());
  }
}
