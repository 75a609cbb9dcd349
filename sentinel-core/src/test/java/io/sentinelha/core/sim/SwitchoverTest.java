package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests SENTINEL SWITCHOVER under load: it either keeps every write or changes nothing. */
@Computes
final class SwitchoverTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);
  private static final long TIMEOUT_MILLIS = 2_000;
  private static final long FAULT_MILLIS = 5_000;

  /** Too short to trigger TILT. */
  private static final long STALL_MILLIS = 1_500;

  private static final int WRITERS = 3;
  private static final int WRITE_EVERY_MILLIS = 5;

  private final List<Integer> acknowledged = new ArrayList<>();
  private final List<EngineReply> replies = new ArrayList<>();
  private long lastWrite;
  private long longestPause;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 30);
  }

  @Test
  void aSwitchoverThatAPeerCompletesFirstIsAnswered() {
    SimulationRun world = busy(1);
    SimulatedSupervisor leader = world.supervisor(1);
    Endpoint target = world.data(2).address;
    leader.delayDisk(1_000);
    leader.ask(
        id -> new Event.Switchover(id, MASTER, Optional.of(target), TIMEOUT_MILLIS), replies::add);
    world.run(10);

    SimulatedSupervisor peer = world.supervisor(2);
    world
        .data(3)
        .publish(new HelloMessage(peer.address, peer.runId(), 5, MASTER, target, 5).format());
    world.run(100);

    assertThat(replies).singleElement().asString().contains("interrupted it");
  }

  @Test
  void aSwitchoverAvoidsAnEpochInWhichOnlyThePeersHaveVoted() {
    SimulationRun world = busy(1);
    SimulatedSupervisor leader = world.supervisor(1);
    Endpoint master = world.data(1).address;
    leader.ask(
        id -> new Event.PauseFailovers(id, MASTER, 1, 1, 1, ""),
        reply -> {}); // So it refuses its vote.
    for (SimulatedSupervisor voter : world.supervisors()) {
      String candidate = voter == leader ? world.supervisor(2).runId() : voter.runId();
      voter.ask(
          id -> new Event.IsDownAsked(id, master.host(), master.port(), 1, candidate, 0, false),
          reply -> {});
    }
    world.run(5_000);

    requestSwitchover(world, Optional.empty());
    world.run(TIMEOUT_MILLIS);

    assertThat(replies).containsExactly(EngineReply.OK);
  }

  @Test
  void aSwitchoverDoesNotTakeAnOldOffsetForFinalIfTheMasterRefusesInfo() {
    SimulationRun world = busy(1);
    SimulatedDataServer master = world.data(1);
    master.refusesInfo = true;
    world.servers().stream().skip(1).forEach(replica -> world.network.cut(master, replica));
    world.run(200);

    requestSwitchover(world, Optional.empty());
    world.run(2 * TIMEOUT_MILLIS);

    assertThat(replies).singleElement().asString().contains("ABORTED");
    assertThat(masters(world)).containsExactly(master);
  }

  private SimulationRun busy(long seed) {
    SimulationRun world = SimulationRun.of(seed, 3, 2, SETTINGS);
    for (int i = 0; i < WRITERS; i++) {
      world.addClient(MASTER, true, WRITE_EVERY_MILLIS);
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000 + seed % 1_000);
    lastWrite = world.scheduler.now();
    world.observe(
        new SimulationObserver() {
          @Override
          public void acknowledged(int write) {
            acknowledged.add(write);
            longestPause = Math.max(longestPause, world.scheduler.now() - lastWrite);
            lastWrite = world.scheduler.now();
          }
        });
    return world;
  }

  private void requestSwitchover(SimulationRun world, Optional<Endpoint> to) {
    world
        .supervisor(1)
        .ask(id -> new Event.Switchover(id, MASTER, to, TIMEOUT_MILLIS), replies::add);
  }

  private static List<SimulatedDataServer> masters(SimulationRun world) {
    return world.dataOf(MASTER).stream().filter(s -> s.isAlive() && s.isMaster()).toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theReplicaThatWasAskedForTakesOverWithEveryWrite(long seed) {
    SimulationRun world = busy(seed);
    SimulatedDataServer wanted = world.data(2 + (int) (seed % 2));
    requestSwitchover(world, Optional.of(wanted.address));
    world.runUntil("it is the master", () -> world.allAgreeOn(wanted), 2_000);
    world.run(3_000);

    assertThat(replies).containsExactly(EngineReply.OK);
    assertThat(masters(world)).containsExactly(wanted);
    BitSet kept = new BitSet();
    wanted.data().mark(kept);
    assertThat(acknowledged).allMatch(kept::get);
    assertThat(longestPause).isLessThan(300);
    assertThat(events(world)).contains("+switchover", "+elected-leader", "+switch-master");
  }

  /** Nothing remains to be reconfigured once the former master is demoted. */
  @Test
  void switchoverWithOneReplicaIsAnswered() {
    SimulationRun world = SimulationRun.of(1, 3, 1, SETTINGS);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    requestSwitchover(world, Optional.empty());
    world.run(5_000);

    assertThat(masters(world)).containsExactly(world.data(2));
    assertThat(replies).containsExactly(EngineReply.OK);
  }

  private static List<String> events(SimulationRun world) {
    return world.supervisor(1).notices.stream().map(Notice::event).toList();
  }

  @Test
  void withoutAMajorityNothingHappens() {
    SimulationRun world = busy(1);
    world.supervisor(2).kill();
    world.supervisor(3).kill();
    requestSwitchover(world, Optional.empty());
    world.run(4_000);

    assertThat(replies).hasSize(1);
    assertThat(replies.get(0)).asString().contains("ABORTED", "the master still accepts writes");
    assertThat(masters(world)).containsExactly(world.data(1));
    assertThat(longestPause).isLessThan(100);
  }

  @Test
  void abortDoesNotClaimThatADeadMasterAcceptsWrites() {
    SimulationRun world = busy(1);
    world.supervisor(2).pause();
    world.supervisor(3).pause();
    requestSwitchover(world, Optional.empty());
    world.run(100);
    world.data(1).kill();
    world.run(4_000);

    assertThat(replies).singleElement().asString().contains("ABORTED", "master does not answer");
  }

  @Test
  void ineligibleTargetIsRejectedAtOnce() {
    SimulationRun world = busy(1);
    requestSwitchover(world, Optional.of(world.data(1).address));
    world.data(2).setPriority(0);
    world.run(11_000); // Wait for the next INFO.
    requestSwitchover(world, Optional.of(world.data(2).address));
    world.run(100);

    assertThat(replies).hasSize(2).allMatch(reply -> reply.toString().contains("NOGOODSLAVE"));
    assertThat(events(world)).doesNotContain("+try-failover");
  }

  @Test
  void pendingRequestIsAnsweredWhenTheMasterIsRemoved() {
    SimulationRun world = busy(1);
    requestSwitchover(world, Optional.empty());
    world.supervisor(1).ask(id -> new Event.Remove(id, MASTER), reply -> {});
    world.run(3_000);
    assertThat(replies).hasSize(1);
    assertThat(replies.get(0).toString()).contains("no longer monitored");
  }

  /** The leader is still reconfiguring replicas when the others replace the new master. */
  @ParameterizedTest
  @MethodSource("seeds")
  @Slow
  void targetThatDiesRightAfterPromotionIsRecordedAsAMaster(long seed) {
    SimulationRun world = busy(seed);
    SimulatedDataServer target = world.data(2);
    world.network.cut(world.data(3), target);
    requestSwitchover(world, Optional.of(target.address));
    world.runUntil("it is answered", () -> !replies.isEmpty(), 2_000);
    target.kill();
    world.run(20_000);

    Map<Long, Account> last = new TreeMap<>();
    world.supervisor(1).failoverRecords.forEach(account -> last.put(account.epoch(), account));
    assertThat(last.values())
        .filteredOn(account -> account.outcome() == Account.Outcome.SWITCHED)
        .extracting(Account::from, account -> account.to().orElseThrow())
        .containsExactly(
            tuple(world.data(1).address, target.address),
            tuple(target.address, masters(world).get(0).address));
    assertThat(last.values())
        .filteredOn(account -> account.from().equals(target.address))
        .flatExtracting(account -> account.loss().stream().toList())
        .as("the target's final offset is unknown")
        .isNotEmpty()
        .noneMatch(Account.Loss::isExact);
  }

  enum Fault {
    TARGET_DIES,
    LEADER_DIES,
    PRIMARY_DIES,
    PRIMARY_IS_CUT_FROM_TARGET,
    LEADER_IS_CUT_FROM_TARGET,
    LEADER_IS_CUT_FROM_PRIMARY,
    PRIMARY_HANGS,
    TARGET_HANGS,
    LEADER_HANGS,
    LEADER_STALLS,
    LEADER_RESTARTS,
    LEADER_IS_CUT_FROM_PEERS;

    private static void hang(SimulationRun world, SimulatedHost host) {
      host.pause();
      world.scheduler.in(FAULT_MILLIS, host::resume);
    }

    void strike(SimulationRun world) {
      SimulatedDataServer target = world.data(2);
      SimulatedSupervisor leader = world.supervisor(1);
      switch (this) {
        case TARGET_DIES -> target.kill();
        case PRIMARY_HANGS -> hang(world, world.data(1));
        case TARGET_HANGS -> hang(world, target);
        case LEADER_STALLS -> {
          leader.pause();
          world.scheduler.in(STALL_MILLIS, leader::resume);
        }
        case LEADER_HANGS -> hang(world, leader);
        case LEADER_RESTARTS -> {
          leader.kill();
          world.scheduler.in(FAULT_MILLIS, leader::restart);
        }
        case LEADER_IS_CUT_FROM_PEERS -> {
          world.network.cut(leader, world.supervisor(2));
          world.network.cut(leader, world.supervisor(3));
        }
        case LEADER_DIES -> leader.kill();
        case PRIMARY_DIES -> world.data(1).kill();
        case PRIMARY_IS_CUT_FROM_TARGET -> world.network.cut(world.data(1), target);
        case LEADER_IS_CUT_FROM_TARGET -> world.network.cut(leader, target);
        case LEADER_IS_CUT_FROM_PRIMARY -> world.network.cut(leader, world.data(1));
      }
    }
  }

  /**
   * Injects the fault at every millisecond until the old master is demoted, then at every fifth. CI
   * takes a third of these moments.
   */
  @ParameterizedTest
  @EnumSource(Fault.class)
  @Slow
  void switchoverSurvivesEveryFaultAtEveryStep(Fault fault) {
    for (int moment = 0; moment < 120; moment += (moment < 40 ? 1 : 5) * Soak.choose(3, 1)) {
      acknowledged.clear();
      replies.clear();
      longestPause = 0;
      SimulationRun world = busy(2L * moment + 1);
      requestSwitchover(world, Optional.of(world.data(2).address));
      world.run(moment);
      boolean wasPromoted = events(world).contains("+selected-slave");
      fault.strike(world);
      world.run(FAULT_MILLIS);
      world.network.heal();
      world.run(15_000);

      String when = fault + " after " + moment + " ms";
      assertThat(masters(world)).as(when).hasSize(1);
      assertThat(world.scheduler.now() - lastWrite).as(when).isLessThan(100);
      // A target that fails after its promotion is a failed master, which needs a full failover.
      if (!wasPromoted || (fault != Fault.TARGET_DIES && fault != Fault.TARGET_HANGS)) {
        assertThat(longestPause).as(when).isLessThanOrEqualTo(TIMEOUT_MILLIS);
      }
      if (fault != Fault.LEADER_DIES && fault != Fault.LEADER_RESTARTS) {
        assertThat(replies).as(when).hasSize(1);
      }
      // If the master dies before writes are paused, its unreplicated writes are lost.
      if (fault != Fault.PRIMARY_DIES || wasPromoted) {
        BitSet kept = new BitSet();
        masters(world).get(0).data().mark(kept);
        assertThat(acknowledged.stream().filter(write -> !kept.get(write))).as(when).isEmpty();
      }
    }
  }
}
