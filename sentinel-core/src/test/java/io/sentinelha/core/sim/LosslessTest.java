package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.LosslessGroup.SETTINGS;
import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lossless group promotes no server that may lack an acknowledged write. */
final class LosslessTest {

  private final LosslessGroup group = LosslessGroup.of(3);
  private final SimulationRun world = group.world;
  private final AcknowledgedWrites writes = group.writes;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @Test
  void oneReplicaIsNotEnoughWhileTheOtherMayHaveMore() {
    group.start().writeWithout(first, third);
    second.powerOff();
    first.powerOff();
    world.run(20_000);

    assertThat(third.promotions).isZero();
    assertThat(group.events()).contains("-failover-abort-unsafe");

    second.restart();
    group.awaitMaster(second, 5_000);
    group.assertRecovers();
  }

  @Test
  void aServerThatIsLoadingDoesNotCountUntilItKnowsWhatItHas() {
    group.start().writeWithout(first, third);
    first.kill();
    second.kill();
    second.restart();
    second.loadFor(20_000);

    world.run(19_900);
    assertThat(world.servers()).allMatch(server -> server.promotions == 0);

    group.awaitMaster(second, 5_000);
    group.assertRecovers();
  }

  @Test
  void higherPromisedEpochIsSuperseded() {
    group.start();

    third.participant.promise(new Term(500, 1));

    world.runUntil(
        "a later term", () -> third.participant.state().promised().epoch() > 500, 15_000);
    group.assertRecovers();
    assertThat(world.allAgreeOn(first)).isTrue();
  }

  @Test
  void anAbsurdEpochOfAServerIsNotAdoptedAndBlocksNoViewChange() {
    group.start();

    third.participant.promise(new Term(999_999_999_999_999_999L, 1));
    world.run(20_000);

    assertThat(world.supervisors()).allMatch(s -> s.view().currentEpoch().value() < 100);
    writes.writeUntilAcknowledged(first);
    assertThat(group.events()).doesNotContain("+affirm-master");

    first.kill();
    first.restart();
    group.awaitMaster(first, 5_000);
    writes.writeUntilAcknowledged(first);
  }

