package io.sentinelha.core.sim.check;

import io.sentinelha.core.sim.Violation;
import io.sentinelha.core.sim.World;
import java.util.List;

/** An invariant about acknowledged writes, checked at the end of a run. */
@FunctionalInterface
public interface WriteRule {

  /** The invariants checked in every run. */
  List<WriteRule> ALL = List.of(WriteRule::everyLossHasACause, WriteRule::whatIsPromisedIsKept);

  /**
   * Checks the ledger.
   *
   * @throws Violation if the invariant does not hold
   */
  void check(World world, Ledger ledger);

  /** With synchronous replication, no acknowledged write may be lost. */
  private static void whatIsPromisedIsKept(World world, Ledger ledger) {
    if (world.servers().stream().noneMatch(server -> server.guard().isSynchronous())) {
      return;
    }
    for (Ledger.Lost lost : ledger.close()) {
      if (lost.takenBy().guard().isSynchronous()) {
        throw new Violation(world, "a lossless group loses no acknowledged write", lost.toString());
      }
    }
  }

  private static void everyLossHasACause(World world, Ledger ledger) {
    for (Ledger.Lost lost : ledger.close()) {
      if (lost.cause() == Ledger.Cause.UNEXPLAINED) {
        throw new Violation(world, "every lost write has a cause", lost.toString());
      }
    }
  }
}
