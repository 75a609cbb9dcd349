package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;

/**
 * A node of a {@link Lossless} group that was the primary before the present one and has not
 * followed it yet. It may be the only one that has the last writes of its time, and it may have
 * more than that: writes that it never confirmed.
 */
final class FormerPrimary {

  private FormerPrimary() {}

  /**
   * Whether it still calls itself a primary, so that it must be made a replica to be cut off. One
   * that has followed the present primary is left alone: it is its successor, or has lost writes
   * that the primary may come back with. Where ranks tell who has those, it is like any other.
   */
  static boolean mustBeDemoted(DataNode node) {
    WatchedPrimary primary = node.primary;
    DataNode leading = primary.node();
    if (node.role().reported() != Role.PRIMARY
        || node.info().isLoading()
        || node.isAliasOf(leading)
        || Lossless.isSuccessor(node)) {
      return false;
    }
    if (KeptWrites.areRanked(primary)) {
      return true;
    }
    return !node.role().hasBeenItsReplica()
        && leading.role().reported() == Role.PRIMARY
        && leading.role().hasLed()
        && !leading.info().attached().contains(node.address)
        && leading
            .info()
            .history()
            .flatMap(stream -> node.info().history().filter(own -> own.heldOf(stream.id()) == 0))
            .isPresent();
  }

  /** Whether it has all that the primary began with, and all that any other replica has. */
  static boolean hasEverything(DataNode node, History lineage) {
    return node.primary.settings.isLossless()
        && node.role().reported() == Role.REPLICA
        && lineage.forkedAt() > 1
        && node.info().history().filter(h -> hasBeginningOf(lineage, h)).isPresent()
        && node.primary.replicas().stream()
            .filter(other -> other != node && (!other.isDown() || other.cutOff.reported() != 0))
            .allMatch(other -> other.info().offset() == 0 || covers(node, other));
  }

  private static boolean hasBeginningOf(History lineage, History own) {
    return own.heldOf(lineage.previousId()) >= lineage.forkedAt() - 1;
  }

  /** Whether the data of another node are known to be the beginning of this one's. */
  static boolean covers(DataNode node, DataNode other) {
    if (node.info().history().isEmpty() || other.info().history().isEmpty()) {
      return false;
    }
    History own = node.info().history().get();
    History theirs = other.info().history().get();
    long held = own.id().equals(theirs.id()) ? node.info().offset() : own.heldOf(theirs.id());
    boolean hasOnlyOlder = other.info().offset() < theirs.forkedAt();
    return Math.max(held, hasOnlyOlder ? own.heldOf(theirs.previousId()) : 0)
        >= Math.max(1, other.info().offset());
  }

  /**
   * Whether a node has met no primary since its start, and its stream branches off from the one
   * before that of a replica. Whatever the offsets say, that branch leads nowhere.
   */
  static boolean isLeftBehindBy(DataNode node, DataNode replica) {
    if (node.info().history().isEmpty() || replica.info().history().isEmpty()) {
      return false;
    }
    History own = node.info().history().get();
    History theirs = replica.info().history().get();
    return (ReplicaSelection.wasNeverSynced(node) || node.role().reported() == Role.PRIMARY)
        && theirs.forkedAt() > 0
        && !own.id().equals(theirs.id())
        && own.heldOf(theirs.previousId()) > 0;
  }
}
