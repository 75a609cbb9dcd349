package io.sentinelha.core.engine;

import io.sentinelha.quorum.history.ReplicationPosition;

/**
 * A node's replication history: its replication IDs and offsets, from INFO.
 *
 * @param id {@code master_replid}; it changes with every promotion and every restart without data
 * @param previousId {@code master_replid2}; empty or all zeros if there is none
 * @param offset {@code master_repl_offset}
 * @param forkedAt {@code second_repl_offset}, where the two streams diverge; -1 without a previous
 *     ID
 */
public record History(String id, String previousId, long offset, long forkedAt) {

  /** The offset of a server whose INFO has a replication ID only, as with Dragonfly. */
  public static final long NO_OFFSET = -1;

  /** How another node's data relates to this one's. */
  public enum Kinship {
    /** The same replication ID: offsets are comparable. */
    SAME,
    /** A prefix of this stream, under the previous ID. */
    PRIOR,
    /** An unrelated stream, or the previous one continued past the fork. */
    FOREIGN
  }

  public Kinship kinshipOf(History other) {
    if (other.id.equals(id)) {
      return Kinship.SAME;
    }
    boolean isPrefix = other.id.equals(previousId) && other.offset <= forkedAt;
    return isPrefix ? Kinship.PRIOR : Kinship.FOREIGN;
  }

  public ReplicationPosition position() {
    return ReplicationPosition.fromInfo(id, offset, previousId, forkedAt);
  }

  /** How many bytes of a stream are known to be in these data. */
  public long heldOf(String stream) {
    if (id.equals(stream)) {
      return offset;
    }
    return previousId.equals(stream) ? Math.max(0, forkedAt - 1) : 0;
  }
}
