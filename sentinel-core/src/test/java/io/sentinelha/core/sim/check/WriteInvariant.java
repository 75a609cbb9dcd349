package io.sentinelha.core.sim.check;

import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulationRun;
import java.util.List;

/** An invariant about acknowledged writes, checked at the end of a run. */
@FunctionalInterface
public interface WriteInvariant {

  /** The invariants checked in every run. */
  List<WriteInvariant> ALL =
      List.of(WriteInvariant::everyLossHasACause, WriteInvariant::losslessGroupsLoseNothing);

  /**
   * Checks the ledger.
   *
   * @throws InvariantViolation if the invariant does not hold
   */
  void check(SimulationRun world, WriteLedger ledger);

  /** With synchronous replication, no acknowledged write may be lost. */
  private static void losslessGroupsLoseNothing(SimulationRun world, WriteLedger ledger) {
    if (world.servers().stream().noneMatch(server -> server.guard().isSynchronous())) {
      return;
    }
    for (WriteLedger.Lost lost : ledger.close()) {
      if (lost.takenBy().guard().isSynchronous()) {
        throw new InvariantViolation(
            world, "a lossless group loses no acknowledged write", lost.toString());
      }
    }
  }

  private static void everyLossHasACause(SimulationRun world, WriteLedger ledger) {
    for (WriteLedger.Lost lost : ledger.close()) {
      if (lost.cause() == WriteLedger.Cause.UNEXPLAINED) {
        throw new InvariantViolation(world, "every lost write has a cause", lost.toString());
      }
    }
  }
}
