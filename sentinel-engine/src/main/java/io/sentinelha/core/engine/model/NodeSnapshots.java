package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import java.util.Optional;

/**
 * Takes snapshots of a group's nodes. It is apart from the record, which the group itself holds.
 */
public final class NodeSnapshots {

  private NodeSnapshots() {}

  public static NodeSnapshot of(MonitoredMaster master, DataNode node) {
    return new NodeSnapshot(
        node.address,
        node.info(),
        node.role.reported == Role.REPLICA,
        node.health.downSince,
        node.health.lastDownAt,
        node.link.view(),
        node.isAliasOf(master.node()),
        node.task.refusedPromotion,
        node.task.wasIsolated,
        ZoneLookup.of(master, node),
        master
            .failover()
            .switchover()
            .flatMap(SwitchoverRequest::to)
            .equals(Optional.of(node.address)),
        master.topology.isUnrelated(node),
        master.topology.isAddressReassigned(node),
        master.mode.followsSource() && master.node().feed.filter(feed -> !feed.isUp()).isPresent(),
        new GroupCopies(master).wasCurrent(node));
  }
}
