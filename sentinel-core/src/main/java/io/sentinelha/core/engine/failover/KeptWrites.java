package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.model.DataNode;

/**
 * Whether to believe a replica that keeps its data because the primary came back with less. One
 * that had never reached this primary knows only of the writes before its promotion; another may
 * have helped it to confirm more.
 */
final class KeptWrites {

  private KeptWrites() {}

  static boolean areTheLast(DataNode replica) {
    return replica.keepsMore
        && replica.primary.replicas().stream().noneMatch(other -> mayBeLater(other, replica));
  }

  /** A former primary's offset tells nothing: it counts writes that were never confirmed. */
  private static boolean mayBeLater(DataNode other, DataNode replica) {
    if (other.isDown() || other.history.isEmpty() || replica.history.isEmpty()) {
      return false;
    }
    String stream = other.history.get().id();
    History own = replica.history.get();
    boolean isKnown =
        stream.equals(own.id())
            || stream.equals(own.previousId())
            || replica.primary.node().history.filter(h -> h.id().equals(stream)).isPresent();
    long least = isFormerPrimary(replica) ? 0 : replica.offset;
    return !isKnown
        && other.offset > least
        && (isFormerPrimary(replica) || !isFormerPrimary(other));
  }

  private static boolean isFormerPrimary(DataNode replica) {
    return replica.keepsMore && ReplicaSelection.wasNeverSynced(replica);
  }
}
