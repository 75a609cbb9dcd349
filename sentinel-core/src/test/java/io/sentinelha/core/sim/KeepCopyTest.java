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
import io.sentinelha.core.status.health.UnorderedCopies;
import io.sentinelha.testkit.Computes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SENTINEL FAILOVER KEEP makes the named node the master, and all others copy it. */
@Computes
final class KeepCopyTest {

  enum Kind {
    NONE,
    GUARDED,
    LOSSLESS_REDIS,
    LOSSLESS_BUNDLED
  }

  private static LosslessGroup start(Kind kind) {
    return switch (kind) {
      case NONE -> asynchronous(WriteSafety.NONE);
      case GUARDED -> asynchronous(WriteSafety.GUARDED);
      case LOSSLESS_REDIS -> LosslessGroup.ofStockServers();
      case LOSSLESS_BUNDLED -> LosslessGroup.of(3).start();
    };
  }

  private static LosslessGroup asynchronous(WriteSafety level) {
    PrimarySettings settings =
        PrimarySettings.defaults(2).withDownAfterMillis(1_000).withWriteSafety(level);
    LosslessGroup group = new LosslessGroup(SimulationRun.of(1, 3, 2, settings));
    group.world.servers().forEach(server -> server.setGuard(Guard.OFF));
    group.world.runUntil("all know the group", group.world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(group.server(1));
    group.world.run(11_000);
    return group;
  }

  /** Also after the supervisors have had time to change their minds. */
  private static void assertAllCopy(LosslessGroup group, SimulatedDataServer kept) {
    group.world.run(15_000);
    assertThat(group.world.allAgreeOn(kept)).isTrue();
    for (SimulatedDataServer server : group.world.servers()) {
      assertThat(server == kept ? server.isMaster() : server.isLinked()).as("%s", server).isTrue();
    }
    group.writes.writeUntilAcknowledged(kept);
  }

  /** Returns a write that the third server lacks. */
  private static int writeWithoutThird(LosslessGroup group) {
    group.world.network.cut(group.server(1), group.server(3));
    int write = group.world.newWrite();
    group.server(1).write(write);
    group.world.run(200);
    assertThat(group.server(2).data().contains(write)).isTrue();
    return write;
  }

  @ParameterizedTest
  @EnumSource
  void aReplicaInSyncTakesOverWithoutALossEvenAtPriorityZero(Kind kind) {
    LosslessGroup group = start(kind);
    group.server(3).setPriority(0);
    group.writeEverywhere(11_000);

    group.keep(group.server(3));

    assertAllCopy(group, group.server(3));
    group.writes.assertAllAreOn(group.server(3));
  }

  @ParameterizedTest
  @EnumSource
  void aReplicaThatIsBehindReplacesAWorkingMaster(Kind kind) {
    LosslessGroup group = start(kind);
    int write = writeWithoutThird(group);

    group.keep(group.server(3));
    group.world.runUntil("it is promoted", group.server(3)::isMaster, 5_000);
    group.world.network.heal();

    assertAllCopy(group, group.server(3));
    assertThat(group.world.servers()).noneMatch(server -> server.data().contains(write));
  }

  @ParameterizedTest
  @EnumSource
  void aMasterThatWasDownIsErasedWhenItReturns(Kind kind) {
    LosslessGroup group = start(kind);
    int write = writeWithoutThird(group);
    group.server(1).kill();

    group.keep(group.server(3));
    group.world.run(10_000);
    group.world.network.heal();
    group.server(1).restart();

    assertAllCopy(group, group.server(3));
    assertThat(group.world.servers()).noneMatch(server -> server.data().contains(write));
  }

  @ParameterizedTest
  @EnumSource
  void thePresentMasterStaysInANewEpoch(Kind kind) {
    LosslessGroup group = start(kind);
    long before = group.world.supervisor(2).master(MASTER).configEpoch().value();
    group.server(3).promoteByHand();
    group.world.run(100);

    group.keep(group.server(1));

    assertAllCopy(group, group.server(1));
    assertThat(group.world.supervisor(2).master(MASTER).configEpoch().value())
        .isGreaterThan(before);
    assertThat(group.server(1).promotions).isZero();
    group.writes.assertAllAreOn(group.server(1));
  }

  @ParameterizedTest
  @EnumSource
  void aMasterThatWasMadeAReplicaGetsItsRoleBack(Kind kind) {
    LosslessGroup group = start(kind);
    group.pauseFailovers();
    group.server(1).replicaOf(Optional.of(new Endpoint("127.0.0.1", 0)));
    group.world.run(25_000);

    group.keep(group.server(1));

    assertAllCopy(group, group.server(1));
    group.writes.assertAllAreOn(group.server(1));
  }

  @ParameterizedTest
  @EnumSource
  void aNodeThatIsDownOrUnknownIsRefused(Kind kind) {
    LosslessGroup group = start(kind);
    group.server(3).kill();
    group.world.run(3_000);

    assertThat(group.ask(id -> new Event.KeepCopy(id, MASTER, group.server(3).address)).toString())
        .contains("NOGOODSLAVE", "does not answer");
    assertThat(
            group.ask(id -> new Event.KeepCopy(id, MASTER, new Endpoint("10.9.9.9", 1))).toString())
        .contains("is not a node of this group");
    assertThat(group.server(1).isMaster()).isTrue();
  }

  private static void cutPowerAndLoseMastersDisk(LosslessGroup group) {
    group.world.servers().forEach(SimulatedHost::kill);
    group.server(1).restart(StartupData.EMPTY);
    group.server(2).restart();
    group.server(3).restart();
    group.world.run(11_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void unorderedCopiesOfALosslessGroupNeedTheNameOfOne(int kept) {
    LosslessGroup group = start(Kind.LOSSLESS_REDIS);
    cutPowerAndLoseMastersDisk(group);

    assertThat(group.ask(id -> new Event.ForceFailover(id, MASTER)))
        .isInstanceOf(EngineReply.Refused.class)
        .asString()
        .contains(group.server(2).address + " or " + group.server(3).address, "--keep");
    assertThat(group.status()).contains("--keep 10.0.0.2:6379", "--keep 10.0.0.3:6379");

    group.keep(group.server(kept));
    assertAllCopy(group, group.server(kept));
  }

  /** The third server is off for long, and then all machines lose power. */
  private static int cutPowerWithStaleThird(LosslessGroup group) {
    group.world.servers().forEach(server -> server.isAppendOnly = true);
    group.server(3).kill();
    group.world.run(11_000);
    int write = group.world.newWrite();
    group.server(1).write(write);
    group.world.run(2_000);
    group.world.servers().forEach(SimulatedHost::kill);
    return write;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theReplicaOfADeadMasterThatIsLeftAloneIsKeptOrErased(int kept) {
    LosslessGroup group = start(Kind.GUARDED);
    int write = cutPowerWithStaleThird(group);
    group.server(3).restart();
    group.world.run(3_000);
    group.forceFailover();
    group.world.run(5_000);
    group.server(2).restart();
    group.world.run(11_000);
    assertThat(group.status())
        .contains("left-alone", "--keep 10.0.0.2:6379", "--keep 10.0.0.3:6379");

    group.keep(group.server(kept));
    group.world.run(5_000);
    assertThat(group.server(5 - kept).isLinked()).isTrue();
    group.server(1).restart();

    assertAllCopy(group, group.server(kept));
    assertThat(group.world.servers()).allMatch(s -> s.data().contains(write) == (kept == 2));
  }

  @Test
  void aReplicaThatWasCurrentNeedsNoChoice() {
    LosslessGroup group = start(Kind.GUARDED);
    cutPowerWithStaleThird(group);
    group.pauseFailovers();
    List.of(group.server(2), group.server(3)).forEach(SimulatedHost::restart);
    group.world.run(5_000);

    assertThat(UnorderedCopies.of(group.world.supervisor(1).master(MASTER))).isEmpty();
  }

  @Test
  void staleReplicasThatLoadedAppendOnlyFilesAreUnordered() {
    LosslessGroup group = start(Kind.NONE);
    group.server(2).kill();
    cutPowerWithStaleThird(group);
    List.of(group.server(2), group.server(3)).forEach(SimulatedHost::restart);
    group.world.run(5_000);

    assertThat(UnorderedCopies.of(group.world.supervisor(1).master(MASTER)))
        .containsExactly(group.server(2).address, group.server(3).address);
    assertThat(group.status()).contains("--keep 10.0.0.2:6379", "--keep 10.0.0.3:6379");

    group.server(3).kill();
    group.world.run(3_000);
    assertThat(UnorderedCopies.of(group.world.supervisor(1).master(MASTER))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void copiesOfOneHistoryAreOrdered(Kind kind) {
    LosslessGroup group = start(kind);
    group.pauseFailovers();
    int write = writeWithoutThird(group);
    group.server(1).kill();
    group.world.run(5_000);

    assertThat(UnorderedCopies.of(group.world.supervisor(1).master(MASTER))).isEmpty();
    assertThat(group.ask(id -> new Event.ForceFailover(id, MASTER))).isEqualTo(EngineReply.OK);
    group.world.run(10_000);
    assertThat(group.server(3).data().contains(write)).isTrue();
  }
}
