package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.RoleCommands;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.GroupSkips;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.Optional;

/**
 * Gives a replica a full sync if it has errors, and no supervisor knows whether they came before or
 * after its last one. Otherwise it could never be promoted.
 */
record Resync(EngineContext ctx, MonitoredMaster master) {

  /** A replica that the leader should fence, so that it may give it a role again. */
  Optional<DataNode> candidate() {
    return master.replicas().stream().filter(node -> isDue(node) && isFollowing(node)).findFirst();
  }

  /** An older release may be unable to load the snapshot, and would end up empty. */
  private boolean isDue(DataNode node) {
    return node.skips.needsResync()
        && isSpare(node)
        && !new GroupSkips(master).doesPeerClear(node)
        && node.info().server().version().equals(master.node().info().server().version());
  }

  private boolean isFollowing(DataNode node) {
    return node.isReachable()
        && node.info().isLinked()
        && node.info().replicatesFrom(master.address());
  }

  /** Writes must not depend on it, and only one replica syncs at a time. */
  private boolean isSpare(DataNode node) {
    ServerSet members = new ReplicaSets(ctx, master).confirming();
    LastInfo ofMaster = master.node().info();
    long others =
        master.replicas().stream()
            .filter(other -> other != node && members.contains(ReplicaSets.name(other)))
            .filter(other -> isFollowing(other) && ofMaster.attached().contains(other.address))
            .count();
    return others >= members.confirmations() && ofMaster.replicas().synchronizing().isEmpty();
  }

  /** Attaches a fenced server with a full sync if that is due, and returns whether it did. */
  boolean order(DataNode node) {
    if (!isDue(node) || !new RoleCommands(ctx, master).resync(node, master.node())) {
      return false;
    }
    node.skips.resyncOrdered();
    node.requestInfo();
    master.events.publish(EventName.RESYNC, node);
    return true;
  }
}
