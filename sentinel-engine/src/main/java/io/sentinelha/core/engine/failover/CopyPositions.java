package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.failover.EraseGate.Position;
import io.sentinelha.core.engine.model.DataNode;

/** Compares a node's data with that of its master-to-be, by their last INFO replies. */
final class CopyPositions {

  private CopyPositions() {}

  /** An INFO from before a node's outage says nothing about the writes that it has taken since. */
  static Position of(DataNode node, DataNode target) {
    if (node.isDown()
        || node.info().isLoading()
        || !node.link.isOpenSince(node.info().receivedAt())) {
      return Position.NOT_CONTAINED;
    }
    NodeData data = node.data();
    if (data.isEmpty()) {
      return Position.NO_KEYS;
    }
    // The master of a history has all of it, although its last INFO may show a lower offset.
    boolean isContained =
        (data.hasIdOf(target.data()) && !target.info().isReplica())
            || target.data().progressIn(data).orElse(-1) >= data.offset()
            // The two may have parted before their history had any write.
            || (data.continuesIn(target.data()) && data.offset() == 0)
            || hasSnapshotOfFork(node, target);
    return isContained ? Position.CONTAINED : Position.NOT_CONTAINED;
  }

  /**
   * A snapshot from offset 0 looks like a file without a replication ID, so its node's data has no
   * history. But an ID that the target has too is not made up.
   */
  private static boolean hasSnapshotOfFork(DataNode node, DataNode target) {
    return node.info().isReplica()
        && node.info().offset() == 0
        && node.info()
            .history()
            .filter(own -> own.offset() == 0 && target.data().hasId(own.id()))
            .isPresent();
  }
}
