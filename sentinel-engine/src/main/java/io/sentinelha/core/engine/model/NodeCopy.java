package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.context.EngineTime;

/** What this supervisor knows of one node's copy. {@link GroupCopies} changes the state. */
public final class NodeCopy {

  CopyState state = CopyState.UNKNOWN;

  /** The process whose data was last compared with that of its predecessor. */
  private String runId = "";

  private long outOfSyncSince = EngineTime.NEVER;

  NodeCopy() {}

  /** Notes the process that reports its data, and returns the one that did so before. */
  public String processSeen(String reporting) {
    String before = runId;
    runId = reporting;
    return before;
  }

  /** Notes whether the master shows the node in sync, and returns for how long it has not. */
  public long outOfSyncMillis(boolean isInSync, long now) {
    if (isInSync || outOfSyncSince == EngineTime.NEVER) {
      outOfSyncSince = isInSync ? EngineTime.NEVER : now;
      return 0;
    }
    return now - outOfSyncSince;
  }
}
