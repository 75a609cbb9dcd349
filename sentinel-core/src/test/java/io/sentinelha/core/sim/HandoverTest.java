package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests planned failovers under load, which must lose no acknowledged write. */
final class HandoverTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);
  private static final int WRITERS = 8;
  private static final int WRITE_EVERY_MILLIS = 5;

  private final List<Integer> acknowledged = new ArrayList<>();
  private final List<EngineReply> replies = new ArrayList<>();

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 30);
  }

  private SimulationRun busy(long seed) {
    SimulationRun world = SimulationRun.of(seed, 3, 2, SETTINGS);
    world.observe(
        new SimulationObserver() {
          @Override
          public void acknowledged(int write) {
            acknowledged.add(write);
          }
        });
    for (int i = 0; i < WRITERS; i++) {
      world.addClient(MASTER, true, WRITE_EVERY_MILLIS);
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000 + seed % 1_000);
    return world;
  }

  private static boolean hasMoved(SimulationRun world) {
    return world.allAgreeOn(world.data(2)) || world.allAgreeOn(world.data(3));
  }

  private void requestHandover(SimulationRun world) {
    world.supervisor(1).ask(id -> new Event.HandOver(id, MASTER), replies::add);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void noAcknowledgedWriteIsLostAndWritesContinue(long seed) {
    SimulationRun world = busy(seed);
    requestHandover(world);
    world.runUntil("a new master", () -> hasMoved(world), 2_000);
    int before = acknowledged.size();
    world.run(5_000);

    assertThat(replies).containsExactly(EngineReply.OK);
    assertThat(acknowledged.size()).isGreaterThan(before + 100);
    SimulatedDataServer master = world.data(2).isMaster() ? world.data(2) : world.data(3);
    assertThat(world.data(1).isMaster()).isFalse();
    assertThat(acknowledged).allMatch(master.data()::contains);
  }

  @Test
  void laggingReplicaIsNotPromotedAndWritesContinue() {
    SimulationRun world = busy(1);
    world.data(2).setPriority(1);
    world.run(11_000); // Wait for the next INFO.
    world.network.cut(world.data(1), world.data(2));
    world.run(100);
    requestHandover(world);
    world.run(3_000);

    assertThat(world.supervisor(1).notices.stream().map(Notice::event))
        .contains("-failover-abort-master-timeout")
        .doesNotContain("+selected-slave");
    int before = acknowledged.size();
    world.run(2_000);
    assertThat(world.data(1).isMaster()).isTrue();
    assertThat(acknowledged.size()).isGreaterThan(before + 100);
  }

  @Test
  void aTargetFromWhichTheOthersCannotReplicateIsNotPromoted() {
    SimulationRun world = busy(1);
    world.network.cut(world.data(2), world.data(3));
    requestHandover(world);
    world.run(3_000);

    assertThat(world.supervisor(1).notices.stream().map(Notice::event))
        .contains("-failover-abort-no-good-slave")
        .doesNotContain("+selected-slave");
    assertThat(world.allAgreeOn(world.data(1))).isTrue();
    assertThat(List.of(world.data(2), world.data(3)))
        .allMatch(r -> r.isLinked() && r.follows().equals(Optional.of(world.data(1).address)));
    int before = acknowledged.size();
    world.run(2_000);
    assertThat(acknowledged.size()).isGreaterThan(before + 100);
  }

  @Test
  void anotherReplicaThatHangsDoesNotStopTheHandover() {
    SimulationRun world = busy(1);
    world.data(2).setPriority(1);
    world.run(11_000); // Wait for the next INFO.
    world.data(3).pause();
    requestHandover(world);

    world.runUntil("a new master", () -> world.allAgreeOn(world.data(2)), 3_000);
  }

  @Test
  void failoverStartsAtOnceIfWritesAreNotPaused() {
    SimulationRun world = busy(1);
    List<String> option = List.of("failover-pauses-writes", "no");
    world.supervisor(1).ask(id -> new Event.Set(id, MASTER, option), replies::add);
    world.run(100);
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    assertThat(world.supervisor(1).isFailingOver(MASTER)).isTrue();
    world.runUntil("a new master", () -> hasMoved(world), 2_000);
    assertThat(replies).containsExactly(EngineReply.OK, EngineReply.OK);
  }

  @Test
  void masterThatDiesDuringTheHandoverIsFailedOver() {
    SimulationRun world = busy(2);
    requestHandover(world);
    world.data(1).kill();
    world.runUntil("a new master", () -> hasMoved(world), 3_000);

    assertThat(replies).hasSize(1);
    assertThat(world.data(2).isMaster() || world.data(3).isMaster()).isTrue();
  }

  @Test
  void aPingThatIsUnderWayDoesNotMakeAFailoverSkipThePause() {
    SimulationRun world = busy(1);
    while (world.supervisor(1).master(MASTER).node().link().unansweredSince() < 0) {
      world.run(1);
    }

    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.run(5_000);

    assertThat(hasMoved(world)).isTrue();
    assertThat(acknowledged)
        .allMatch(world.data(world.data(2).isMaster() ? 2 : 3).data()::contains);
  }

  @Test
  void aMasterThatStallsForAMomentIsStillPaused() {
    SimulationRun world = busy(1);
    world.data(1).pause();
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.run(350);
    assertThat(world.supervisor(1).notices.stream().map(Notice::event))
        .doesNotContain("+selected-slave");
    world.data(1).resume();
    world.run(5_000);

    assertThat(hasMoved(world)).isTrue();
    assertThat(acknowledged)
        .allMatch(world.data(world.data(2).isMaster() ? 2 : 3).data()::contains);
  }

  @Test
  void aForcedFailoverOutwaitsAReplicaThatStallsOnItsPromotion() {
    SimulationRun world = busy(1);
    world.data(3).kill();
    world.run(2_000);
    world
        .supervisor(1)
        .onNotice((who, notice) -> {
          if (notice.event().equals("+selected-slave")) {
            world.data(2).pause();
          }
        });

    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), replies::add);
    world.run(2_000);
    int before = acknowledged.size();
    world.run(2_000);
    assertThat(acknowledged).as("writes go on meanwhile").hasSizeGreaterThan(before);
    world.data(2).resume();

    world.runUntil("it is the master", () -> world.allAgreeOn(world.data(2)), 1_000);
  }

  @Test
  void aPromotionIsUndoneIfThePauseExpiredWhileTheLeaderWasStalled() {
    SimulationRun world = busy(1);
    SimulatedSupervisor leader = world.supervisor(1);
    requestHandover(world);
    while (world.data(2).promotions + world.data(3).promotions == 0) {
      world.run(1);
    }

    leader.pause();
    world.run(1_500);
    leader.resume();
    world.run(5_000);

    assertThat(world.allAgreeOn(world.data(1))).isTrue();
    assertThat(acknowledged).allMatch(world.data(1).data()::contains);
  }
}
