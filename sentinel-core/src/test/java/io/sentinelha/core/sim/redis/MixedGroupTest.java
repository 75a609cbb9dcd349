package io.sentinelha.core.sim.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests failovers in groups that mix this product's supervisors with modelled Redis Sentinels. */
@Slow
final class MixedGroupTest {

  private static final String P = SimulationRun.MASTER;
  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(5_000);

  /** The masters that any supervisor marked as down. */
  private final Set<String> foundDown = new HashSet<>();

  /** The number of Redis Sentinels among the three supervisors, and a seed. */
  static Stream<Arguments> groups() {
    return Stream.of(1, 2, 3)
        .flatMap(redis -> LongStream.rangeClosed(1, 40).mapToObj(s -> Arguments.of(redis, s)));
  }

  private static SimulationRun group(int redis, long seed) {
    SimulationRun world = new SimulationRun(seed);
    world.addGroup(P, 2);
    Endpoint master = world.dataOf(P).get(0).address;
    for (int i = 0; i < 3; i++) {
      SimulatedSentinel member =
          i < redis ? redisSentinel(world, i, master) : world.addSupervisor(SETTINGS);
      world.begin(member);
    }
    await(world, "all supervisors know the group", world::isDiscoveryComplete, 30_000);
    world.run(2_000 + seed % 1_000);
    return world;
  }

  private static RedisSentinel redisSentinel(SimulationRun world, int i, Endpoint master) {
    DurableState.Primary watched =
        new DurableState.Primary(P, master, Epoch.ZERO, Epoch.ZERO, SETTINGS, List.of(), List.of());
    DurableState state =
        new DurableState(
            Integer.toString(i + 1).repeat(40),
            Epoch.ZERO,
            DurableState.Identity.DEFAULT,
            List.of(watched));
    return new RedisSentinel(
        world, "r" + (i + 1), world.nextMemberAddress(), state, world.newRandom());
  }

  private static void await(
      SimulationRun world, String what, BooleanSupplier condition, long millis) {
    long end = world.scheduler.now() + millis;
    while (!condition.getAsBoolean()) {
      assertThat(world.scheduler.now()).as("seed " + world.seed + ": " + what).isLessThan(end);
      world.run(5);
    }
  }

  private static boolean agreeOnAnother(SimulationRun world, Endpoint former) {
    Set<Optional<Endpoint>> named = new HashSet<>();
    for (SimulatedSentinel member : world.members()) {
      if (member.isRunning()) {
        named.add(member.addressOf(P));
      }
    }
    return named.size() == 1 && !named.contains(Optional.of(former));
  }

  /** Collects the configuration epoch of every promotion. */
  private List<Long> promotionEpochs(SimulationRun world) {
    List<Long> epochs = new ArrayList<>();
    for (SimulatedSentinel member : world.members()) {
      member.onNotice((who, notice) -> {
        if (notice.event().equals("+promoted-slave")) {
          epochs.add(who instanceof RedisSentinel r ? r.currentEpoch : epochOf(who));
        } else if (notice.event().equals("+sdown") && notice.details().startsWith("master ")) {
          foundDown.add(notice.details());
        }
      });
    }
    return epochs;
  }

  private static long epochOf(SimulatedSentinel who) {
    return who instanceof SimulatedSupervisor s ? s.master(P).configEpoch().value() : -1;
  }

  @ParameterizedTest
  @MethodSource("groups")
  void aKilledMasterIsReplacedOnceAndAllAgree(int redis, long seed) {
    SimulationRun world = group(redis, seed);
    List<Long> epochs = promotionEpochs(world);
    SimulatedDataServer master = world.dataOf(P).get(0);

    master.kill();
    // A Redis Sentinel that voted for a failed leader waits twice the failover timeout.
    await(world, "a new master", () -> agreeOnAnother(world, master.address), 40_000);
    world.run(20_000);

    if (redis < 3) {
      assertThat(epochs).as("one death, one failover").hasSize(1);
      assertThat(foundDown).as("the new master is reached in time").hasSize(1);
    }
    assertThat(epochs).doesNotHaveDuplicates().isNotEmpty();
    assertThat(agreeOnAnother(world, master.address)).isTrue();
    master.restart();
    await(world, "the former master follows", () -> !master.isMaster(), 30_000);
  }

  @ParameterizedTest
  @MethodSource("groups")
  void aHangingMasterIsReplacedAndFollowsWhenItWakes(int redis, long seed) {
    SimulationRun world = group(redis, seed);
    List<Long> epochs = promotionEpochs(world);
    SimulatedDataServer master = world.dataOf(P).get(0);

    master.pause();
    await(world, "a new master", () -> agreeOnAnother(world, master.address), 40_000);
    world.run(5_000);
    master.resume();
    await(world, "the former master follows", () -> !master.isMaster(), 30_000);
    world.run(20_000);

    assertThat(epochs).doesNotHaveDuplicates();
    assertThat(world.dataOf(P).stream().filter(SimulatedDataServer::isMaster)).hasSize(1);
    assertThat(agreeOnAnother(world, master.address)).isTrue();
  }

  @ParameterizedTest
  @MethodSource("groups")
  void aLeaderThatDiesIsReplacedToo(int redis, long seed) {
    SimulationRun world = group(redis, seed);
    SimulatedDataServer master = world.dataOf(P).get(0);
    List<SimulatedSentinel> dead = new ArrayList<>();
    List<Long> epochs = new ArrayList<>();
    for (SimulatedSentinel member : world.members()) {
      member.onNotice((who, notice) -> {
        if (notice.event().equals("+elected-leader") && dead.isEmpty()) {
          dead.add(who);
          world.scheduler.in(0, who::kill);
        } else if (notice.event().equals("+promoted-slave")) {
          epochs.add(who instanceof RedisSentinel r ? r.currentEpoch : epochOf(who));
        }
      });
    }

    master.kill();
    await(world, "a new master", () -> agreeOnAnother(world, master.address), 60_000);
    world.run(5_000);
    dead.forEach(SimulatedSentinel::restart);
    world.run(20_000);

    assertThat(epochs).doesNotHaveDuplicates();
    assertThat(agreeOnAnother(world, master.address)).isTrue();
  }
}