  @Test
  void aForcedFailoverWithoutAQuorumWarnsAndIsWritableWithANewReplica() {
    group.start();
    second.powerOff();
    first.powerOff();
    world.run(5_000);

    group.forceFailover();

    group.awaitMaster(third, 1_000);
    assertThat(group.events()).containsOnlyOnce("+failover-unsafe");
    writes.assertNoneIsAcknowledgedFor(3_000);

    first.restart(SimulatedDataServer.StartupData.EMPTY);
    second.restart(SimulatedDataServer.StartupData.EMPTY);
    group.awaitFullReplicaSet();
    writes.writeUntilAcknowledged(third);
    writes.assertAllAreOn(third);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSwitchoverKeepsEveryWrite(boolean isOtherReplicaDown) {
    group.start();
    if (isOtherReplicaDown) {
      second.powerOff();
      world.run(3_000);
    }
    writes.write(first);

    assertThat(group.switchOver(Optional.of(third))).isEqualTo(EngineReply.OK);

    group.awaitMaster(third, 3_000);
    writes.writeUntilAcknowledged(third);
    group.assertRecovers();
  }

  @Test
  void aSwitchoverWithoutAQuorumIsRefusedAndWritesGoOn() {
    LosslessGroup four = LosslessGroup.of(4).start();
    four.server(3).powerOff();
    four.server(4).powerOff();
    four.world.run(3_000);

    assertThat(four.switchOver(Optional.empty()))
        .isInstanceOfSatisfying(
            EngineReply.Refused.class,
            refused -> assertThat(refused.text()).contains("Too few servers"));

    four.writes.writeUntilAcknowledged(four.server(1));
    assertThat(four.events()).doesNotContain("+try-failover");
  }

  @Test
  void aSwitchoverChangesNothingIfServersAreSilentButNotYetDown() {
    LosslessGroup four = LosslessGroup.of(4).start();
    ServerState before = four.server(1).participant.state();
    four.server(3).pause();
    four.server(4).pause();

    assertThat(four.switchOver(Optional.of(four.server(2))))
        .isInstanceOfSatisfying(
            EngineReply.Refused.class,
            refused -> assertThat(refused.text()).contains("too few servers", "still accepts"));

    assertThat(four.server(1).participant.state()).isEqualTo(before);
    four.writes.writeUntilAcknowledged(four.server(1));
  }

  @Test
  void aSwitchoverThatLosesItsQuorumAfterThePromisesSaysThatWritesHaveStopped() {
    LosslessGroup four = LosslessGroup.of(4).start();
    List<EngineReply> replies = new ArrayList<>();
    Optional<Endpoint> target = Optional.of(four.server(2).address);
    four.world
        .supervisor(1)
        .ask(id -> new Event.Switchover(id, MASTER, target, 10_000), replies::add);
    four.world.runUntil("writes pause", four.server(1)::areWritesPaused, 5_000);
    four.server(3).pause();
    four.server(4).pause();

    four.world.runUntil("the switchover is answered", () -> !replies.isEmpty(), 20_000);

    assertThat(replies.get(0))
        .isInstanceOfSatisfying(
            EngineReply.Refused.class,
            refused -> assertThat(refused.text()).contains("confirms no write"));
    four.assertRecovers();
  }

  private void onlyAReplicaOfPriorityZeroHasTheLastWrite() {
    second.setPriority(0);
    group.start().writeWithout(first, third);
    assertThat(writes.missingOn(third)).isNotEmpty();
    first.kill();
  }

  @Test
  void theLastWriteIsFetchedFromAReplicaOfPriorityZero() {
    onlyAReplicaOfPriorityZeroHasTheLastWrite();

    group.awaitMaster(third, 3_000);

    writes.assertAllAreOn(third);
    assertThat(group.events()).containsOnlyOnce("+slave-catch-up");
    world.runUntil("the source replicates from it", second::isLinked, 3_000);
    group.assertRecovers();
  }

  @Test
  void noReplicaIsPromotedWhileTheLastWriteCannotBeFetched() {
    world.network.cut(second, third);
    onlyAReplicaOfPriorityZeroHasTheLastWrite();
    world.run(30_000);

    assertThat(third.promotions).isZero();
    assertThat(group.events()).contains("+slave-catch-up", "-failover-abort-unsafe");

    world.network.restore(second, third);
    group.awaitMaster(third, 60_000);
    group.assertRecovers();
  }

  @Test
  void anotherReplicaFetchesWhenTheBestOneCannot() {
    LosslessGroup four = LosslessGroup.of(4);
    four.server(2).setPriority(0);
    four.server(3).setPriority(1);
    four.start().writeWithout(four.server(1), four.server(3), four.server(4));
    four.world.network.cut(four.server(2), four.server(3));

    four.server(1).kill();

    four.awaitMaster(four.server(4), 5_000);
    four.assertRecovers();
  }

  @Test
  void aForcedFailoverThatCannotFetchTheLastWriteWarns() {
    world.network.cut(second, third);
    onlyAReplicaOfPriorityZeroHasTheLastWrite();

    group.forceFailover();

    group.awaitMaster(third, 15_000);
    assertThat(group.events()).contains("+slave-catch-up", "+failover-unsafe");
  }

  /** The other supervisors start view changes of their own meanwhile. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlowFetchOutlastsCompetingLeaders(boolean isForced) {
    third.fetchMillis = 6_000;
    onlyAReplicaOfPriorityZeroHasTheLastWrite();
    if (isForced) {
      group.forceFailover();
    }

    group.awaitMaster(third, 15_000);

    assertThat(group.events()).filteredOn("+elected-leader"::equals).hasSizeGreaterThan(1);
    group.assertRecovers();
  }

  @Test
  void withStockReplicasOneIsNotEnoughWhileTheOtherMayHaveMore() {
    LosslessGroup stock = new LosslessGroup(SimulationRun.of(7, 3, 0, SETTINGS));
    SimulatedDataServer away = stock.addServer();
    SimulatedDataServer left = stock.addServer();
    stock.world.runUntil(
        "all supervisors know the group", stock.world::isDiscoveryComplete, 15_000);
    stock.world.run(3_000);
    stock.world.isolate(away);
    stock.server(1).powerOff();
    stock.world.run(20_000);

    assertThat(left.promotions).isZero();
    assertThat(stock.events()).contains("-failover-abort-unsafe");

    stock.world.network.heal();
    stock.world.runUntil("a promotion", () -> away.isMaster() || left.isMaster(), 60_000);
  }
}
