package io.sentinelha.core.engine;

/**
 * A bound on the writes that a partition can cost: a primary refuses writes while fewer replicas
 * than asked have acknowledged recently. The supervisors set this on the primary, watch that it
 * stays set, and set it on a replica before promoting it.
 *
 * @param minReplicas the primary's {@code min-replicas-to-write}; 0 leaves the primary alone
 * @param maxLagSeconds the primary's {@code min-replicas-max-lag}; at least 1
 * @param syncReplicas the primary's {@code sync-replicas}: so many have a write before it is
 *     acknowledged; 0 leaves that alone, {@link #UNKNOWN} was read from a server without it
 * @param syncReads the master's {@code sync-reads}; false leaves that alone
 */
public record Guard(int minReplicas, int maxLagSeconds, int syncReplicas, boolean syncReads) {

  /** What a server has that cannot hold replies back. */
  public static final int UNKNOWN = -1;

  /** Leaves the primary's own settings alone; the lag is the servers' default. */
  public static final Guard OFF = new Guard(0, 10);

  public Guard(int minReplicas, int maxLagSeconds) {
    this(minReplicas, maxLagSeconds, 0);
  }

  public Guard(int minReplicas, int maxLagSeconds, int syncReplicas) {
    this(minReplicas, maxLagSeconds, syncReplicas, false);
  }

  public Guard {
    if (minReplicas < 0 || maxLagSeconds < 1) {
      throw new IllegalArgumentException(
          "min-replicas-to-write must be >= 0 and min-replicas-max-lag >= 1: got "
              + minReplicas
              + " and "
              + maxLagSeconds);
    }
  }

  public boolean isOn() {
    return minReplicas > 0;
  }

  /** Whether replies to writes wait for replicas. */
  public boolean isSynchronous() {
    return syncReplicas > 0;
  }

  public Guard withSyncReplicas(int value) {
    return new Guard(minReplicas, maxLagSeconds, value, syncReads);
  }

  public Guard withSyncReads(boolean value) {
    return new Guard(minReplicas, maxLagSeconds, syncReplicas, value);
  }

  /** Whether a server that has these settings does all that it can do of this. */
  public boolean isMetBy(Guard found) {
    return minReplicas == found.minReplicas
        && maxLagSeconds == found.maxLagSeconds
        && (!syncReads || found.syncReads)
        && (!isSynchronous()
            || found.syncReplicas == UNKNOWN
            || syncReplicas == found.syncReplicas);
  }
}
