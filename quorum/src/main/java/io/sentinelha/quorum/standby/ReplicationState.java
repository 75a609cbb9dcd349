package io.sentinelha.quorum.standby;

/**
 * The replication IDs and offsets in a server's INFO.
 *
 * @param previousId {@code master_replid2}
 * @param inherited how much of the previous history the server has; negative without one
 */
public record ReplicationState(String id, long offset, String previousId, long inherited) {

  /** Up to which offset its history is the same as that of this ID; negative if it is unrelated. */
  long shares(String history) {
    if (id.equals(history)) {
      return Long.MAX_VALUE;
    }
    return previousId.equals(history) ? inherited : -1;
  }
}
