package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Guard;

/** When a node's min-replicas settings were last read and last corrected. */
public final class GuardPoll {
  public long readAt = EngineTime.NEVER;
  public long fixedAt = EngineTime.NEVER;
  public boolean inFlight;

  /** What the node last reported. */
  public Guard found = Guard.OFF;

  /** Whether the node last reported the partition guard. */
  public boolean hasPartitionMark;

  /** When this supervisor last tried to set the partition guard. */
  public long markedAt = EngineTime.NEVER;

  public void readAgain() {
    readAt = EngineTime.NEVER;
  }
}
