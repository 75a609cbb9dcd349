package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.sim.redis.RedisSentinel;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A lossless group in which a redis-sentinel is needed for the majority. */
final class StockMixedPeersTest {

  private final SimulationRun world = new SimulationRun(7);
  private final LosslessGroup group;
  private final RedisSentinel peer;

  StockMixedPeersTest() {
    world.addGroup(MASTER, 2);
    group = new LosslessGroup(world);
    world.servers().forEach(LosslessGroup::makeStock);
    SimulatedSupervisor supervisor = world.addSupervisor(LosslessGroup.SETTINGS.withQuorum(1));
    DurableState.Primary watched =
        new DurableState.Primary(
            MASTER,
            world.data(1).address,
            Epoch.ZERO,
            Epoch.ZERO,
            LosslessGroup.SETTINGS.withDownAfterMillis(60_000), // So it never leads.
            List.of(),
            List.of());
    DurableState state =
        new DurableState(
            "f".repeat(40), Epoch.ZERO, DurableState.Identity.DEFAULT, List.of(watched));
    peer = new RedisSentinel(world, "r1", world.nextMemberAddress(), state, world.newRandom());
    world.begin(supervisor);
    world.begin(peer);
    world.runUntil("both know the group", world::isDiscoveryComplete, 30_000);
    group.writes.writeUntilAcknowledged(world.data(1));
    world.run(3_000);
    group.forgetEvents();
  }

  @Test
  void itDoesNotVouchForTheMaster() {
    assertThat(group.stock().isMasterCertain()).isFalse();
  }

  @Test
  void itCommitsAFailoverByItsAnswers() {
    world.data(1).kill();
    SimulatedDataServer promoted = awaitPromotion();

    group.writes.writeUntilAcknowledged(promoted);
    group.writes.assertAllAreOn(promoted);
  }

  @Test
  void anOpenConnectionToItCommitsNothing() {
    world.data(1).kill();
    group.awaitEvent("+selected-slave");
    peer.pause();
    awaitPromotion();

    group.writes.assertNoneIsAcknowledgedFor(3_000);
  }

  private SimulatedDataServer awaitPromotion() {
    world.runUntil(
        "a replica is promoted",
        () -> world.data(2).isMaster() || world.data(3).isMaster(),
        10_000);
    return world.data(world.data(2).isMaster() ? 2 : 3);
  }
}
