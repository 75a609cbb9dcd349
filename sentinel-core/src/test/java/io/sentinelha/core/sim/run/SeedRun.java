package io.sentinelha.core.sim.run;

import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.sim.check.ConvergenceChecker;
import io.sentinelha.core.sim.check.ElectionSafetyChecker;
import io.sentinelha.core.sim.check.EpochDurabilityChecker;
import io.sentinelha.core.sim.check.ErasureChecker;
import io.sentinelha.core.sim.check.FailoverDelayChecker;
import io.sentinelha.core.sim.check.LeftAloneOperator;
import io.sentinelha.core.sim.check.QuorumAgreementChecker;
import io.sentinelha.core.sim.check.ReplicaPreferenceChecker;
import io.sentinelha.core.sim.check.ReplicationHistoryChecker;
import io.sentinelha.core.sim.check.UnrelatedServerChecker;
import io.sentinelha.core.sim.check.WriteGaps;
import io.sentinelha.core.sim.check.WriteInvariant;
import io.sentinelha.core.sim.check.WriteLedger;
import io.sentinelha.core.sim.check.WritePauseChecker;
import io.sentinelha.core.sim.fault.FaultPlan;
import io.sentinelha.core.sim.fault.HelloForger;
import io.sentinelha.core.sim.fault.SimulatedFaults;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs one seed with all checkers: startup, faults, convergence, a stable period, and the write
 * audit.
 */
public final class SeedRun {

  private static final long POLL_MILLIS = 250;
  private static final long DISCOVERY_MILLIS = 30_000;
  private static final long STABLE_MILLIS = 6_000;

  private final FaultPlan plan;
  private final SimulationRun world;
  private final ElectionSafetyChecker leadership;
  private final WriteLedger ledger;
  private final WriteGaps gaps;
  private final ConvergenceChecker settlement;
  private final LeftAloneOperator leftAlone;

  private SeedRun(long seed, boolean lines) {
    this.plan = FaultPlan.of(seed);
    this.world = plan.build(seed);
    if (lines) {
      world.journal.writeLines();
    }
    EpochDurabilityChecker promises = new EpochDurabilityChecker(world);
    this.leadership = new ElectionSafetyChecker(world, promises, plan.quorum());
    this.ledger = new WriteLedger(world);
    ErasureChecker erasures = new ErasureChecker(world, plan.bounds(), InvariantViolation.END_RUN);
    this.leftAlone = new LeftAloneOperator(world, erasures);
    this.gaps = new WriteGaps(world);
    this.settlement = new ConvergenceChecker(world);
    world.observe(promises);
    world.observe(leadership);
    world.observe(new QuorumAgreementChecker(world, plan.quorum(), FaultPlan.LONGEST_FAULT_MILLIS));
    world.observe(new ReplicationHistoryChecker(world));
    world.observe(new ReplicaPreferenceChecker(world));
    world.observe(erasures);
    world.observe(new WritePauseChecker(world));
    world.observe(new FailoverDelayChecker(world));
    world.observe(new UnrelatedServerChecker(world, InvariantViolation.END_RUN));
    world.observe(ledger);
    world.observe(gaps);
  }

  public static RunOutcome of(long seed) {
    return new SeedRun(seed, false).run();
  }

  /** Runs a seed's faults with authenticated hellos, and a client that forges and repeats them. */
  public static RunOutcome withForgedHellos(long seed) {
    SeedRun run = new SeedRun(seed, false);
    run.world.supervisors().forEach(s -> s.authenticateHellos(HelloForger.REQUIRED));
    new HelloForger(run.world).start();
    return run.run();
  }

  /** Runs a seed and records a transcript. */
  public static RunOutcome withTranscript(long seed) {
    return new SeedRun(seed, true).run();
  }

  private RunOutcome run() {
    List<WriteLedger.Lost> lost = List.of();
    Optional<InvariantViolation> violation = Optional.empty();
    long settledAfter = -1;
    try {
      settledAfter = runFaults();
      lost = ledger.close();
      WriteInvariant.ALL.forEach(rule -> rule.check(world, ledger));
    } catch (InvariantViolation e) {
      violation = Optional.of(e);
    } catch (RuntimeException | AssertionError e) {
      violation = Optional.of(new InvariantViolation(world, "nothing throws", describe(e)));
    }
    return RunOutcome.of(
        world,
        plan,
        ledger,
        lost,
        leadership,
        settledAfter,
        new Availability(gaps.totalMillis(), leftAlone.steps(), false),
        violation);
  }

  private static String describe(Throwable e) {
    StackTraceElement[] trace = e.getStackTrace();
    return e + (trace.length > 0 ? " at " + trace[0] : "");
  }

  /** Returns the time from the end of the faults until convergence. */
  private long runFaults() {
    if (!plan.acquainted()) {
      long end = world.scheduler.now() + DISCOVERY_MILLIS;
      await("everybody knows everybody", end, this::pendingDiscovery);
    }
    SimulatedFaults faultPhase = plan.scheduleFaults(world);
    world.run(FaultPlan.WARM_UP_MILLIS + FaultPlan.FAULT_PHASE_MILLIS);
    if (FaultPlan.losesItsMaster(world.seed)) {
      faultPhase.endExceptForDeadServers();
      LostMasterDrill.run(world, leadership, plan.settings(), world.seed % 3 == 0);
    }
    faultPhase.end();
    return settle();
  }

  /** Waits until the system converges and stays stable, and returns the time to convergence. */
  private long settle() {
    long calm = world.scheduler.now();
    long end = calm + plan.convergenceMillis();
    while (true) {
      await("after the faults all is well again", end, settlement::divergence);
      long well = world.scheduler.now();
      int activity = leadership.failoverActivity();
      world.run(STABLE_MILLIS);
      Optional<String> trouble = settlement.divergence();
      if (trouble.isEmpty() && leadership.failoverActivity() == activity) {
        return well - calm;
      }
      if (world.scheduler.now() >= end) {
        throw new InvariantViolation(
            world, "a healthy group stays as it is", trouble.orElse("it was failed over again"));
      }
    }
  }

  private Optional<String> pendingDiscovery() {
    return world.isDiscoveryComplete() ? Optional.empty() : Optional.of("discovery is incomplete");
  }

  private void await(String rule, long end, Supplier<Optional<String>> trouble) {
    Optional<String> found = trouble.get();
    while (found.isPresent()) {
      if (world.scheduler.now() >= end) {
        throw new InvariantViolation(world, rule, "not in time: " + found.get());
      }
      leftAlone.resolve();
      world.run(POLL_MILLIS);
      found = trouble.get();
    }
  }
}
