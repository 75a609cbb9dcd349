package io.sentinelha.core.engine;

/**
 * What a supervisor saves about one node's copy. A restart can cost a server data, so a copy is
 * current only as long as the same process holds it.
 *
 * @param runId the process that holds a current copy; empty if it is unknown
 * @param replicationId the last of the group's histories that the node has led or received; empty
 *     if it is unknown
 */
public record SavedCopy(CopyState state, String runId, String replicationId) {
  /** A copy whose process does not matter, or is unknown. */
  public static SavedCopy of(CopyState state) {
    return new SavedCopy(state, "", "");
  }
}
