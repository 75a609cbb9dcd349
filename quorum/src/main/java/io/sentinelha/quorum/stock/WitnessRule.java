package io.sentinelha.quorum.stock;

/**
 * Decides whether a process is a witness: one that still has every write that its server ever
 * confirmed. A restart can lose any of them, so only what has happened since its start counts.
 *
 * @param isAppendOnly whether it starts from an append-only file, which stores no replication ID
 * @param hasForked whether it reports a previous replication ID
 * @param mayHaveRestartedAsMaster whether it may have that role, or have had it, by its own
 *     settings and not by a leader's choice
 */
public record WitnessRule(
    Observation observation,
    Link link,
    boolean isAppendOnly,
    boolean hasForked,
    boolean mayHaveRestartedAsMaster) {

  /** What the supervisors have seen of this process. It outranks what its INFO suggests. */
  public enum Observation {
    /**
     * It has no replication history, is loading, has come back with its role and less data, or may
     * have copied a replica that lags.
     */
    LACKS_DATA,
    /** It has reached a position that its master had after its start, or has been promoted. */
    CAUGHT_UP,
    NOTHING
  }

  /** Its role, as INFO shows it. */
  public enum Link {
    MASTER,
    /** A replica that has had no link since its start or its promotion. */
    NEVER_LINKED,
    /** A replica that has a link, or has had one. */
    LINKED
  }

  /**
   * Without an observation, a process is a witness if it has had a full sync or a leader's role.
   *
   * <pre>
   * link           append-only file              snapshot or no file
   * LINKED         yes: its first sync was full  no: the backlog may be yet to come
   * NEVER_LINKED   if forked, or a former master if forked and a former master
   * MASTER         if forked, or a former master if a former master
   * </pre>
   *
   * Only a promotion or a sync forks a process with an append-only file. One that loads a snapshot
   * as a master forks at its start.
   */
  public boolean isWitness() {
    if (observation != Observation.NOTHING) {
      return observation == Observation.CAUGHT_UP;
    }
    boolean isFormerMaster = !mayHaveRestartedAsMaster;
    return switch (link) {
      case LINKED -> isAppendOnly;
      case NEVER_LINKED -> isAppendOnly ? hasForked || isFormerMaster : hasForked && isFormerMaster;
      case MASTER -> (isAppendOnly && hasForked) || isFormerMaster;
    };
  }
}
