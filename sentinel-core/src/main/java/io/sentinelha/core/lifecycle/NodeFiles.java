package io.sentinelha.core.lifecycle;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import java.util.Optional;

/**
 * What a data node that is about to start reports about the files that it will load.
 *
 * @param replicationId of a snapshot; empty for the other kinds
 * @param offset of a snapshot; 0 for the other kinds
 */
public record NodeFiles(Kind kind, String replicationId, long offset) {

  public static final NodeFiles NONE = new NodeFiles(Kind.NONE, "", 0);
  public static final NodeFiles WITHOUT_POSITION = new NodeFiles(Kind.WITHOUT_POSITION, "", 0);

  /**
   * A snapshot with keys but no replication ID, after which the server may have taken more writes.
   * A master writes such a snapshot while it has no replication backlog.
   */
  public static final NodeFiles SNAPSHOT_WITHOUT_ID = new NodeFiles(Kind.SNAPSHOT, "-", 0);

  public enum Kind {
    NONE,
    /** Such as an append-only file, which does not record a replication offset. */
    WITHOUT_POSITION,
    /** A snapshot after which the server may have taken more writes. */
    SNAPSHOT,
    /** A snapshot that the server wrote when it stopped. */
    FINAL_SNAPSHOT
  }

  /**
   * Whether a running replica has, or probably has, writes that these files lack. Offsets run on
   * across replication IDs, so a snapshot from before a promotion can be compared too. A final
   * snapshot cannot be of an earlier ID, so a replica with another ID has a history that the group
   * has left.
   *
   * @param node the master that has these files, as it was last seen
   */
  boolean areBehind(NodeView replica, NodeView node) {
    if (replica.info().keys().orElse(0) == 0 || replica.info().history().isEmpty()) {
      return false;
    }
    History theirs = replica.info().history().get();
    boolean replicatesFromNode = replica.follows().equals(Optional.of(node.address()));
    if (kind == Kind.SNAPSHOT && replicatesFromNode && theirs.offset() <= 1) {
      // It has loaded an append-only file, which has no position but gets every write.
      return true;
    }
    if (equals(SNAPSHOT_WITHOUT_ID)) {
      // The master's last history began after this snapshot, when a replica attached.
      return node.info().history().filter(last -> last.id().equals(theirs.id())).isPresent();
    }
    boolean hasMoreOfSameId = theirs.heldOf(replicationId) > offset;
    return switch (kind) {
      case NONE -> true;
      case WITHOUT_POSITION -> false;
      case SNAPSHOT -> hasMoreOfSameId || (replicatesFromNode && theirs.offset() > offset);
      case FINAL_SNAPSHOT -> hasMoreOfSameId;
    };
  }
}
