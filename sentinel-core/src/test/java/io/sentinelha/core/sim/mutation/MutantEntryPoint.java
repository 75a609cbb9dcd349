package io.sentinelha.core.sim.mutation;

import io.sentinelha.core.sim.StandbyRun;
import io.sentinelha.core.sim.cluster.RandomCluster;
import io.sentinelha.core.sim.run.CopyRun;
import io.sentinelha.core.sim.run.SeedRun;

/** The entry point into a mutant. It is called across class loaders, so it uses only JDK types. */
public final class MutantEntryPoint {

  private MutantEntryPoint() {}

  /** Runs the membership simulation and returns the violated invariant, or an empty string. */
  public static String brokenRuleOfCluster(long seed) {
    try {
      return RandomCluster.run(seed).rule().orElse("");
    } catch (RuntimeException e) {
      return "nothing throws";
    }
  }

  /** The same for the simulation of two sites. */
  public static String brokenRuleOfStandby(long seed) {
    return StandbyRun.of(seed).rule().orElse("");
  }

  /** The same for the simulation of copies that differ. */
  public static String brokenRuleOfCopies(long seed) {
    return CopyRun.of(seed).rule().orElse("");
  }

  /** Runs the failover simulation and returns the violated invariant, or an empty string. */
  public static String brokenRule(long seed) {
    return SeedRun.of(seed).rule().orElse("");
  }
}
