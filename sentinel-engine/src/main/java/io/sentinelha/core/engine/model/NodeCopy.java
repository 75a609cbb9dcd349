package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.SavedCopy;

/** What this supervisor knows of one node's copy. {@link GroupCopies} changes the state. */
public final class NodeCopy {

  CopyState state = CopyState.UNKNOWN;

  /** The process whose data was last compared with that of its predecessor. */
  String runId = "";

  /** The last of the group's histories that the node has led or received; empty if unknown. */
  String replicationId = "";

  private long lagMillis;
  private long outOfSyncSince = EngineTime.NEVER;

  NodeCopy() {}

  /** The process that the state was last checked for, perhaps before this supervisor's start. */
  public String runId() {
    return runId;
  }

  /** What the record shows of the data that a master had, if another process answers now. */
  public NodeData before(String reporting) {
    return replicationId.isEmpty() || runId.equals(reporting)
        ? NodeData.UNKNOWN
        : NodeData.inHistory(replicationId);
  }

  /** Whether the node has received none of the writes of the master's last history. */
  public boolean predates(NodeData history) {
    return !replicationId.isEmpty() && !history.hasIdOf(NodeData.inHistory(replicationId));
  }

  SavedCopy saved() {
    return new SavedCopy(state, state == CopyState.CURRENT ? runId : "", replicationId);
  }

  /** Notes for how long the writes that the node lacked in its last INFO had been waiting. */
  public void lagSeen(long millis) {
    lagMillis = millis;
  }

  /**
   * Notes whether the master shows the node in sync. If not, returns for how long the node has
   * missed writes, which includes its lag before that.
   */
  public long outOfSyncMillis(boolean isInSync, long now) {
    if (isInSync) {
      outOfSyncSince = EngineTime.NEVER;
      return 0;
    }
    if (outOfSyncSince == EngineTime.NEVER) {
      outOfSyncSince = now - lagMillis;
    }
    return now - outOfSyncSince;
  }
}
