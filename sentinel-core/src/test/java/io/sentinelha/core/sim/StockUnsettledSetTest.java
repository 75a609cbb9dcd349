package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.quorum.stock.ReplicaSetRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Changes of the replica set whose last step cannot be taken. */
final class StockUnsettledSetTest {

  private static LosslessGroup start(int replicas, boolean refusesClientList) {
    SimulationRun world =
        SimulationRun.of(7, 3, replicas, LosslessGroup.SETTINGS.withDownAfterMillis(5_000));
    LosslessGroup group = new LosslessGroup(world);
    for (SimulatedDataServer server : world.servers()) {
      LosslessGroup.makeStock(server);
      server.barrier = Optional.of(new SimulatedBarrier(world, server));
      server.refusesClientList = refusesClientList;
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(group.server(1));
    world.run(3_000);
    group.forgetEvents();
    return group;
  }

  @Test
  void aPairDoesNotWaitForTheReplicaThatWasRemoved() {
    LosslessGroup group = start(1, false);
    SimulationRun world = group.world;
    SimulatedDataServer master = group.server(1);
    SimulatedDataServer dead = group.server(2);
    dead.kill();
    master.replication().forgetLinked(dead);
    world.run(20_000);
    String address = dead.address.toString();
    world
        .supervisor(1)
        .ask(id -> new Event.RemoveNode(id, MASTER, Removal.Kind.REPLICA, address, 1), _ -> {});
    world.run(5_000);
    world.configureReplication(600_000, 1, 1_000);
    SimulatedDataServer added = group.addServer();
    LosslessGroup.makeStock(added);
    added.fetchMillis = 120_000;
    world.run(20_000);

    master.kill();
    master.restart();

    world.runUntil("the master has its role again", master::isMaster, 20_000);
    group.writes.assertAllAreOn(master);
  }

  @Test
  void aRefusalToCloseConnectionsCausesNoSeriesOfElections() {
    LosslessGroup group = start(4, true);

    List<String> setting = List.of("min-replicas-to-write", "2");
    for (SimulatedSupervisor supervisor : group.world.supervisors()) {
      supervisor.ask(id -> new Event.Set(id, MASTER, setting), _ -> {});
    }
    group.world.run(120_000);

    // Each supervisor learns of the refusal as a leader.
    assertThat(group.events()).filteredOn("+elected-leader"::equals).hasSizeBetween(1, 3);
  }

  @Test
  void theFirstSetCountsOnAHigherKOnlyOnceItIsSettled() {
    SimulationRun world =
        SimulationRun.of(7, 3, 2, LosslessGroup.SETTINGS.withWriteSafety(WriteSafety.GUARDED));
    LosslessGroup _ = new LosslessGroup(world);
    world.servers().forEach(LosslessGroup::makeStock);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    List<String> settings = List.of("write-safety", "lossless", "min-replicas-to-write", "2");

    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.ask(id -> new Event.Set(id, MASTER, settings), _ -> {});
    }

    Supplier<Optional<ReplicaSetRecord>> saved =
        () -> world.supervisor(1).master(MASTER).stock().flatMap(s -> s.memory().replicaSet());
    world.runUntil("a set is saved", () -> saved.get().isPresent(), 15_000);
    assertThat(saved.get().orElseThrow().deciding().confirmations()).isEqualTo(1);
    world.runUntil("it is settled", () -> saved.get().orElseThrow().isSettled(), 15_000);
    assertThat(saved.get().orElseThrow().deciding().confirmations()).isEqualTo(2);
  }
}
