package io.sentinelha.core.sim.check;

/** Why a simulated group needed an operator. */
public enum OperatorStep {
  /** A node was left alone, and had writes that may not be erased. */
  BETTER_COPY,
  /** A node was left alone, and had writes that the master lacks, but that may be erased. */
  EXCUSED_WRITES,
  /** A node was left alone, and the master had all its writes, but no position showed that. */
  UNORDERED_COPY,
  /** Another application's server was left alone. */
  UNRELATED_SERVER,
  /** The master had too little memory, and refused writes in order not to evict. */
  MEMORY_LIMIT,
  /** No replica was promoted until the operator sent SENTINEL FAILOVER. */
  FORCED_FAILOVER,
  /** The supervisors' files named different masters before the first failover. */
  DIFFERENT_LINES,

  /** The group took no writes until the operator brought a missing server back. */
  MISSING_SERVER
}
