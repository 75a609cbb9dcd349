package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Removal;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Draws what an operator does to a lossless group of stock servers, beside its {@link StockFaults}:
 * conversions, removals, resets, other values of k, and replicas that do not belong in the set.
 */
final class StockOperator {

  static final List<Endpoint> DEAD =
      List.of(new Endpoint("10.0.8.1", 6379), new Endpoint("10.0.8.2", 6379));
  static final Endpoint UNREACHABLE = new Endpoint("10.0.8.3", 6379);

  /** By then, every fault has ended. */
  private static final long AFTERMATH_MILLIS = 8_000;

  private final SimulationRun world;
  private final SplittableRandom random;
  private final boolean isActive;

  /** Whether this server may lose data now, within the guarantee. */
  private final Predicate<SimulatedDataServer> mayLoseData;

  /**
   * Whether the group can keep a server out of its set. A client's own WAIT counts every replica,
   * and supervisors that have lost their state await every server that they know.
   */
  private final boolean keepsSet;

  StockOperator(SimulationRun world, Predicate<SimulatedDataServer> mayLoseData) {
    this.mayLoseData = mayLoseData;
    this.world = world;
    this.random = world.newRandom();
    this.isActive = random.nextBoolean();
    this.keepsSet = world.data(1).barrier.isPresent() && world.seed % 4 != 0;
  }

  /**
   * The steps that need a calm group: the promise does not hold at a lower level, nor before the
   * supervisors have seen a shared address.
   */
  void prepare() {
    if (!isActive || !world.allHosts().stream().allMatch(SimulatedHost::isRunning)) {
      return;
    }
    switch (random.nextInt(keepsSet ? 6 : 2)) {
      case 0 -> convert(List.of());
      case 2 -> convert(DEAD);
      case 3 -> {
        world.journal.note(world.data(2), "gets a twin");
        world.data(1).replication().attachForeign(world.data(2).address);
        world.run(8_000);
      }
      default -> {}
    }
  }

  /** Lowers the level, and raises it again when these addresses are known too. */
  void convert(List<Endpoint> dead) {
    set("write-safety", "guarded");
    world.run(1_000);
    dead.forEach(world.data(1).replication()::attachForeign);
    world.run(1_500);
    world.data(1).replication().detachForeign();
    world.run(3_000);
    set("write-safety", "lossless");
    world.runUntil("the master has its guard", world.data(1)::isSynchronous, 5_000);
    world.run(dead.isEmpty() ? 1_000 + random.nextInt(1_000) : 3_000);
  }

  void drawUntil(long end) {
    if (isActive) {
      for (long at = random.nextInt(8_000);
          at < end - world.scheduler.now();
          at += random.nextInt(8_000)) {
        world.scheduler.in(at, this::next);
      }
      world.scheduler.in(end - world.scheduler.now() + AFTERMATH_MILLIS, this::tidyUp);
    }
  }

  private void next() {
    SimulatedDataServer server = any(world.servers());
    switch (random.nextInt(keepsSet ? 7 : 4)) {
      case 0 -> world.supervisors().forEach(this::sometimesReset);
      case 1 -> raiseConfirmations();
      case 2 -> chain(server, any(world.servers()));
      case 3 -> set("min-replicas-to-write", "1");
      case 4 -> master().ifPresent(master -> master.replication().attachForeign(UNREACHABLE));
      default -> remove(server);
    }
  }

  private void sometimesReset(SimulatedSupervisor supervisor) {
    if (random.nextBoolean()) {
      ask(supervisor, "RESET", id -> new Event.Reset(id, List.of(MASTER)));
    }
  }

  private void raiseConfirmations() {
    set("min-replicas-to-write", "2");
    world.scheduler.in(random.nextInt(8_000), () -> set("min-replicas-to-write", "1"));
  }

  private void chain(SimulatedDataServer replica, SimulatedDataServer source) {
    if (replica != source
        && replica.isRunning()
        && replica.isLinked()
        && source.isLinked()
        && replica.follows().equals(source.follows())
        && mayLoseData.test(replica)) {
      world.journal.note(replica, "is chained to " + source);
      replica.replicaOf(Optional.of(source.address));
    }
  }

  /** The server only seems dead, and reattaches when its link returns. */
  private void remove(SimulatedDataServer server) {
    if (server.isMaster()) {
      return;
    }
    world.journal.note(server, "is isolated, to be removed");
    world.isolate(server);
    world.scheduler.in(
        2_000 + random.nextInt(6_000),
        () -> world.allHosts().forEach(host -> world.network.restore(server, host)));
    String address = server.address.toString();
    world.scheduler.in(
        random.nextInt(2_000),
        () ->
            ask(
                any(world.supervisors()),
                "REMOVE-REPLICA " + address,
                id ->
                    new Event.RemoveNode(
                        id, MASTER, Removal.Kind.REPLICA, address, world.scheduler.now())));
  }

  /** Restores k, and attaches the removed servers again, as the manual describes. */
  private void tidyUp() {
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      if (saved(supervisor).settings().enforcedGuard().syncReplicas() != 1) {
        set("min-replicas-to-write", "1");
      }
    }
    master()
        .ifPresent(master ->
            world.servers().stream()
                .filter(server -> server != master && server.isRunning() && isForgotten(server))
                .forEach(server -> server.replicaOf(Optional.of(master.address))));
    world.scheduler.in(3_000, this::tidyUp);
  }

  private boolean isForgotten(SimulatedDataServer server) {
    return world.supervisors().stream()
        .noneMatch(s -> saved(s).replicas().contains(server.address));
  }

  private static DurableState.Primary saved(SimulatedSupervisor supervisor) {
    return supervisor.disk().primaries().getFirst();
  }

  private Optional<SimulatedDataServer> master() {
    return world.servers().stream()
        .filter(server -> server.isRunning() && server.isMaster() && world.allAgreeOn(server))
        .findFirst();
  }

  /** As {@code sentinel set --all} does, which skips the supervisors that are down. */
  private void set(String option, String value) {
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      ask(
          supervisor,
          "SET " + option + " " + value,
          id -> new Event.Set(id, MASTER, List.of(option, value)));
    }
  }

  private void ask(SimulatedSupervisor supervisor, String what, LongFunction<Event> command) {
    if (supervisor.isRunning()) {
      world.journal.note(supervisor, "gets " + what);
      supervisor.ask(command, reply -> world.journal.note(supervisor, "answers " + reply));
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
