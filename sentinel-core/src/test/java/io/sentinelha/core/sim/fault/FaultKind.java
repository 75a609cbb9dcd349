package io.sentinelha.core.sim.fault;

/** The kinds of injected faults, with their relative weights. */
public enum FaultKind {
  /** A master is killed and restarts with its data, a stale file, or no data. */
  KILL_PRIMARY(10),
  /** A master's machine loses power. */
  POWER_OFF_PRIMARY(5),
  /** A master's process is paused and resumed. */
  PAUSE_PRIMARY(8),
  /** All masters are killed at once. */
  MASS_DEATH(4),
  /** A replica is killed and restarts with its data, a stale file, no data, or unrelated data. */
  KILL_REPLICA(6),
  PAUSE_REPLICA(3),
  /** A replica restarts in isolation, and then its master is killed. */
  RACK(7),
  KILL_SUPERVISOR(6),
  PAUSE_SUPERVISOR(5),
  /** Most supervisors are killed and restarted. */
  KILL_SUPERVISORS(3),
  /** The next supervisor to reach a given failover step is killed, paused or partitioned. */
  AMBUSH(12),
  /** At a given failover step, a random replica is killed or paused. */
  AMBUSH_CHOSEN(5),
  /** The network splits in two. */
  PARTITION(7),
  /** A master is partitioned from the rest, alone or with a supervisor and a client. */
  ISOLATE_PRIMARY(7),
  ISOLATE_SUPERVISOR(4),
  /** Some links drop messages in one direction. */
  ONE_WAY(5),
  /** Messages are stalled and connections break at random. */
  FLAKY(5),
  CLOCK_JUMP(4),
  CLOCK_DRIFT(3),
  /** Saving fails on some supervisors. */
  DISK_FAILURE(6),
  SLOW_DISK(5),
  /** The disk fails and the process dies soon after. */
  DISK_FAILURE_AND_DEATH(4),
  /** An operator promotes a replica by hand. */
  STRAY_PRIMARY(2),
  /** An operator points a replica at another server by hand. */
  STRAY_REPLICA(2);

  private final int weight;

  FaultKind(int weight) {
    this.weight = weight;
  }

  int weight() {
    return weight;
  }
}
