package io.sentinelha.it.checker.compare;

import java.util.List;

/**
 * What one run of a scenario showed.
 *
 * @param course which stages were reached and which incidents could be applied; two runs are
 *     comparable only if it is equal
 * @param writes before the first incident, between the two, and after the second
 * @param keys the initial and imported keys that the group has at the end
 * @param erased whether a supervisor's REPLICAOF erased an unrelated server or the only copy
 * @param isBlockedBySparedNode whether writes could resume only by erasing or promoting such a node
 */
record ScenarioResult(
    List<String> course,
    List<Writes> writes,
    int keys,
    List<MasterChange> failovers,
    List<Outage> outages,
    boolean erased,
    boolean isBlockedBySparedNode,
    Ending ending) {

  /**
   * Acknowledged writes of one phase.
   *
   * @param lostOnEmptied of the lost ones, those of a master that had restarted without its data
   */
  record Writes(int kept, int lost, int lostOnEmptied) {}

  /** A change of the master that the supervisors name. */
  record MasterChange(MasterState former, boolean isToPreferred) {}

  /** The state of a master when it was replaced. */
  enum MasterState {
    /** No valid reply for down-after: redis-sentinel's own reason for a failover. */
    DOWN,
    RESTARTED_WITHOUT_DATA,
    REFUSING_WITHOUT_REPLICAS,
    /** An operator had made it a replica of a server of the group. */
    DEMOTED,
    ANSWERING
  }

  /**
   * A period without a writable master.
   *
   * @param absentMillis the part of it in which a server was stopped or hung
   * @param transferMillis the part in which the master was importing, or served a full sync though
   *     it could not save
   */
  record Outage(long millis, long absentMillis, long transferMillis) {}

  enum Ending {
    WRITABLE,
    /** Only after SENTINEL FAILOVER. */
    WRITABLE_ON_REQUEST,
    UNWRITABLE
  }

  int lost() {
    return writes.stream().mapToInt(Writes::lost).sum();
  }

  long outageMillis() {
    return outages.stream().mapToLong(Outage::millis).sum();
  }

  long failoversOf(MasterState state) {
    return failovers.stream().filter(change -> change.former == state).count();
  }
}
