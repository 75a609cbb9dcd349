package io.sentinelha.core.sim.run;

import static io.sentinelha.core.sim.SimulationRun.MASTER;

import io.sentinelha.core.config.StateChanges;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedHost;
import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.sim.check.ConvergenceChecker;
import io.sentinelha.core.sim.check.ErasureChecker;
import io.sentinelha.core.sim.check.LeftAloneOperator;
import io.sentinelha.core.sim.check.OperatorStep;
import io.sentinelha.core.sim.check.UnrelatedServerChecker;
import io.sentinelha.core.sim.check.WriteGaps;
import io.sentinelha.core.sim.check.WriteLedger;
import io.sentinelha.core.sim.fault.CopyFaults;
import io.sentinelha.core.sim.fault.CopyPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One seed of {@code bin/sim --copies}: the copies of a group come to differ, and then the master
 * may change. The run goes on after an erasure, so that its time without writes can be compared
 * with that of another engine.
 */
public final class CopyRun {

  public static final String RECOVERS = "the group recovers with the operator's steps";

  private static final long POLL_MILLIS = 500;

  /** The supervisors learn of each other, of the replicas, and of their state. */
  private static final long WARM_UP_MILLIS = 2_000;

  /** Longer than tilt, the waits and a second attempt at a failover together. */
  private static final long PATIENCE_MILLIS = 35_000;

  private static final int ROUNDS = 4;

  private final CopyPlan plan;
  private final SimulationRun world;
  private final WriteLedger ledger;
  private final WriteGaps gaps;
  private final LeftAloneOperator leftAlone;
  private final ConvergenceChecker convergence;
  private final List<OperatorStep> steps = new ArrayList<>();
  private Optional<InvariantViolation> violation = Optional.empty();

  private CopyRun(long seed) {
    this.plan = CopyPlan.of(seed);
    this.world = plan.build(seed);
    this.ledger = new WriteLedger(world);
    this.gaps = new WriteGaps(world);
    ErasureChecker erasures = new ErasureChecker(world, plan.bounds(), this::violated);
    this.leftAlone = new LeftAloneOperator(world, erasures);
    this.convergence = new ConvergenceChecker(world);
    List.of(ledger, gaps, erasures, new UnrelatedServerChecker(world, this::violated))
        .forEach(world::observe);
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    System.exit(
        Simulation.run(
            List.of(args), CopyRun::of, CopyRun::withTranscript, System.out, System.err));
  }

  public static RunOutcome of(long seed) {
    return new CopyRun(seed).run();
  }

  static RunOutcome withTranscript(long seed) {
    CopyRun run = new CopyRun(seed);
    run.world.journal.writeLines();
    run.world.journal.line("----", run.plan.toString());
    return run.run();
  }

  private void violated(InvariantViolation next) {
    if (violation.isEmpty()) {
      violation = Optional.of(next);
      if (world.journal.writesLines()) {
        world.journal.line("----", "BROKEN " + next.rule());
      }
    }
  }

  private RunOutcome run() {
    long settledAfter = -1;
    try {
      settledAfter = runFaults();
    } catch (InvariantViolation e) {
      violated(e);
    }
    steps.addAll(leftAlone.steps());
    return new RunOutcome(
        world.seed,
        world.journal.hash(),
        world.scheduler.now(),
        world.writes(),
        ledger.acknowledged(),
        RunOutcome.byCause(ledger.close()),
        world.servers().stream().mapToInt(server -> server.promotions).sum(),
        settledAfter,
        List.of(),
        Optional.of(new Availability(gaps.totalMillis(), steps, plan.isSingleFault())),
        violation.map(InvariantViolation::rule),
        violation.map(e -> e.getMessage() + " (" + plan.outline() + ")").orElse(""),
        world.journal.lines());
  }

  /** Returns the time from the return of the last host until convergence. */
  private long runFaults() {
    await(world::isDiscoveryComplete);
    world.run(WARM_UP_MILLIS);
    CopyFaults faults = new CopyFaults(world, plan);
    faults.run();
    if (faults.areHostsMissing() && hasMajority() && !await(this::takesWrites)) {
      steps.add(
          endOutage().filter(step -> await(this::takesWrites)).orElse(OperatorStep.MISSING_SERVER));
    }
    faults.returnMissingHosts();
    long calm = world.scheduler.now();
    for (int round = 0; round < ROUNDS; round++) {
      if (await(this::resolveAndCheck)) {
        return world.scheduler.now() - calm;
      }
      endOutage().ifPresent(steps::add);
    }
    throw new InvariantViolation(world, RECOVERS, convergence.divergence().orElse(""));
  }

  private boolean await(BooleanSupplier condition) {
    for (long waited = 0; waited < PATIENCE_MILLIS; waited += POLL_MILLIS) {
      world.run(POLL_MILLIS);
      if (condition.getAsBoolean()) {
        return true;
      }
    }
    return false;
  }

  private boolean hasMajority() {
    return 2 * world.members().stream().filter(SimulatedHost::isRunning).count()
        > world.members().size();
  }

  private boolean takesWrites() {
    return gaps.presentGap() == 0;
  }

  private boolean resolveAndCheck() {
    leftAlone.resolve();
    return convergence.divergence().isEmpty();
  }

  /** The remedy of {@code disagreement}. Only an election could end one, and there was none. */
  private boolean correctLines() {
    boolean isCorrected = false;
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      Optional<Endpoint> followed =
          supervisor.addressOf(MASTER).flatMap(world::server).flatMap(node -> node.follows());
      long naming =
          world.supervisors().stream().filter(s -> s.addressOf(MASTER).equals(followed)).count();
      if (followed.isPresent()
          && 2 * naming > world.members().size()
          && supervisor.isRunning()
          && supervisor.persistedState(MASTER).configEpoch() == 0) {
        LineChange line = new LineChange(LineChange.Stage.OPEN, followed.get());
        supervisor.kill();
        supervisor.restartWith(StateChanges.changeLine(supervisor.disk(), MASTER, line));
        isCorrected = true;
      }
    }
    return isCorrected;
  }

  /** Does what {@code status} asks for if the group has no master, or one that is out of memory. */
  private Optional<OperatorStep> endOutage() {
    if (correctLines()) {
      return Optional.of(OperatorStep.DIFFERENT_LINES);
    }
    SimulatedSupervisor asked =
        world.supervisors().stream().filter(SimulatedHost::isRunning).findFirst().orElseThrow();
    Optional<SimulatedDataServer> master =
        asked
            .addressOf(MASTER)
            .flatMap(world::server)
            .filter(node -> node.isRunning() && node.isMaster());
    if (master.isEmpty()) {
      asked.ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});
      return Optional.of(OperatorStep.FORCED_FAILOVER);
    }
    if (master.get().isOutOfMemory()) {
      master.get().memory.removeLimit();
      return Optional.of(OperatorStep.MEMORY_LIMIT);
    }
    return Optional.empty();
  }
}
