package io.sentinelha.core.sim;

import static io.sentinelha.core.engine.MemoryUse.NO_EVICTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.testkit.Computes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No promotion evicts keys that the group keeps. */
@Computes
final class PromotionMemoryTest {

  private static final int KEYS = 200;
  private static final int SMALL = 50;
  private static final int LARGE = 10_000;

  enum Kind {
    ASYNCHRONOUS,
    LOSSLESS_BUNDLED,
    LOSSLESS_REDIS
  }

  private final Set<SimulatedDataServer> evicting = new HashSet<>();
  private LosslessGroup group = LosslessGroup.of(3);
  private SimulationRun world = group.world;

  /** Starts a master with room for the data, and two replicas with these limits. */
  private void start(Kind kind, int second, int third) {
    group =
        switch (kind) {
          case ASYNCHRONOUS -> asynchronous();
          case LOSSLESS_BUNDLED -> LosslessGroup.of(3).start();
          case LOSSLESS_REDIS -> LosslessGroup.ofStockServers();
        };
    world = group.world;
    watchEvictions(world);
    server(1).addExpiringKeys(KEYS);
    server(1).memory.evictAbove(LARGE);
    server(2).memory.evictAbove(second);
    server(3).memory.evictAbove(third);
    server(2).setPriority(1);
    world.run(11_000);
  }

  private void watchEvictions(SimulationRun run) {
    run.observe(
        new SimulationObserver() {
          @Override
          public void evicts(SimulatedDataServer server) {
            evicting.add(server);
          }
        });
  }

  private static LosslessGroup asynchronous() {
    PrimarySettings settings = LosslessGroup.SETTINGS.withWriteSafety(WriteSafety.NONE);
    LosslessGroup group = new LosslessGroup(SimulationRun.of(7, 3, 2, settings));
    group.world.servers().forEach(server -> server.setGuard(settings.enforcedGuard()));
    group.world.runUntil("all know the group", group.world::isDiscoveryComplete, 15_000);
    return group;
  }

  private SimulatedDataServer server(int n) {
    return group.server(n);
  }

  private void awaitMaster(int n) {
    world.runUntil(
        server(n) + " is the master",
        () -> server(n).isMaster() && world.allAgreeOn(server(n)),
        60_000);
  }

