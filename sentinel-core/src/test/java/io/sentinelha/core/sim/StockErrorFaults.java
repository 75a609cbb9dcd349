package io.sentinelha.core.sim;

import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Draws commands that fail on stock servers, and what operators then do. */
final class StockErrorFaults {

  private static final long POLL_MILLIS = 200;

  private final SimulationRun world;
  private final SplittableRandom random;

  StockErrorFaults(SimulationRun world) {
    this.world = world;
    this.random = world.newRandom();
  }

  /** A module replicates a command that has failed, and it fails on the replicas too. */
  static void failEverywhere(SimulatedDataServer master) {
    if (master.isMaster() && master.isRunning() && !master.stats.moduleVersion.isEmpty()) {
      master.world.journal.note(master, "replicates a command that has failed");
      master.stats.moduleCommandFailed(false);
      master.stats.failureLogged();
      master.world.servers().stream()
          .filter(s -> s.isRunning() && s.isLinked() && s.data().sharesIdWith(master.data()))
          .filter(replica -> !master.world.network.isCut(master, replica))
          .forEach(replica -> {
            replica.stats.moduleCommandFailed(true);
            replica.stats.failureLogged();
          });
    }
  }

  /** A gap is left out: see {@link #onceNoticed}. */
  void resetStats() {
    for (SimulatedDataServer server : world.servers()) {
      if (!server.data().hasGap() && random.nextBoolean()) {
        resetStats(server);
      }
    }
  }

  private void resetStats(SimulatedDataServer server) {
    world.journal.note(server, "resets its statistics");
    server.stats.reset();
  }

  /**
   * The replica has failed to apply a write that all servers have. An operator may hide that, by a
   * reset or a restart, and at last restarts it without its files.
   *
   * @return whether there was such a write
   */
  boolean skipCommand(SimulatedDataServer replica, Consumer<StartupData> restart) {
    List<Dataset> others =
        world.servers().stream().filter(s -> s != replica).map(SimulatedDataServer::data).toList();
    if (!replica.isRunning()
        || !replica.isLinked()
        || !replica.data().skipLast(write -> others.stream().allMatch(d -> d.contains(write)))) {
      return false;
    }
    world.journal.note(replica, "skips a command");
    replica.stats.commandSkipped();
    onceNoticed(replica, () -> hideAndRepair(replica, restart));
    return true;
  }

  private void hideAndRepair(SimulatedDataServer replica, Consumer<StartupData> restart) {
    switch (random.nextInt(4)) {
      case 0, 1 -> resetStats(replica);
      case 2 -> restart.accept(StartupData.DATA);
      default -> {}
    }
    world.scheduler.in(
        8_000 + random.nextInt(8_000),
        () -> {
          if (replica.data().hasGap()) {
            restart.accept(StartupData.EMPTY);
          }
        });
  }

  /** A counter that is reset before a majority of the supervisors has read it leaves no trace. */
  private void onceNoticed(SimulatedDataServer replica, Runnable then) {
    boolean wasNoticed = isNoticed(replica);
    world.scheduler.in(
        POLL_MILLIS,
        () -> {
          if (wasNoticed && isNoticed(replica)) {
            then.run();
          } else if (replica.data().hasGap()) {
            onceNoticed(replica, then);
          }
        });
  }

  private boolean isNoticed(SimulatedDataServer replica) {
    long count = replica.stats.unexpectedErrors();
    long noticing =
        world.supervisors().stream()
            .filter(SimulatedHost::isRunning)
            .flatMap(supervisor -> supervisor.lastInfoOf(replica).stream())
            .filter(info -> info.keyStats().unexpectedErrors() == count)
            .count();
    return 2 * noticing > world.supervisors().size();
  }
}
