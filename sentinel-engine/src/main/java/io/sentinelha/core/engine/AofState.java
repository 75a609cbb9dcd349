package io.sentinelha.core.engine;

import java.util.OptionalLong;

/**
 * What INFO shows of the append-only file of a Redis or Valkey server.
 *
 * @param isRewriting whether a rewrite runs or is scheduled
 * @param rewrites how many have begun
 * @param hasFailed whether the last rewrite that has ended was a failure
 * @param received the bytes that the process has received from masters; empty before Redis 7
 * @param syncMark those bytes, less the offset that they have brought it to. The stream raises both
 *     alike, but a full sync does not
 */
public record AofState(
    Content content,
    boolean isRewriting,
    long rewrites,
    boolean hasFailed,
    OptionalLong received,
    long syncMark) {

  /** What a server that has not synced since its start has found on its disk. */
  public enum Content {
    NO_FILE,
    /** As after a rewrite, or after the second start on a new disk. */
    BASE_ONLY,
    WRITES
  }

  public static final AofState NONE =
      new AofState(Content.NO_FILE, false, 0, false, OptionalLong.empty(), 0);

  /** CONFIG RESETSTAT clears the received bytes, but not an offset beyond that of a new process. */
  public boolean mayEverHaveSynced() {
    return received.orElse(0) > 0 || syncMark < -1;
  }

  /** False only if the two replies of one process rule out a full sync between them. */
  public boolean mayHaveSyncedSince(AofState earlier) {
    return received.isEmpty()
        || earlier.received.isEmpty()
        || (!received.equals(earlier.received) && syncMark != earlier.syncMark);
  }
}