  @AfterEach
  void nothingWasEvicted() {
    world.run(1_100);
    assertThat(evicting).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aReplicaThatFitsOutranksABetterPriority(Kind kind) {
    start(kind, SMALL, LARGE);
    server(1).kill();

    awaitMaster(3);
    assertThat(group.events()).doesNotContain("+eviction-suspended");
  }

  @ParameterizedTest
  @EnumSource
  void ifNoneFitsTheMasterRefusesWritesUntilItsLimitIsRaised(Kind kind) {
    start(kind, SMALL, SMALL);
    server(1).kill();
    awaitMaster(2);
    world.run(30_000);

    assertThat(group.events()).containsOnlyOnce("+eviction-suspended");
    assertThat(server(2).memory.evicts()).isFalse();

    server(2).memory.setMaxKeys(LARGE);
    group.awaitEvent("-eviction-suspended");
    group.writes.writeUntilAcknowledged(server(2));
    world.run(100);
    assertThat(server(2).memory.evicts()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aServerThatFitsTakesOverWhenItReturns(Kind kind) {
    start(kind, SMALL, SMALL);
    server(1).kill();
    awaitMaster(2);
    world.run(30_000);
    server(1).restart();

    awaitMaster(1);
    world.run(30_000);
    assertThat(group.events()).containsOnlyOnce("+switchover");
    assertThat(world.servers()).allMatch(server -> server.memory.evicts());
  }

  @ParameterizedTest
  @EnumSource
  void aSmallReplicaWithMoreDataPassesItOnAndKeepsItsPolicy(Kind kind) {
    start(kind, SMALL, LARGE);
    group.writeWithout(server(1), server(3));
    world.run(100);
    server(1).kill();

    awaitMaster(3);
    world.run(30_000);
    group.writes.assertAllAreOn(server(3));
    assertThat(server(3).isMaster()).isTrue();
    assertThat(world.servers()).allMatch(server -> server.memory.evicts());
  }

  @Test
  void aSmallReplicaThatWouldRefuseWritesIsPassedOverToo() {
    start(Kind.ASYNCHRONOUS, SMALL, LARGE);
    server(2).memory.setPolicy(NO_EVICTION);
    server(1).kill();

    awaitMaster(3);
    assertThat(server(2).promotions).isZero();
  }

  @Test
  void aStandbysSmallHeadHandsOverToAReplicaThatFits() {
    TwoSites sites = new TwoSites(new SimulationRun(1), false).start();
    SimulatedDataServer head = sites.standby.master();
    sites.source.master().addExpiringKeys(KEYS);
    head.memory.evictAbove(SMALL);
    watchEvictions(sites.world);
    sites.world.run(11_000);
    sites.source.servers().forEach(SimulatedHost::kill);
    sites.promote();

    sites.await("the switchover", () -> !head.isMaster() && head.memory.evicts());
    assertThat(sites.standby.master().isOutOfMemory()).isFalse();
  }

  @Test
  void noFailbackGoesToANodeThatLacksMemory() {
    start(Kind.ASYNCHRONOUS, SMALL, LARGE);
    List<String> options =
        List.of("failback-node", server(2).address.toString(), "failback-after", "10000");
    world
        .supervisors()
        .forEach(s ->
            s.ask(
                id -> new Event.Set(id, SimulationRun.MASTER, options),
                reply -> assertThat(reply).isEqualTo(EngineReply.OK)));
    world.run(30_000);
    assertThat(group.events()).doesNotContain("+switchover");

    server(2).memory.setMaxKeys(LARGE);
    awaitMaster(2);
  }

  @Test
  void theNextFailoverEvictsNothingEither() {
    start(Kind.ASYNCHRONOUS, SMALL, SMALL);
    server(1).kill();
    awaitMaster(2);
    world.run(30_000);
    server(2).kill();

    awaitMaster(3);
    assertThat(server(3).memory.evicts()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void aFullCacheFailsOverAndKeepsItsPolicy(Kind kind) {
    start(kind, LARGE, LARGE);
    world.servers().forEach(server -> server.memory.setMaxKeys(server.data().keys() + 8));
    world.run(11_000);
    server(1).kill();

    awaitMaster(2);
    assertThat(server(2).memory.evicts()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aFormerMasterGetsItsPolicyBack(Kind kind) {
    start(kind, SMALL, LARGE);
    assertThat(group.switchOver(Optional.of(server(2)))).isEqualTo(EngineReply.OK);
    world.run(30_000);
    assertThat(server(2).isMaster()).isTrue();
    assertThat(server(2).memory.evicts()).isFalse();

    assertThat(group.switchOver(Optional.of(server(1)))).isEqualTo(EngineReply.OK);
    world.run(15_000);
    assertThat(world.servers()).allMatch(server -> server.memory.evicts());
  }

  @Test
  void anOperatorsPolicyStays() {
    start(Kind.ASYNCHRONOUS, SMALL, SMALL);
    server(1).kill();
    awaitMaster(2);
    server(2).memory.evictAbove(LARGE);
    world.run(11_000);
    server(2).memory.setPolicy(NO_EVICTION);
    world.run(11_000);

    assertThat(server(2).memory.evicts()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void aReplicaThatDeniesConfigWaitsForMoreMemory(Kind kind) {
    start(kind, SMALL, SMALL);
    List<SimulatedDataServer> replicas = List.of(server(2), server(3));
    replicas.forEach(replica -> replica.memory.refusesConfig = true);
    server(1).kill();
    world.run(30_000);
    assertThat(replicas).noneMatch(SimulatedDataServer::isMaster);

    server(3).memory.setMaxKeys(LARGE);
    awaitMaster(3);
  }

  @Test
  void theSourceOfACopyEvictsNothing() {
    start(Kind.LOSSLESS_REDIS, SMALL, LARGE);
    server(2).setPriority(0);
    world.run(11_000);
    group.writeWithout(server(1), server(3));
    server(1).kill();
    server(1).restart(SimulatedDataServer.StartupData.OLD);

    group.assertRecovers();
    world.run(15_000);
    assertThat(group.events()).contains("+slave-copies");
    assertThat(server(2).memory.evicts()).isTrue();
  }
}
