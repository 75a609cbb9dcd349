package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;

/** Checks whether a master that is running but reports the replica role may get its role back. */
final class DemotedMaster {

  private DemotedMaster() {}

  /** Whether an eligible replica is ahead of the master in the same stream, as after a restart. */
  static boolean isBehindAReplica(EngineContext ctx, MonitoredMaster master) {
    DataNode node = master.node();
    return node.role().reported() == Role.REPLICA
        && node.info().history().isPresent()
        && master.replicas().stream()
            .filter(
                r ->
                    r.info()
                            .history()
                            .map(History::id)
                            .equals(node.info().history().map(History::id))
                        && r.info().offset() > node.info().offset())
            .anyMatch(
                r ->
                    ReplicaSelection.isEligible(
                        NodeSnapshot.of(r), SelectionContextFactory.of(ctx, master)));
  }

  static boolean runsAsReplica(EngineContext ctx, MonitoredMaster master) {
    DataNode node = master.node();
    return node.role().reported() == Role.REPLICA
        && !node.link.isSilent()
        && node.hasInfoSince(ctx.now, ctx.tuning.of(TunablePeriod.INFO_PERIOD))
        && node.link.canSend(1)
        && !wouldEraseData(master);
  }

  /**
   * Whether the master came back almost empty, so that a full sync would erase the replicas' data.
   */
  private static boolean wouldEraseData(MonitoredMaster master) {
    DataNode node = master.node();
    Optional<String> stream = node.info().history().map(History::id);
    return !node.info().replicationUp()
        && !isInReplicationCycle(node)
        && node.info().keys().isPresent()
        && master.replicas().stream()
            .filter(
                r ->
                    r.role().reported() == Role.REPLICA
                        && !r.info().history().map(History::id).equals(stream))
            .anyMatch(r -> r.info().keys().orElse(0) > 2 * node.info().keys().getAsLong());
  }

  /** Whether two REPLICAOF commands raced: it was promoted, and is its own replica's replica. */
  private static boolean isInReplicationCycle(DataNode node) {
    return node.info().history().filter(h -> h.forkedAt() >= 0).isPresent()
        && node.info()
            .replicatesFrom()
            .flatMap(node.master::replica)
            .filter(r -> r.role().reported() == Role.REPLICA && r.info().wasNeverSynced())
            .flatMap(r -> r.info().replicatesFrom())
            .equals(Optional.of(node.address));
  }

  /**
   * Whether it replicates from a running server outside the group, as when a replica's address was
   * configured as the master.
   */
  static boolean replicatesFromOutside(MonitoredMaster master) {
    DataNode node = master.node();
    return node.info().replicationUp()
        && node.info()
            .replicatesFrom()
            .filter(at -> !master.has(master.canonicalAddress(at)))
            .isPresent();
  }

  /** Whether a replica was configured as the master. A failover would then cause a split brain. */
  static boolean isNamedByMistake(EngineContext ctx, MonitoredMaster master) {
    return !master.node().role().wasMaster()
        && master.configEpoch.equals(Epoch.ZERO)
        && replicatesFromOutside(master)
        && runsAsReplica(ctx, master);
  }

  /**
   * Whether a node was made a replica of a node that is down, and so still has its data. Redis
   * Sentinel does that to a promoted replica if it has not yet learned of the promotion.
   */
  static boolean replicatesFromDownNode(MonitoredMaster master, DataNode node) {
    return node.role().reported() == Role.REPLICA
        && !node.info().replicationUp()
        && master.nodes().stream()
            .anyMatch(
                n -> n.isDown() && node.info().replicatesFrom().equals(Optional.of(n.address)));
  }
}
