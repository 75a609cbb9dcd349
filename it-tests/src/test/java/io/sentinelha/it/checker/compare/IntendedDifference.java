package io.sentinelha.it.checker.compare;

/**
 * The only ways in which a run may differ from a peer's for the worse. The manual has two more, for
 * supervisors that cannot save their state and for a former master that answers MISCONF.
 */
enum IntendedDifference {
  /**
   * While a server that may have more data is absent, or is transferring it, a failover waits up to
   * the deadline. A master that still takes writes is kept without one, also against a SENTINEL
   * FAILOVER that would lose them. That is no outage, unless a stop hook then ends the master.
   */
  PROTECTIVE_WAIT,
  /** A master that restarted without its data is replaced by a replica that has it. */
  EMPTIED_MASTER_REPLACED,
  /**
   * A server is kept if it belongs elsewhere, has the data that an emptied master lacks, or is a
   * master that a changed monitor line names. The saved master then stays, although redis-sentinel
   * and release 1.3.0 follow the line: it is alive with a replica, or the other has only booted.
   */
  NODE_LEFT_ALONE,
  /** The replica with the most data beats one with a better priority. */
  DATA_BEATS_PRIORITY,
  /** A guarded master that is cut off from its replicas is replaced. */
  ISOLATED_MASTER_REPLACED,
  /**
   * Status warns when nodes begin to refuse the reading of their settings, although release 1.3.0
   * exits 0. The set-up has changed, and a check that the operator relied on has stopped. With the
   * same exit status, doctor also names the rights that are missing on nodes which that release did
   * not ask, because it knew them by another address.
   */
  MISSING_RIGHTS_REPORTED
}
