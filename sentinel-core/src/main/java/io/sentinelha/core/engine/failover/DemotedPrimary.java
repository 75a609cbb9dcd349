package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;

/** A primary that lives but says that it is a replica: whether it may get its role back. */
final class DemotedPrimary {

  private DemotedPrimary() {}

  /**
   * Whether a replica is further along the primary's stream than the primary, as after a restart.
   */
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
   * Whether it has come back all but empty, so that replicas would lose their data by copying it.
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

  /** Whether two orders crossed: it was promoted, and follows a node that follows it. */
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
   * Whether it copies from a living server that is none of these: whoever had it watched named a
   * replica, and its primary is elsewhere.
   */
  static boolean belongsToOthers(WatchedPrimary primary) {
    DataNode node = primary.node();
    return node.info().replicationUp()
        && node.info().follows().filter(at -> !primary.has(primary.known(at))).isPresent();
  }

  /** A replica of such a one would become a second primary, beside the one that takes writes. */
  static boolean isNamedByMistake(Context ctx, WatchedPrimary primary) {
    return !primary.node().role().hasLed()
        && primary.configEpoch.equals(Epoch.ZERO)
        && belongsToOthers(primary)
        && livesAsReplica(ctx, primary);
  }

  /**
   * Whether a node was made a replica of one that is gone, so that it still has what it had as a
   * primary. Redis Sentinel does that to a replica that it saw as a primary before its promotion.
   */
  static boolean followsNobody(WatchedPrimary primary, DataNode node) {
    return node.role().reported() == Role.REPLICA
        && !node.info().replicationUp()
        && primary.nodes().stream()
            .anyMatch(n -> n.isDown() && node.info().follows().equals(Optional.of(n.address)));
  }
}
