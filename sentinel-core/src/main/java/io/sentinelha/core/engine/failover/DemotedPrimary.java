package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;

/** Checks whether a master that is running but reports the replica role may get its role back. */
final class DemotedPrimary {

  private DemotedPrimary() {}

  /** Whether an eligible replica is ahead of the master in the same stream, as after a restart. */
  static boolean isOutdone(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    return node.role().reported() == Role.REPLICA
        && node.info().history().isPresent()
        && primary.replicas().stream()
            .filter(
                r ->
                    r.info()
                            .history()
                            .map(History::id)
                            .equals(node.info().history().map(History::id))
                        && r.info().offset() > node.info().offset())
            .anyMatch(
                r -> ReplicaSelection.isEligible(NodeReport.of(r), Situation.of(ctx, primary)));
  }

  static boolean livesAsReplica(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    return node.role().reported() == Role.REPLICA
        && !node.link.isSilent()
        && node.hasInfoSince(ctx.now, ctx.tuning.of(Period.INFO_PERIOD))
        && node.link.canSend(1)
        && !wouldEraseData(primary);
  }

  /**
   * Whether the master came back almost empty, so that a full sync would erase the replicas' data.
   */
  private static boolean wouldEraseData(WatchedPrimary primary) {
    DataNode node = primary.node();
    Optional<String> stream = node.info().history().map(History::id);
    return !node.info().replicationUp()
        && !wasPromotedIntoARing(node)
        && node.info().keys().isPresent()
        && primary.replicas().stream()
            .filter(
                r ->
                    r.role().reported() == Role.REPLICA
                        && !r.info().history().map(History::id).equals(stream))
            .anyMatch(r -> r.info().keys().orElse(0) > 2 * node.info().keys().getAsLong());
  }

  /** Whether two REPLICAOF commands raced: it was promoted, and is its own replica's replica. */
  private static boolean wasPromotedIntoARing(DataNode node) {
    return node.info().history().filter(h -> h.forkedAt() >= 0).isPresent()
        && node.info()
            .follows()
            .flatMap(node.primary::replica)
            .filter(r -> r.role().reported() == Role.REPLICA && r.info().wasNeverSynced())
            .flatMap(r -> r.info().follows())
            .equals(Optional.of(node.address));
  }

  /**
   * Whether it replicates from a running server outside the group, as when a replica's address was
   * configured as the master.
   */
  static boolean belongsToOthers(WatchedPrimary primary) {
    DataNode node = primary.node();
    return node.info().replicationUp()
        && node.info().follows().filter(at -> !primary.has(primary.known(at))).isPresent();
  }

  /** Whether a replica was configured as the master. A failover would then cause a split brain. */
  static boolean isNamedByMistake(Context ctx, WatchedPrimary primary) {
    return !primary.node().role().hasLed()
        && primary.configEpoch.equals(Epoch.ZERO)
        && belongsToOthers(primary)
        && livesAsReplica(ctx, primary);
  }

  /**
   * Whether a node was made a replica of a node that is down, and so still has its data. Redis
   * Sentinel does that to a promoted replica if it has not yet learned of the promotion.
   */
  static boolean followsNobody(WatchedPrimary primary, DataNode node) {
    return node.role().reported() == Role.REPLICA
        && !node.info().replicationUp()
        && primary.nodes().stream()
            .anyMatch(n -> n.isDown() && node.info().follows().equals(Optional.of(n.address)));
  }
}
