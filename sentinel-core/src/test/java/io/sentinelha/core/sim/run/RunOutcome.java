package io.sentinelha.core.sim.run;

import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.sim.check.ElectionSafetyChecker;
import io.sentinelha.core.sim.check.WriteLedger;
import io.sentinelha.core.sim.fault.FaultKind;
import io.sentinelha.core.sim.fault.FaultPlan;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * The result of one simulation run.
 *
 * @param hash the hash of its history
 * @param millis its duration in virtual time
 * @param lost the number of lost acknowledged writes, by {@link WriteLedger.Cause}
 * @param settledAfter milliseconds from the end of the faults until convergence; -1 for never
 * @param availability empty if this kind of run does not measure it
 * @param rule the violated invariant, if any
 * @param lines the transcript, if one was asked for
 */
public record RunOutcome(
    long seed,
    long hash,
    long millis,
    int writes,
    int acknowledged,
    Map<WriteLedger.Cause, Integer> lost,
    int promotions,
    long settledAfter,
    List<FaultKind> faults,
    Optional<Availability> availability,
    Optional<String> rule,
    String message,
    List<String> lines) {

  static RunOutcome of(
      SimulationRun world,
      FaultPlan plan,
      WriteLedger ledger,
      List<WriteLedger.Lost> losses,
      ElectionSafetyChecker leadership,
      long settledAfter,
      Availability availability,
      Optional<InvariantViolation> violation) {
    return new RunOutcome(
        world.seed,
        world.journal.hash(),
        world.scheduler.now(),
        world.writes(),
        ledger.acknowledged(),
        byCause(losses),
        leadership.promotions(),
        settledAfter,
        plan.faults().stream().map(FaultPlan.Fault::kind).toList(),
        Optional.of(availability),
        violation.map(InvariantViolation::rule),
        violation.map(e -> String.valueOf(e.getMessage())).orElse(""),
        world.journal.lines());
  }

  static Map<WriteLedger.Cause, Integer> byCause(List<WriteLedger.Lost> losses) {
    Map<WriteLedger.Cause, Integer> lost = new EnumMap<>(WriteLedger.Cause.class);
    losses.forEach(loss -> lost.merge(loss.cause(), 1, Integer::sum));
    return lost;
  }

  public boolean hasPassed() {
    return rule.isEmpty();
  }

  /** Runs a script, which ends early if it breaks an invariant. */
  public static RunOutcome ofScript(
      SimulationRun world, IntSupplier acknowledged, Runnable script) {
    Optional<InvariantViolation> violation = Optional.empty();
    try {
      script.run();
    } catch (InvariantViolation e) {
      violation = Optional.of(e);
    }
    return new RunOutcome(
        world.seed,
        world.journal.hash(),
        world.scheduler.now(),
        world.writes(),
        acknowledged.getAsInt(),
        Map.of(),
        world.servers().stream().mapToInt(server -> server.promotions).sum(),
        0,
        List.of(),
        Optional.empty(),
        violation.map(InvariantViolation::rule),
        violation.map(e -> String.valueOf(e.getMessage())).orElse(""),
        world.journal.lines());
  }
}
