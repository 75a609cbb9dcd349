package io.sentinelha.core.sim;

import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.sim.run.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One seed of {@code bin/sim --stock}: three Redis servers at write-safety lossless, which start
 * without a role, go through {@link StockFaults}. Clients write to every server through a proxy. In
 * some runs they send their own WAIT, and no member may leave. {@link StockTruth} checks the facts
 * of every decision.
 */
public final class StockRun implements SimulationObserver {

  public static final String KEPT = "no acknowledged write is lost";
  public static final String RECOVERS = "the group recovers without an operator";

  private static final long FAULT_MILLIS = 25_000;
  private static final Set<String> LEADER_STEPS =
      Set.of("+elected-leader", "+selected-slave", "+promoted-slave");

  private final SimulationRun world;
  private final SplittableRandom random;
  private final LosslessGroup group;
  private final AcknowledgedWrites writes;
  private final StockFaults faults;
  private long faultsUntil;

  private StockRun(long seed, boolean writesLines) {
    world = SimulationRun.of(seed, 3, 2, LosslessGroup.SETTINGS);
    if (writesLines) {
      world.journal.writeLines();
    }
    random = world.newRandom();
    group = new LosslessGroup(world);
    writes = group.writes;
    faults = new StockFaults(world, writes);
    world.servers().forEach(this::configure);
    world.network.latencyUpTo(2 + random.nextInt(10));
    world.setMaxDiskLatency(2 + random.nextInt(40));
    world.configureReplication(
        6_000, 1 + random.nextInt(2_000), random.nextInt(4) == 0 ? 10 : 1_000);
  }

  private void configure(SimulatedDataServer server) {
    server.isAlwaysRedis = true;
    server.startsWithoutRole = true;
    server.stats.moduleVersion = world.seed % 13 < 9 ? "1" : "";
    server.isAppendOnly = world.seed % 3 != 0;
    server.syncsEveryWrite = world.seed % 3 == 1;
    server.refusesClientList = world.seed % 11 == 5;
    server.barrier =
        server.refusesClientList
            ? Optional.empty()
            : Optional.of(new SimulatedBarrier(world, server));
    server.aof.rewriteMillis = server.isAppendOnly ? random.nextInt(6_000) : 0;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    System.exit(
        Simulation.run(
            List.of(args),
            StockRun::of,
            seed -> new StockRun(seed, true).run(),
            System.out,
            System.err));
  }

  public static RunOutcome of(long seed) {
    return new StockRun(seed, false).run();
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (notice.event().equals("+elected-leader")) {
      world.servers().forEach(s -> world.journal.note(s, describe(s)));
    }
    if (world.scheduler.now() < faultsUntil && LEADER_STEPS.contains(notice.event())) {
      faults.interrupt(who);
    }
  }

  private String describe(SimulatedDataServer server) {
    return server.describe() + "lacks " + writes.missingOn(server).size();
  }

  private RunOutcome run() {
    return RunOutcome.ofScript(
        world,
        writes::count,
        () -> {
          runFaults();
          check();
        });
  }

  private void runFaults() {
    world.observe(this);
    StockTruth.check(world, writes);
    keepWriting();
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(2_000);
    if (world.seed % 8 == 1) {
      faults.addServerUnseen(() -> configure(group.addServer()));
    }
    StockOperator operator = new StockOperator(world, faults::allowLoss);
    operator.prepare();
    faultsUntil = world.scheduler.now() + FAULT_MILLIS;
    StockFileFaults.drawUntil(world, faultsUntil);
    operator.drawUntil(faultsUntil);
    while (world.scheduler.now() < faultsUntil) {
      faults.next();
      world.run(random.nextInt(4_000));
    }
    world.run(8_000);
  }

  private void keepWriting() {
    world.servers().forEach(writes::write);
    world.scheduler.in(1 + random.nextInt(150), this::keepWriting);
  }

  private void check() {
    for (int second = 0; second < 120; second++) {
      int before = writes.count();
      world.run(1_000);
      Optional<SimulatedDataServer> master = writes.settledMaster();
      if (master.isPresent() && writes.count() > before) {
        List<Integer> lost = writes.missingOn(master.get());
        if (!lost.isEmpty()) {
          throw new InvariantViolation(
              world, KEPT, master.get() + " lacks " + lost.size() + " writes");
        }
        return;
      }
    }
    boolean areKept = world.servers().stream().anyMatch(s -> writes.missingOn(s).isEmpty());
    throw new InvariantViolation(
        world,
        areKept ? RECOVERS : KEPT,
        world.supervisors().stream().map(s -> s.master(SimulationRun.MASTER).stock()).toList()
            + " "
            + world.servers().stream().map(this::describe).toList());
  }
}
