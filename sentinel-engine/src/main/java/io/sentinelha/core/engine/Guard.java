package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.WriteStop;

/**
 * The server settings that limit write loss in a partition: the master refuses writes while too few
 * replicas have acknowledged recently. Supervisors enforce them on the master and set them on a
 * replica before promoting it.
 *
 * @param minReplicas {@code min-replicas-to-write}; 0 leaves the server's settings unchanged
 * @param maxLagSeconds {@code min-replicas-max-lag}; at least 1
 * @param syncReplicas {@code sync-replicas}: replicas that must have a write before it is
 *     acknowledged; 0 leaves it unchanged
 * @param syncReads {@code sync-reads}; false leaves it unchanged
 */
public record Guard(int minReplicas, int maxLagSeconds, int syncReplicas, boolean syncReads) {

  /** The {@code syncReplicas} of a server that lacks the setting. */
  public static final int UNKNOWN = -1;

  /** Enforces nothing; the lag is the servers' default. */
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

  /** See {@link WriteStop}. */
  public boolean isStopped() {
    return asStop().isStopped();
  }

  public Guard stopped() {
    return with(asStop().stopped());
  }

  public Guard resumed() {
    return with(asStop().resumed());
  }

  private WriteStop asStop() {
    return new WriteStop(minReplicas, maxLagSeconds);
  }

  private Guard with(WriteStop stop) {
    return stop.maxLagSeconds() == 0
        ? OFF
        : new Guard(stop.minReplicas(), stop.maxLagSeconds(), syncReplicas, syncReads);
  }

  /** Whether a server with these settings satisfies this guard, as far as it supports it. */
  public boolean isMetBy(Guard found) {
    return minReplicas == found.minReplicas
        && maxLagSeconds == found.maxLagSeconds
        && (!syncReads || found.syncReads)
        && (!isSynchronous()
            || found.syncReplicas == UNKNOWN
            || syncReplicas == found.syncReplicas);
  }
}
