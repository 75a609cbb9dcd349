package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;

/** Checks whether a master that is running but reports the replica role may get its role back. */
public record DemotedMaster(EngineContext ctx, MonitoredMaster master) {

  public boolean runsAsReplica() {
    DataNode node = master.node();
    return node.role.reported == Role.REPLICA
        && master.answers()
        && node.hasInfoSince(ctx.tuning.of(TunablePeriod.INFO_PERIOD))
        && node.link.canSend(1);
  }

  /** Whether an operator may have it promoted again: that would not leave a second master. */
  public boolean canBeForced() {
    return runsAsReplica() && !replicatesFromOutside();
  }

  /** Whether promoting it again would neither end an import nor erase a replica's better data. */
  public boolean canBeRestored() {
    NodeData own = master.node().data();
    return canBeForced()
        && master.protocol().mayRestoreMaster()
        && !isHeldBack()
        && master.replicas().stream()
            .noneMatch(r ->
                r.info().isReplica()
                    && !master.topology.isUnrelated(r)
                    && DataOrder.of(own, r.data()).isLess());
  }

  /**
   * Whether it has no role because another node has more. It may have a history of its own, from
   * the moments after its restart or from a backup, so it is enough that it lacks any of that
   * node's.
   */
  private boolean isHeldBack() {
    NodeData own = master.node().data();
    return master.node().isFenced()
        && (master.topology.hasLostData()
            || master.replicas().stream()
                .filter(r -> !master.topology.isUnrelated(r))
                .map(DataNode::data)
                .anyMatch(data -> data.hasKeys() && mayLack(own, data)));
  }

  /** An append-only file has no position, but gets the writes that a snapshot misses. */
  private static boolean mayLack(NodeData own, NodeData other) {
    return other.history().isPresent()
        ? own.history().isPresent() && !other.isContainedIn(own)
        : other.stats().isAppendOnly() && !own.stats().isAppendOnly();
  }

  /**
   * Whether a server outside the group feeds it, as in an import. If this supervisor never saw it
   * as the master, that server may be the real one, so a broken link changes nothing.
   */
  public boolean replicatesFromOutside() {
    boolean wasMaster = master.node().role.wasMaster;
    return master
        .topology
        .importer()
        .filter(node -> !wasMaster || node.info().status().isUp() || node.info().inFullSync())
        .isPresent();
  }

  /**
   * Whether a node was made a replica of a node that is down, and so still has its data. Redis
   * Sentinel does that to a promoted replica if it has not yet learned of the promotion.
   */
  public boolean replicatesFromDownNode(DataNode node) {
    return !node.info().status().isUp()
        && master.topology.upstream(node).filter(DataNode::isDown).isPresent();
  }
}
