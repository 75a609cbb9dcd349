package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Draws faults for a lossless group of stock servers. They stay within its guarantee: a server
 * loses data only while all others have recovered theirs.
 */
final class StockFaults {

  private final SimulationRun world;
  private final SplittableRandom random;
  private final AcknowledgedWrites writes;
  private final StockErrorFaults errors;

  /** The servers that have crashed, and do not have every acknowledged write again yet. */
  private final List<SimulatedDataServer> recovering = new ArrayList<>();

  private boolean hasLostData;

  /** Whether supervisors lose their state in this run. Servers then restart only one at a time. */
  private final boolean losesState;

  /** Whether faults follow the steps of leaders closely in this run, and end sooner. */
  private final boolean hasBursts;

  StockFaults(SimulationRun world, AcknowledgedWrites writes) {
    this.world = world;
    this.random = world.newRandom();
    this.writes = writes;
    this.errors = new StockErrorFaults(world);
    this.losesState = losesState(world.seed);
    this.hasBursts = world.seed % 7 == 2;
  }

  static boolean losesState(long seed) {
    return seed % 4 == 0;
  }

  /** Begins one fault, which ends within 8 s. */
  void next() {
    forgetRecovered();
    switch (random.nextInt(19)) {
      case 0, 1, 2 -> crash(server());
      case 3, 11 -> {
        if (losesState) {
          loseState();
        } else {
          crashWithDisks();
        }
      }
      case 4 -> cut(server(), world.servers());
      case 5 -> cut(server(), world.supervisors());
      case 6 -> cut(any(world.allHosts()), world.allHosts());
      case 7 -> delayStream(any(world.servers()));
      case 8 -> crashSupervisor(any(world.supervisors()));
      case 9 -> freeze(any(world.allHosts()));
      case 10 -> loseOnlyReplica();
      case 12 -> world.supervisors().forEach(this::crashSupervisor);
      case 13 -> any(world.servers()).aof.rewrite(world.scheduler.now());
      case 14 -> flushTestData();
      case 15 -> StockErrorFaults.failEverywhere(master());
      case 16 -> skipCommand(any(world.servers()));
      case 17 -> errors.resetStats();
      default -> switchOver(any(world.supervisors()));
    }
  }

  private void forgetRecovered() {
    recovering.removeIf(s ->
        s.isAlive()
            && (s.isLinked() || s.replication().goodReplicas(1_000) > 0)
            && !s.data().hasGap()
            && writes.missingOn(s).isEmpty());
    hasLostData &= !recovering.isEmpty();
  }

  /** Counts the server as one that loses data, unless another has yet to recover. */
  boolean allowLoss(SimulatedDataServer server) {
    forgetRecovered();
    boolean isAllowed = recovering.stream().allMatch(server::equals);
    if (isAllowed) {
      recovering.add(server);
      hasLostData = true;
    }
    return isAllowed;
  }

  private void crash(SimulatedDataServer server) {
    if (server.isAlive()
        && !server.data().hasGap()
        && recovering.stream().allMatch(server::equals)) {
      boolean mayBeOld = !server.syncsEveryWrite && random.nextBoolean();
      StartupData with =
          mayBeOld ? StartupData.OLD : any(List.of(StartupData.DATA, StartupData.EMPTY));
      hasLostData |= with != StartupData.DATA;
      restart(server, with);
    }
  }

  /** With appendfsync always, any number of servers may restart with their disks. */
  private void crashWithDisks() {
    sometimesFlush(master());
    for (SimulatedDataServer server : world.servers()) {
      if (server.syncsEveryWrite && !hasLostData && server.isAlive() && random.nextInt(4) > 0) {
        restart(server, StartupData.DATA);
      }
    }
  }

  /**
   * The only replica that confirms writes restarts, and the master vanishes before it has caught
   * up.
   */
  private void loseOnlyReplica() {
    SimulatedDataServer master = master();
    SimulatedDataServer replica = any(world.servers());
    world.servers().stream().filter(s -> s != replica).forEach(s -> cut(master, s, 8_000));
    world.scheduler.in(
        1_000,
        () -> {
          delayStream(replica);
          crash(replica);
        });
    world.scheduler.in(
        2_000 + random.nextInt(2_000),
        () -> world.allHosts().forEach(host -> cut(master, host, 4_000)));
    world.scheduler.in(5_000, () -> sometimesFlush(master));
  }

  /** Many keys come and go, while a server or the supervisors may be away. */
  private void flushTestData() {
    SimulatedDataServer master = master();
    if (master.isMaster() && master.isRunning()) {
      master.addKeys(300);
    }
    world.scheduler.in(200, () -> crash(any(world.servers())));
    world.scheduler.in(200 + random.nextInt(300), () -> flush(master));
    if (random.nextBoolean()) {
      world.scheduler.in(500, () -> world.supervisors().forEach(this::crashSupervisor));
    }
  }

  private void sometimesFlush(SimulatedDataServer master) {
    if (random.nextInt(4) == 0) {
      flush(master);
    }
  }

