package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.sim.run.Simulation;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.health.HealthChecks;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One seed of {@code bin/sim --forecast}: a group at a drawn level loses some servers and
 * supervisors. Each supervisor then says what would happen if the master failed, and the master
 * fails.
 */
public final class ForecastRun {
  static final String ONE_ANSWER = "status and what-if agree";
  static final String COMES_TRUE = "the forecast comes true";

  private static final String MASTER = SimulationRun.MASTER;

  /** Far longer than a failover, and shorter than a wait for the master. */
  private static final long FUTURE_MILLIS = 15_000;

  /** The two answers that a forecast has for the next failure. */
  private record Answer(boolean promotes, boolean isWritable) {}

  private final SimulationRun world;
  private final SplittableRandom random;
  private final AcknowledgedWrites writes;
  private final WriteSafety level;

  private ForecastRun(long seed, boolean writesLines) {
    SplittableRandom shape = new SplittableRandom(seed);
    level =
        List.of(WriteSafety.UNSET, WriteSafety.GUARDED, WriteSafety.LOSSLESS, WriteSafety.LOSSLESS)
            .get(shape.nextInt(4));
    PrimarySettings settings =
        LosslessGroup.SETTINGS.withWriteSafety(level).withMaxFailoverDelayMillis(60_000);
    world = SimulationRun.of(seed, shape.nextInt(4) == 0 ? 5 : 3, 2 + shape.nextInt(2), settings);
    if (writesLines) {
      world.journal.writeLines();
    }
    random = world.newRandom();
    writes = new AcknowledgedWrites(world);
    world.configureReplication(3_000, 300, 1_000);
    boolean isBundled = shape.nextBoolean();
    for (SimulatedDataServer server : world.servers()) {
      if (level == WriteSafety.LOSSLESS && isBundled) {
        server.setGuard(settings.enforcedGuard());
      } else if (level == WriteSafety.LOSSLESS) {
        LosslessGroup.makeStock(server);
        server.barrier = Optional.of(new SimulatedBarrier(world, server));
      }
    }
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    System.exit(
        Simulation.run(
            List.of(args),
            ForecastRun::of,
            seed -> new ForecastRun(seed, true).run(),
            System.out,
            System.err));
  }

  static RunOutcome of(long seed) {
    return new ForecastRun(seed, false).run();
  }

  private RunOutcome run() {
    return RunOutcome.ofScript(
        world,
        writes::count,
        () -> {
          world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 20_000);
          world.run(3_000);
          drawState();
          compare();
        });
  }

  private void drawState() {
    List<SimulatedDataServer> replicas = world.servers().stream().skip(1).toList();
    for (int faults = random.nextInt(4); faults > 0; faults--) {
      SimulatedDataServer replica = replicas.get(random.nextInt(replicas.size()));
      SimulatedSupervisor peer =
          world.supervisor(2 + random.nextInt(world.supervisors().size() - 1));
      switch (random.nextInt(8)) {
        case 0, 1 -> replica.kill();
        case 2 -> remove(replica);
        case 3 -> world.allHosts().forEach(other -> world.network.cut(replica, other));
        case 4 -> replica.setPriority(0);
        case 5 -> peer.kill();
        case 6 -> world.allHosts().forEach(other -> world.network.cut(peer, other));
        default -> restart(world.supervisor(1));
      }
      write(random.nextInt(1_500));
    }
    write(12_000); // Every supervisor has read each server since.
  }

  private void remove(SimulatedDataServer replica) {
    replica.kill();
    write(8_000);
    String address = replica.address.toString();
    world
        .supervisor(1)
        .ask(id -> new Event.RemoveNode(id, MASTER, Removal.Kind.REPLICA, address, 1), _ -> {});
    write(3_000);
  }

  private static void restart(SimulatedSupervisor supervisor) {
    supervisor.kill();
    supervisor.restart();
  }

  private void write(long millis) {
    for (long left = millis; left > 0; left -= 500) {
      world.servers().forEach(writes::write);
      world.run(500);
    }
  }

  /**
   * A supervisor that is cut off speaks only for itself, so the first one, which is not, answers.
   */
  private void compare() {
    SimulatedSupervisor asked = world.supervisor(1);
    SimulatedDataServer master = world.data(1);
    if (!master.isMaster() || asked.master(MASTER).isFailingOver()) {
      return;
    }
    HealthVerdict verdict =
        HealthChecks.report(asked.view(), asked.localNow()).masters().getFirst();
    Forecast dryRun = WhatIf.of(asked.view(), MASTER, asked.localNow()).orElseThrow();
    boolean isPrompt = dryRun.isFailover() && dryRun.awaitedMillis() == 0;
    Answer detailed = new Answer(isPrompt, isPrompt && dryRun.refusal().isEmpty());
    Answer said = new Answer(verdict.outlook().promotes(), verdict.outlook().isWritable());

    Answer future = fail(master);

    String story =
        "%s: status %s %s, what-if '%s', and then %s"
            .formatted(
                level,
                said,
                verdict.cause().map(Finding::text).orElse(""),
                dryRun.headline(),
                future);
    if (!said.equals(future)) {
      throw new InvariantViolation(world, COMES_TRUE, story);
    }
    if (!detailed.equals(said)) {
      throw new InvariantViolation(world, ONE_ANSWER, story);
    }
  }

  private Answer fail(SimulatedDataServer master) {
    master.kill();
    for (long left = FUTURE_MILLIS; left > 0; left -= 500) {
      Optional<SimulatedDataServer> next = successor();
      int acknowledged = writes.count();
      write(500);
      if (next.isPresent() && writes.count() > acknowledged) {
        requireNoLoss(next.get());
        return new Answer(true, true);
      }
    }
    return new Answer(successor().isPresent(), false);
  }

  private Optional<SimulatedDataServer> successor() {
    return world.servers().stream().filter(s -> s.isRunning() && s.promotions > 0).findFirst();
  }

  private void requireNoLoss(SimulatedDataServer next) {
    if (level == WriteSafety.LOSSLESS && !writes.missingOn(next).isEmpty()) {
      throw new InvariantViolation(world, COMES_TRUE, next + " lacks acknowledged writes");
    }
  }
}
