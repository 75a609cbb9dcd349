package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.KeyStats;
import java.util.OptionalLong;

/**
 * Whether a Redis or Valkey server lacks a write, because it could not run a command of its master.
 * Its counter of such errors outlives a full sync, so only growth counts.
 */
public final class SkipCounter {

  private long count;

  /** The count when the data was last known to be complete. */
  private long settled;

  /** The count at the first INFO, if the process is older than this supervisor's knowledge. */
  private long inherited;

  private OptionalLong backlogStart = OptionalLong.empty();

  /**
   * @param isFirstSeen whether this supervisor has seen no process at that address before
   */
  void processSeen(KeyStats stats, boolean isFirstSeen) {
    count = 0;
    settled = 0;
    inherited = isFirstSeen ? stats.unexpectedErrors() : 0;
    backlogStart = stats.backlogStart();
  }

  /**
   * @param lastOffset the replication offset in the previous INFO
   * @param leads whether it is the group's master, whose data is complete by definition
   */
  void reported(KeyStats stats, long lastOffset, boolean leads) {
    // Only a full sync starts a new backlog beyond the offset that the server had reached.
    boolean hasSynced =
        !stats.backlogStart().equals(backlogStart) && stats.backlogStart().orElse(0) > lastOffset;
    settled = leads ? stats.unexpectedErrors() : hasSynced ? count : settled;
    count = stats.unexpectedErrors();
    backlogStart = stats.backlogStart();
  }

  /** Also true if the errors are older than the first INFO, and a full sync may have followed. */
  public boolean mayLackWrites() {
    return count > settled;
  }

  boolean lacksWrites() {
    return count > Math.max(settled, inherited);
  }
}