  private void flush(SimulatedDataServer master) {
    if (master.isMaster() && master.isRunning()) {
      world.journal.note(master, "deletes all keys");
      master.append(Dataset.FLUSH);
      master.stats.saved(master.data());
    }
  }

  /** A skipped command is a loss of data, and only the supervisors' state may show it later. */
  private void skipCommand(SimulatedDataServer replica) {
    if (recovering.isEmpty()
        && !losesState
        && errors.skipCommand(replica, with -> restartIfAlive(replica, with))) {
      recovering.add(replica);
      hasLostData = true;
    }
  }

  private void restartIfAlive(SimulatedDataServer server, StartupData with) {
    if (server.isAlive()) {
      restart(server, with);
    }
  }

  private void restart(SimulatedDataServer server, StartupData with) {
    recovering.add(server);
    stop(server);
    world.scheduler.in(duration(), () -> server.restart(with));
  }

  private void crashSupervisor(SimulatedSupervisor supervisor) {
    if (supervisor.isAlive()) {
      stop(supervisor);
      world.scheduler.in(duration(), supervisor::restart);
    }
  }

  /** The first supervisor keeps its state, but may be out of reach, or have missed a failover. */
  private void loseState() {
    List<Endpoint> listed = world.servers().stream().skip(1).map(s -> s.address).toList();
    for (SimulatedSupervisor supervisor : List.of(world.supervisor(2), world.supervisor(3))) {
      if (supervisor.isAlive() && random.nextInt(4) > 0) {
        stop(supervisor);
        world.scheduler.in(
            duration(),
            () -> supervisor.restartOnNewDisk(random.nextBoolean() ? listed : List.of()));
      }
    }
    if (random.nextBoolean()) {
      crashSupervisor(world.supervisor(1));
    }
  }

  /**
   * A server joins while a supervisor is down, which returns when the master is out of its reach.
   */
  void addServerUnseen(Runnable startServer) {
    SimulatedSupervisor absent = any(world.supervisors());
    stop(absent);
    startServer.run();
    world.runUntil("the others know the new server", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    cut(absent, master(), 8_000);
    world.scheduler.in(duration(), absent::restart);
    cut(master(), world.servers().subList(0, 3));
  }

  private void stop(SimulatedHost host) {
    if (random.nextBoolean()) {
      host.kill();
    } else {
      host.powerOff();
    }
  }

  private void cut(SimulatedHost host, List<? extends SimulatedHost> others) {
    long millis = duration();
    others.stream()
        .filter(other -> random.nextInt(4) > 0)
        .forEach(other -> cut(host, other, millis));
  }

  private void cut(SimulatedHost one, SimulatedHost other, long millis) {
    if (!one.equals(other)) {
      world.journal.note(one, "is cut from " + other + " for " + millis + " ms");
      world.network.cut(one, other);
      world.scheduler.in(millis, () -> world.network.restore(one, other));
    }
  }

  private void delayStream(SimulatedDataServer server) {
    world.journal.note(server, "lags");
    server.streamDelayMillis = 100L + random.nextInt(5_000);
    world.scheduler.in(5_000, () -> server.streamDelayMillis = 0);
  }

  private void freeze(SimulatedHost host) {
    host.pause();
    world.scheduler.in(duration(), host::resume);
  }

  private void switchOver(SimulatedSupervisor by) {
    if (by.isRunning()) {
      by.ask(
          id -> new Event.Switchover(id, SimulationRun.MASTER, Optional.empty(), 5_000),
          reply -> {});
    }
  }

  /** Sometimes partitions a leader at one of its steps, which a random moment would rarely hit. */
  void interrupt(SimulatedSentinel leader) {
    if (random.nextInt(world.seed % 5 == 0 ? 2 : 8) == 0) {
      world.scheduler.in(random.nextInt(30), () -> cut(leader, world.allHosts()));
    }
    if (hasBursts && random.nextInt(3) == 0) {
      world.scheduler.in(random.nextInt(random.nextBoolean() ? 100 : 1_500), this::strike);
    }
  }

  /** A second fault, while the supervisors' views of the group still differ. */
  private void strike() {
    forgetRecovered();
    switch (random.nextInt(5)) {
      case 0, 1 -> crash(server());
      case 2 -> cut(any(world.supervisors()), world.servers());
      case 3 -> cut(server(), world.servers());
      default -> switchOver(any(world.supervisors()));
    }
  }

  private long duration() {
    return 1L + random.nextInt(random.nextInt(3) == 0 ? 200 : hasBursts ? 3_000 : 7_000);
  }

  private SimulatedDataServer server() {
    return random.nextBoolean() ? master() : any(world.servers());
  }

  private SimulatedDataServer master() {
    return world.servers().stream()
        .filter(SimulatedDataServer::isMaster)
        .max(Comparator.comparingLong(SimulatedDataServer::promotedAt))
        .orElse(world.data(1));
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
