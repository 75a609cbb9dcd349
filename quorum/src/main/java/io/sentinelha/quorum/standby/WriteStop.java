package io.sentinelha.quorum.standby;

/**
 * How a source's writes are stopped: {@code min-replicas-to-write} gets a value that no group
 * meets. Reads and replication go on, and so does the stop after a failover. The value contains the
 * former one, so any command can undo it without a record of its own.
 *
 * @param minReplicas {@code min-replicas-to-write}
 * @param maxLagSeconds {@code min-replicas-max-lag}
 */
public record WriteStop(int minReplicas, int maxLagSeconds) {

  private static final int MARK = 1_000_000;

  /** With a lag of 0, servers ignore the other setting. A second mark records that it was 0. */
  private static final int ANY_LAG_SECONDS = 10;

  /** Whether this value of {@code min-replicas-to-write} comes from a stop. */
  public static boolean isMark(long minReplicas) {
    return minReplicas >= MARK;
  }

  public boolean isStopped() {
    return isMark(minReplicas) && maxLagSeconds > 0;
  }

  public WriteStop stopped() {
    if (isStopped()) {
      return this;
    }
    return maxLagSeconds > 0
        ? new WriteStop(MARK + minReplicas, maxLagSeconds)
        : new WriteStop(
            minReplicas >= MARK ? minReplicas : 2 * MARK + minReplicas, ANY_LAG_SECONDS);
  }

  public WriteStop resumed() {
    return new WriteStop(minReplicas % MARK, minReplicas >= 2 * MARK ? 0 : maxLagSeconds);
  }
}
